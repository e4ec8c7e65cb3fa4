// What every interposed call does before and after the host does its part.
//
//   extern "C" ssize_t write(int fd, const void* bytes, size_t size) {
//     return OnDescriptor(LibcCall::write, fd,
//                         [&](HostCall& call) { return WriteDescriptor(call.host, fd, ...); },
//                         [&](size_t most) { return Real().write(fd, bytes, min(size, most)); });
//   }
//
// Most calls are a row of interposed.inc and need none of this by hand. What a call does depends on
// whose code runs on this thread (t_client):
//   harness   code of cmapsim: only calls the C library's function
//   virtual   client code on the virtual host: the call is counted and struck by faults. Then the
//             first function carries it out. If no virtual object is concerned, the C library does.
//   real      client code beside a real service: counted, struck by faults, then the C library's
//
// The first function returns a result as the kernel does: below 0 it is -errno. A fault can cut a
// call short. The second function is given the number of bytes that are left, and the first asks
// HostCall::Most for it. HostCall has no destructor on purpose: a run may end inside the call, and
// longjmp skips destructors.
#pragma once

#include <semaphore.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/caller.h"
#include "sim/host/machine/timer_settings.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/machine/world_client.h"

namespace cmapsim::inline host {

inline constexpr size_t kNoLimit = SIZE_MAX;

// Whether pthreads(7) names the call as a cancellation point. The other functions are declared not
// to throw, and so cannot end a thread.
[[nodiscard]] constexpr bool IsCancellationPoint(LibcCall call) {
  switch (call) {
    case LibcCall::accept:
    case LibcCall::clock_nanosleep:
    case LibcCall::connect:
    case LibcCall::epoll_pwait:
    case LibcCall::epoll_pwait2:
    case LibcCall::epoll_wait:
    case LibcCall::nanosleep:
    case LibcCall::open:
    case LibcCall::pause:
    case LibcCall::poll:
    case LibcCall::ppoll:
    case LibcCall::pselect:
    case LibcCall::pthread_cond_timedwait:
    case LibcCall::pthread_cond_wait:
    case LibcCall::pthread_join:
    case LibcCall::read:
    case LibcCall::readv:
    case LibcCall::recv:
    case LibcCall::recvfrom:
    case LibcCall::recvmsg:
    case LibcCall::select:
    case LibcCall::sem_timedwait:
    case LibcCall::sem_wait:
    case LibcCall::send:
    case LibcCall::sendmsg:
    case LibcCall::sendto:
    case LibcCall::sigsuspend:
    case LibcCall::sigtimedwait:
    case LibcCall::sigwait:
    case LibcCall::sigwaitinfo:
    case LibcCall::sleep:
    case LibcCall::usleep:
    case LibcCall::write:
    case LibcCall::writev:
      return true;
    default:
      return false;
  }
}

// The part of each call that lets the running task be cancelled there.
class PointOfCancellation {
 public:
  // Does not return if the task was cancelled before.
  PointOfCancellation(VirtualHost& host, bool is_point)
      : outer_(std::exchange(Get(host).at_point, is_point)) {
    if (Get(host).Acts()) host.tasks().CancelCurrent();
  }
  // Does not return if the cancellation ended the call's waiting. Called as client code.
  void Leave(VirtualHost& host) const {
    Get(host).at_point = outer_;
    if (Get(host).woken) host.tasks().CancelCurrent();
  }

 private:
  static Cancellation& Get(VirtualHost& host) { return host.tasks().current().cancellation; }
  bool outer_;  // of the call that a signal's handler interrupted
};

// A call that is not counted and that no fault strikes: it has no row in host_calls.inc.
struct PlainCall {
  VirtualHost& host;
  const PointOfCancellation point;

  explicit PlainCall(bool is_point = false) : PlainCall(is_point, false) { host.OnPlainCall(); }
  // Ends the call and sets errno as the C library does; a result below 0 is -errno.
  template <typename T>
  T Leave(T result) {
    host.OnReturn();
    SetClient(Caller::kVirtual);
    point.Leave(host);
    errno = result < 0 ? static_cast<int>(-result) : host.tasks().current().client_errno;
    return result < 0 ? static_cast<T>(-1) : result;
  }

 protected:
  PlainCall(bool is_point, bool /*counted*/) : host(*CurrentHost()), point(host, is_point) {
    SetClient(Caller::kNone);
    host.tasks().current().client_errno = errno;
  }
};

struct HostCall : PlainCall {
  const LibcCall id;
  Struck struck;

  explicit HostCall(LibcCall call) : PlainCall(IsCancellationPoint(call), true), id(call) {
    host.OnCall(id, struck);
  }

  // How many of `size` bytes the call may move. A fault can lower the number.
  [[nodiscard]] size_t Most(size_t size) const {
    return struck.most < 0 ? size : std::min(size, static_cast<size_t>(struck.most));
  }

