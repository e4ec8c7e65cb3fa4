// Waiting for descriptors with poll, select and epoll: see interposed.inc.
#include <sys/epoll.h>

#include <algorithm>
#include <span>

#include "sim/host/calls/descriptor_calls.h"
#include "sim/host/calls/interpose.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/files/epoll.h"

namespace cmapsim::inline host {
namespace {

// Sets the fault's `revents` in every entry.
int Pretend(struct pollfd* fds, nfds_t count, short revents) {
  int ready = 0;
  for (nfds_t i = 0; i < count; ++i) {
    fds[i].revents = fds[i].fd < 0 ? short{0} : revents;
    if (fds[i].revents != 0) ++ready;
  }
  return ready;
}

// Without a line this does nothing.
void TracePoll(TraceWriter* line, std::span<const struct pollfd> fds, Nanos timeout_ns, int ready) {
  if (line == nullptr) return;
  for (const struct pollfd& each : fds) {
    line->Field("fd", each.fd).Field("events", each.events);
    if (ready >= 0) line->Field("revents", each.revents);
  }
  line->Field("timeout", timeout_ns).Field("result", ready).End();
}

int PollClient(LibcCall id, struct pollfd* fds, nfds_t count, Nanos timeout_ns,
               const sigset_t* mask) {
  HostCall call(id);
  const Nanos deadline_ns = call.host.time().After(timeout_ns);
  int ready = -call.struck.error;
  if (call.struck.ready) {
    ready = Pretend(fds, count, call.struck.revents);
  } else if (ready == 0) {
    ready = call.host.waits().WithMask(mask, [&] {
      return PollDescriptors(call.host, {fds, count}, deadline_ns);
    });
  }
  TracePoll(call.host.lines().Line(LibcCallName(id)), {fds, count}, timeout_ns, ready);
  return call.Leave(ready);
}

// Polls beside a real service. poll uses ppoll too, so that a fault's signal can come during the
// wait.
int PollReal(LibcCall id, struct pollfd* fds, nfds_t count, const struct timespec* timeout,
             const sigset_t* mask) {
  const Struck struck = CountRealCall(id, true);
  const auto wait = [&](const sigset_t* meanwhile) {
    if (struck.error != 0) {
      errno = struck.error;
      return -1;
    }
    if (struck.ready) return Pretend(fds, count, struck.revents);
    if (InWorld() && id == LibcCall::poll && meanwhile == nullptr) {
      const Nanos timeout_ns = NanosOf(timeout);
      return Real().poll(fds, count,
                         timeout_ns < 0 ? -1 : static_cast<int>(timeout_ns / kMillisecond));
    }
    const auto poll = [&] { return Real().ppoll(fds, count, timeout, meanwhile); };
    return timeout == nullptr ? poll() : WaitEndably(0, poll);
  };
  const int ready = struck.signal == 0 ? wait(mask) : WaitForSignal(struck.signal, wait);
  if (InWorld())
    TracePoll(WorldLine(id), {fds, count}, NanosOf(timeout), ready < 0 ? -errno : ready);
  return ready;
}

int SelectClient(LibcCall id, int count, fd_set* read, fd_set* write, fd_set* except,
                 Nanos timeout_ns, const sigset_t* mask) {
  HostCall call(id);
  if (call.struck.error != 0) return call.Return(count, -call.struck.error);
  struct pollfd entries[FD_SETSIZE];
  nfds_t n = 0;
  for (int fd = 0; fd < count && fd < FD_SETSIZE; ++fd) {
    const bool in = read != nullptr && FD_ISSET(fd, read);
    const bool out = write != nullptr && FD_ISSET(fd, write);
    if (!in && !out) continue;
    entries[n++] = {fd, static_cast<short>((in ? POLLIN : 0) | (out ? POLLOUT : 0)), 0};
  }
  const Nanos deadline_ns = call.host.time().After(timeout_ns);
  const auto wait = [&] { return PollDescriptors(call.host, {entries, n}, deadline_ns); };
  const int polled = call.struck.ready ? Pretend(entries, n, call.struck.revents)
                                       : call.host.waits().WithMask(mask, wait);
  if (polled < 0) return call.Return(count, polled);
  if (except != nullptr) FD_ZERO(except);
  int ready = 0;
  for (nfds_t i = 0; i < n; ++i) {
    const short got = entries[i].revents;
    if ((got & POLLNVAL) != 0) return call.Return(count, -EBADF);
    if (read != nullptr && (entries[i].events & POLLIN) != 0) {
      (got & (POLLIN | POLLHUP | POLLERR)) != 0 ? void(++ready) : FD_CLR(entries[i].fd, read);
    }
    if (write != nullptr && (entries[i].events & POLLOUT) != 0) {
      (got & (POLLOUT | POLLERR)) != 0 ? void(++ready) : FD_CLR(entries[i].fd, write);
    }
  }
  return call.Return(count, ready);
}

// Returns null if the descriptor is no epoll.
Epoll* FindEpoll(VirtualHost& host, int fd) {
  const Descriptor* const d = host.descriptors().Find(fd);
  return d == nullptr ? nullptr : d->As<Epoll>();
}

int WaitInEpoll(HostCall& call, int fd, struct epoll_event* events, int most, Nanos timeout_ns,
                const sigset_t* mask) {
  VirtualHost& host = call.host;
  Descriptor* const d = host.descriptors().Find(fd);
  if (d == nullptr) return -EBADF;
  Epoll* const epoll = FindEpoll(host, fd);
  if (epoll == nullptr || most <= 0) return -EINVAL;
  if (call.struck.ready) {
    return epoll->Pretend(events, most, static_cast<uint16_t>(call.struck.revents));
  }
  const Nanos deadline_ns = host.time().After(timeout_ns);
  const ClientThread& me = host.tasks().current();
  ++d->references;  // keeps it alive during this call, even if another task closes it
  const auto ready = [&] { return epoll->Ready(me); };
  const struct pollfd entry = {fd, POLLIN, 0};
  const Woken woken = host.waits().WithMask(mask, [&] {
    return host.waits().Until(deadline_ns, ready, "epoll_wait", OnSignal::kInterrupt,
                              {.fds = {&entry, 1}});
  });
  const int count = woken == Woken::kInterrupted ? -EINTR
                    : woken == Woken::kTimeout   ? 0
                                                 : epoll->Take(me, events, most);
  host.descriptors().Release(*d);
  return count;
}

// Without a line this does nothing.
void TraceEpoll(TraceWriter* line, int fd, const struct epoll_event* events, Nanos timeout_ns,
                int count) {
  if (line == nullptr) return;
  line->Int(fd);
  for (int i = 0; i < count; ++i) line->Field("events", events[i].events);
  line->Field("timeout", timeout_ns).Field("result", count).End();
}

int EpollClient(LibcCall id, int fd, struct epoll_event* events, int most, Nanos timeout_ns,
                const sigset_t* mask) {
  HostCall call(id);
  const int failed = call.struck.error;
  const int count = failed != 0 ? -failed : WaitInEpoll(call, fd, events, most, timeout_ns, mask);
  TraceEpoll(call.host.lines().Line(LibcCallName(id)), fd, events, timeout_ns, count);
  return call.Leave(count);
}

template <typename RealCall>
int EpollInWorld(LibcCall id, int fd, struct epoll_event* events, int most, Nanos timeout_ns,
                 RealCall real) {
  const Struck struck = CountRealCall(id);
  int result = -struck.error;
  if (result == 0)
    result = struck.ready ? PretendWatched(fd, events, most, struck.revents) : real(0);
  if (struck.error != 0) errno = struck.error;
  const int told = result < 0 ? -errno : result;
  TraceEpoll(WorldLine(id), fd, events, timeout_ns, told);
  return std::max(result, -1);
}

// Waits in a virtual epoll or in a real one.
template <typename RealCall>
int EpollCall(LibcCall id, int fd, struct epoll_event* events, int most, Nanos timeout_ns,
              const sigset_t* mask, RealCall real) {
  if (InWorld()) return EpollInWorld(id, fd, events, most, timeout_ns, real);
  if (t_client == Caller::kReal) return OnRealHost(id, real);
  if (t_client == Caller::kNone || !CurrentHost()->descriptors().IsVirtual(fd)) return real(0);
  return EpollClient(id, fd, events, most, timeout_ns, mask);
}

Nanos FromMilliseconds(int timeout_ms) { return timeout_ms < 0 ? -1 : timeout_ms * kMillisecond; }

}  // namespace

bool AwaitRealDescriptor(int fd, short events) {
  if (CurrentHost()->program() == nullptr) return true;
  struct pollfd entry = {fd, events, 0};
  const auto ready = [&entry] { return Real().poll(&entry, 1, 0) != 0; };
  if (ready() || (Real().fcntl(fd, F_GETFL) & O_NONBLOCK) != 0) return true;

  PlainCall call(true);
  const Woken woken =
      call.host.waits().Until(kForever, ready, "read", OnSignal::kRestart, {.fds = {&entry, 1}});
  return call.Leave(woken == Woken::kInterrupted ? -EINTR : 0) == 0;
}

int OpenEpoll(VirtualHost& host, int flags) {
  if ((flags & ~EPOLL_CLOEXEC) != 0) return -EINVAL;
  return host.descriptors().Open(std::make_unique<Epoll>(host.descriptors(), host.tasks()), flags);
}
int OpenSizedEpoll(VirtualHost& host, int size) { return size <= 0 ? -EINVAL : OpenEpoll(host, 0); }

int ControlEpoll(VirtualHost& host, int epoll, int operation, int fd, struct epoll_event* event) {
  if (host.descriptors().Find(epoll) == nullptr) return -EBADF;
  Epoll* const found = FindEpoll(host, epoll);
  return found == nullptr ? -EINVAL : found->Control(operation, fd, event);
}

}  // namespace cmapsim::host

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

