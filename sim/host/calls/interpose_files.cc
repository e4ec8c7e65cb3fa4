// Descriptors of files, mappings and semaphores: see interposed.inc. Calls on paths are in
// interpose_paths.cc.
#include <cstdarg>
#include <cstring>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/file_calls.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/interpose_paths.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/path_file.h"

namespace cmapsim::inline host {

// Virtual files have no position. The position of a folder is always 0.
off_t SeekInFile(VirtualHost& host, int fd, off_t offset, int whence) {
  const Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  if (d->As<PathFile>() == nullptr) return -ESPIPE;
  if (d->IsOnlyPath()) return -EBADF;
  return offset == 0 && (whence == SEEK_SET || whence == SEEK_CUR) ? 0 : -EINVAL;
}

int TruncateFile(VirtualHost& host, int fd, off_t size) {
  return ResizeFile(host, fd, size, false);
}

// Semaphores ------------------------------------------------------------------------------------

// Whether a real process may use a semaphore too.
static bool HasChildren(VirtualHost& host) {
  return host.program() != nullptr && host.program()->outside().HasChildren();
}

int InitSemaphore(VirtualHost& /*host*/, sem_t* semaphore, int shared, unsigned value) {
  std::memset(semaphore, 0, sizeof *semaphore);
  if (shared != 0) return Real().sem_init(semaphore, shared, value);
  ValueOf(semaphore) = static_cast<int32_t>(value);
  return 0;
}

int DestroySemaphore(VirtualHost& /*host*/, sem_t* /*semaphore*/) { return 0; }

int PostSemaphore(VirtualHost& host, sem_t* semaphore) {
  if (HasChildren(host)) return Real().sem_post(semaphore);
  ++ValueOf(semaphore);
  return 0;
}

int GetSemaphoreValue(VirtualHost& /*host*/, sem_t* semaphore, int* value) {
  *value = ValueOf(semaphore);
  return 0;
}

namespace {

// Waits for a semaphore, and takes it. sem_trywait has the deadline 0.
template <typename RealCall>
int WaitSemaphore(LibcCall id, sem_t* semaphore, Nanos deadline_ns, RealCall real) {
  if (t_client == Caller::kNone) return real(0);
  if (t_client == Caller::kReal) return OnRealHost(id, real);
  HostCall call(id);
  const auto ready = [semaphore] { return ValueOf(semaphore) > 0; };
  int result = -call.struck.error;
  if (result == 0 && !ready()) {
    if (id == LibcCall::sem_trywait) {
      result = -EAGAIN;
    } else {
      const Woken woken = call.host.waits().Until(deadline_ns, ready, LibcCallName(id).data(),
                                                  call.host.waits().OnSignalOf(deadline_ns),
                                                  {.unseen = HasChildren(call.host)});
      if (woken == Woken::kTimeout) result = -ETIMEDOUT;
      if (woken == Woken::kInterrupted) result = -EINTR;
    }
  }
  if (result == 0) {
    --ValueOf(semaphore);
    call.host.time().Progress();
  }
  call.host.lines().Result(id, result);
  return call.Leave(result);
}

// Without the address, and without a line nothing.
void TraceMapping(TraceWriter* line, int fd, size_t size, ssize_t result) {
  if (line == nullptr) return;
  line->Int(fd)
      .Field("size", static_cast<int64_t>(size))
      .Word(result < 0 ? "failed" : "mapped")
      .End();
}

// The deadline for client code on the virtual host. Other code gets 0, and does not use it.
Nanos ClientDeadline(clockid_t clock, const struct timespec* until) {
  return InClient() ? DeadlineOf(*CurrentHost(), clock, until) : 0;
}

}  // namespace
}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int fstat(int fd, struct stat* out) noexcept {
  return OnDescriptor(
      LibcCall::fstat, fd, [&](HostCall& call) { return StatDescriptor(call.host, fd, out); },
      [&](size_t) { return ShowTimes(Real().fstat(fd, out), out); });
}

int __fxstat(int, int fd, struct stat* out) noexcept { return fstat(fd, out); }

// Returns the error and leaves errno alone.
int posix_fallocate(int fd, off_t offset, off_t size) {
  const int before = errno;
  const int result = OnDescriptor(
      LibcCall::posix_fallocate, fd,
      [&](HostCall& call) { return ResizeFile(call.host, fd, offset + size, true); },
      [&](size_t) {
        const int error = Real().posix_fallocate(fd, offset, size);
        errno = error;
        return error == 0 ? 0 : -1;
      });
  const int error = result == 0 ? 0 : errno;
  errno = before;
  return error;
}

void* mmap(void* address, size_t size, int protection, int flags, int fd, off_t offset) noexcept {
  const auto real = [&](size_t) {
    void* const p = Real().mmap(address, size, protection, flags, fd, offset);
    return static_cast<ssize_t>(reinterpret_cast<uintptr_t>(p));  // MAP_FAILED is -1
  };
  ssize_t result = 0;
  if (t_client == Caller::kNone) {
    result = real(0);
  } else if (t_client == Caller::kReal) {
    result = OnRealHost(LibcCall::mmap, real);
    if (InWorld() && result != -1) NoteMapping(reinterpret_cast<void*>(result), size, true);
    if (InWorld()) TraceMapping(WorldLine(LibcCall::mmap), fd, size, result);
  } else {
    HostCall call(LibcCall::mmap);
    result = call.struck.error != 0
                 ? -call.struck.error
                 : MapMemory(call.host, address, size, protection, flags, fd, offset);
    TraceMapping(call.host.lines().Line("mmap"), fd, size, result);
    result = call.Leave(result);
  }
  return reinterpret_cast<void*>(result);
}

int sem_wait(sem_t* semaphore) {
  return WaitSemaphore(LibcCall::sem_wait, semaphore, kForever,
                       [&](size_t) { return Real().sem_wait(semaphore); });
}

int sem_trywait(sem_t* semaphore) noexcept {
  return WaitSemaphore(LibcCall::sem_trywait, semaphore, 0,
                       [&](size_t) { return Real().sem_trywait(semaphore); });
}

int sem_timedwait(sem_t* semaphore, const struct timespec* until) {
  if (InClient() && !HasNanos(until)) return Refuse(LibcCall::sem_timedwait, 0);
  return WaitSemaphore(
      LibcCall::sem_timedwait, semaphore, ClientDeadline(CLOCK_REALTIME, until), [&](size_t) {
        return WaitEndably(-1, [&] { return Real().sem_timedwait(semaphore, until); });
      });
}

int sem_clockwait(sem_t* semaphore, clockid_t clock, const struct timespec* until) {
  if (InClient() && (!IsWaitClock(clock) || !HasNanos(until))) {
    return Refuse(LibcCall::sem_timedwait, 0);
  }
  return WaitSemaphore(
      LibcCall::sem_timedwait, semaphore, ClientDeadline(clock, until), [&](size_t) {
        return WaitEndably(-1, [&] { return Real().sem_clockwait(semaphore, clock, until); });
      });
}

}  // extern "C"