  // Ends the call: traces "<name> <argument> result=<result>" first.
  template <typename T>
  T Return(int64_t argument, T result) {
    host.lines().Result(id, argument, static_cast<int64_t>(result));
    return Leave(result);
  }
};

// Waits on the virtual host until the real descriptor `fd` is ready for `events`. Other tasks run
// during the wait, and virtual time can pass. A wait in the C library would stop both. False if a
// signal's handler ended the waiting: errno is EINTR.
bool AwaitRealDescriptor(int fd, short events);

// The count of a semaphore, where the C library keeps it. Only one task runs at a time, so there is
// no race.
[[nodiscard]] inline int32_t& ValueOf(sem_t* semaphore) {
  return *reinterpret_cast<int32_t*>(semaphore);
}

// How long a call may wait; -1: without end.
[[nodiscard]] inline Nanos NanosOf(const struct timespec* timeout) {
  return timeout == nullptr ? -1 : ToNanos(*timeout);
}

// The virtual time at which `clock` shows `until`. Null: never.
[[nodiscard]] inline Nanos DeadlineOf(VirtualHost& host, clockid_t clock,
                                      const struct timespec* until) {
  if (until == nullptr) return kForever;
  const Nanos start_ns = clock == CLOCK_REALTIME ? host.time().RealtimeStart() : kMonotonicStart;
  return ToNanos(*until) - start_ns;
}

// Client code passed a time or a clock that does not exist. Ends the call at once.
inline int Refuse(LibcCall id, int64_t argument, int error = EINVAL) {
  HostCall call(id);
  return call.Return(argument, call.struck.error != 0 ? -call.struck.error : -error);
}

// The poll(2) event that a call on a real descriptor waits for; 0: it does not wait.
[[nodiscard]] constexpr short WaitsFor(LibcCall call) {
  switch (call) {
    case LibcCall::accept:
    case LibcCall::read:
    case LibcCall::readv:
    case LibcCall::recv:
    case LibcCall::recvfrom:
    case LibcCall::recvmsg:
      return POLLIN;
    default:
      return 0;
  }
}

// A call of client code beside a real service. `real` gets the number of bytes that it may move.
// `argument` is for the trace: a number or a path. Null: it shows none.
template <typename RealCall, typename Argument = int64_t>
auto OnRealHost(LibcCall id, RealCall real, const Argument* argument = nullptr)
    -> decltype(real(size_t{0})) {
  using Result = decltype(real(size_t{0}));
  const Struck struck = CountRealCall(id);
  Result result = 0;
  if (struck.error != 0) {
    errno = struck.error;
    result = static_cast<Result>(-1);
  } else if (!struck.end) {
    result = real(struck.most < 0 ? kNoLimit : static_cast<size_t>(struck.most));
  }
  if (InWorld()) {
    const auto told = static_cast<int64_t>(result);
    NoteRealCall(id, argument, told == -1 ? -errno : told);
  }
  return result;
}

// A call that concerns the virtual host whenever client code makes it.
template <typename VirtualCall, typename RealCall>
auto OnHost(LibcCall id, int64_t argument, VirtualCall virtual_call, RealCall real)
    -> decltype(real(size_t{0})) {
  using Result = decltype(real(size_t{0}));
  if (t_client == Caller::kNone) return real(kNoLimit);
  if (t_client == Caller::kReal) return OnRealHost(id, real, &argument);
  HostCall call(id);
  if (call.struck.error != 0) return call.Return(argument, static_cast<Result>(-call.struck.error));
  return call.Return(argument, static_cast<Result>(virtual_call(call)));
}

// A call on a real descriptor. If it moves bytes, the program is not in an endless loop: the bound
// of its output ends such a loop.
template <typename RealCall>
auto OnRealDescriptor(RealCall real) -> decltype(real(size_t{0})) {
  if (CurrentHost()->program() == nullptr) return real(kNoLimit);
  PlainCall call;
  call.Leave(0);
  const auto result = real(kNoLimit);
  if (result > 0) call.host.time().Progress();
  return result;
}

// A call on a descriptor: the virtual host carries it out if the descriptor is virtual. `waits` is
// false for a call that does not wait, whatever the descriptor's flags say.
template <typename VirtualCall, typename RealCall>
auto OnDescriptor(LibcCall id, int fd, VirtualCall virtual_call, RealCall real, bool waits = true)
    -> decltype(real(size_t{0})) {
  if (t_client == Caller::kVirtual && !CurrentHost()->descriptors().IsVirtual(fd)) {
    if (Descriptors::IsHidden(fd)) {
      errno = EBADF;
      return -1;
    }
    if (waits && WaitsFor(id) != 0 && !AwaitRealDescriptor(fd, WaitsFor(id))) return -1;
    return OnRealDescriptor(real);
  }
  if (InWorld() && !IsCounted(fd)) return real(kNoLimit);
  return OnHost(id, fd, virtual_call, real);
}

// A call that returns its error and leaves errno alone, as the functions of pthreads do.
template <typename VirtualCall, typename RealCall>
int OnThreads(LibcCall id, VirtualCall virtual_call, RealCall real) {
  if (t_client == Caller::kNone) return real();
  if (t_client == Caller::kReal) {
    const int failed = CountRealCall(id).error;
    const int error = failed != 0 ? failed : real();
    if (InWorld()) NoteRealCall(id, kNoArgument, error);
    return error;
  }
  HostCall call(id);
  const int error = call.struck.error != 0 ? call.struck.error : virtual_call(call.host);
  call.host.lines().Result(id, error);
  call.Leave(0);
  return error;
}

}  // namespace cmapsim::host