int poll(struct pollfd* fds, nfds_t count, int timeout_ms) {
  const auto real = [&] { return Real().poll(fds, count, timeout_ms); };
  if (t_client == Caller::kNone) return real();
  if (t_client == Caller::kReal) {
    const struct timespec timeout = {timeout_ms / 1000, timeout_ms % 1000 * kMillisecond};
    return PollReal(LibcCall::poll, fds, count, timeout_ms < 0 ? nullptr : &timeout, nullptr);
  }
  return PollClient(LibcCall::poll, fds, count, FromMilliseconds(timeout_ms), nullptr);
}

int __poll_chk(struct pollfd* fds, nfds_t count, int timeout_ms, size_t room) {
  if (count * sizeof *fds > room) std::abort();
  return poll(fds, count, timeout_ms);
}

int ppoll(struct pollfd* fds, nfds_t count, const struct timespec* timeout, const sigset_t* mask) {
  const auto real = [&] { return Real().ppoll(fds, count, timeout, mask); };
  if (t_client == Caller::kNone) return real();
  if (t_client == Caller::kReal) return PollReal(LibcCall::ppoll, fds, count, timeout, mask);
  if (!IsTimeout(timeout)) return Refuse(LibcCall::ppoll, static_cast<int64_t>(count));
  return PollClient(LibcCall::ppoll, fds, count, NanosOf(timeout), mask);
}

int __ppoll_chk(struct pollfd* fds, nfds_t count, const struct timespec* timeout,
                const sigset_t* mask, size_t room) {
  if (count * sizeof *fds > room) std::abort();
  return ppoll(fds, count, timeout, mask);
}

int select(int count, fd_set* read, fd_set* write, fd_set* except, struct timeval* timeout) {
  const auto real = [&](size_t = 0) { return Real().select(count, read, write, except, timeout); };
  if (t_client == Caller::kNone) return real();
  if (t_client == Caller::kReal) return OnRealHost(LibcCall::select, real);
  if (timeout == nullptr) {
    return SelectClient(LibcCall::select, count, read, write, except, -1, nullptr);
  }
  if (timeout->tv_sec < 0 || timeout->tv_usec < 0) return Refuse(LibcCall::select, count);
  // Linux writes the time that is left into `timeout` (select(2)).
  const Nanos timeout_ns = ToNanos({timeout->tv_sec, 0}) + timeout->tv_usec * kMicrosecond;
  const Nanos end_ns = CurrentHost()->Now() + timeout_ns;
  const int ready = SelectClient(LibcCall::select, count, read, write, except, timeout_ns, nullptr);
  const Nanos left_ns = std::max<Nanos>(end_ns - CurrentHost()->Now(), 0);
  *timeout = ToTimeval(left_ns);
  return ready;
}

int pselect(int count, fd_set* read, fd_set* write, fd_set* except, const struct timespec* timeout,
            const sigset_t* mask) {
  const auto real = [&](size_t = 0) {
    return Real().pselect(count, read, write, except, timeout, mask);
  };
  if (t_client == Caller::kNone) return real();
  if (t_client == Caller::kReal) return OnRealHost(LibcCall::pselect, real);
  if (!IsTimeout(timeout)) return Refuse(LibcCall::pselect, count);
  return SelectClient(LibcCall::pselect, count, read, write, except, NanosOf(timeout), mask);
}

int epoll_wait(int fd, struct epoll_event* events, int most, int timeout_ms) {
  return EpollCall(LibcCall::epoll_wait, fd, events, most, FromMilliseconds(timeout_ms), nullptr,
                   [&](size_t) { return Real().epoll_wait(fd, events, most, timeout_ms); });
}

int epoll_pwait(int fd, struct epoll_event* events, int most, int timeout_ms,
                const sigset_t* mask) {
  return EpollCall(LibcCall::epoll_pwait, fd, events, most, FromMilliseconds(timeout_ms), mask,
                   [&](size_t) { return Real().epoll_pwait(fd, events, most, timeout_ms, mask); });
}

int epoll_pwait2(int fd, struct epoll_event* events, int most, const struct timespec* timeout,
                 const sigset_t* mask) {
  if (InClient() && CurrentHost()->descriptors().IsVirtual(fd) && !IsTimeout(timeout)) {
    return Refuse(LibcCall::epoll_pwait2, fd);
  }
  return EpollCall(LibcCall::epoll_pwait2, fd, events, most, NanosOf(timeout), mask,
                   [&](size_t) { return Real().epoll_pwait2(fd, events, most, timeout, mask); });
}

}  // extern "C"
