// Waits for descriptors with poll, select and epoll.
#include <algorithm>
#include <array>
#include <memory>

#include "sim/host/calls/carry_out.h"
#include "sim/host/files/epoll.h"
#include "sim/host/idle/open_files.h"
#include "sim/injection/call_lines.h"

namespace cmapsim {
inline namespace host {
namespace {

int AwaitAny(HostCall& call, std::span<pollfd> fds, Nanos timeout_ns, const sigset_t* mask) {
  if (timeout_ns == -EINVAL) return -EINVAL;
  if (call.injected.ready) return call.injected.ReportAllAsReady(fds);
  for (const pollfd& each : fds) RequireExactDescriptor(call.host, each.fd, LibcCallName(call.id));
  return call.host.waits().WithMask(mask,
                                    [&] { return call.host.AwaitDescriptors(fds, timeout_ns); });
}

// Returns null if the descriptor is not open. A real descriptor needs a world; a fuzz target may
// have opened one before the run.
VirtualFile* FileForEpoll(VirtualHost& host, int fd) {
  RequireExactDescriptor(host, fd, "epoll");
  if (host.descriptors().Find(fd) == nullptr && host.descriptors().IsOpen(fd))
    host.NeedWorld("epoll with a real descriptor, such as one from before the run");
  return host.descriptors().Find(fd);
}

int AwaitEpollEvents(HostCall& call, int fd, epoll_event* events, int most, Nanos timeout_ns,
                     const sigset_t* mask) {
  VirtualHost& host = call.host;
  VirtualFile* const file = FileForEpoll(host, fd);
  if (file == nullptr) return -EBADF;
  auto* const epoll = file->As<Epoll>();
  if (epoll == nullptr || most <= 0) return -EINVAL;
  if (call.injected.ready)
    return epoll->ReportAllAsReady(events, most, static_cast<uint16_t>(call.injected.revents));
  epoll->Hold();
  const auto ready = [&] { return epoll->Readiness() != 0; };
  // Unlike ppoll, this call takes no signal if it does not wait.
  const WakeReason woken = host.waits().WithMask(timeout_ns == 0 ? nullptr : mask, [&] {
    return host.waits().Until(host.time().After(timeout_ns), ready, "epoll_wait",
                              OnSignal::kInterrupt);
  });
  const int count = woken == WakeReason::kReady ? epoll->Take(events, most) : 0;
  host.descriptors().Release(*epoll);
  return woken == WakeReason::kInterrupted ? -EINTR : count;
}

}  // namespace

int Poll(HostCall& call, std::span<pollfd> fds, Nanos timeout_ns, const sigset_t* mask) {
  const int failed = call.injected.ready ? 0 : call.injected.error;
  const int ready = failed != 0 ? -failed : AwaitAny(call, fds, timeout_ns, mask);
  TracePoll(call.host.lines().Line(LibcCallName(call.id)), fds, timeout_ns, ready);
  return ready;
}

int Select(HostCall& call, int count, SelectSets sets, Nanos timeout_ns, const sigset_t* mask) {
  if (count > FD_SETSIZE && call.host.descriptors().has_reserved_numbers()) {
    call.host.NeedWorld("select with descriptors above 1023");
  }
  if (count < 0) return -EINVAL;
  std::array<pollfd, FD_SETSIZE> all;
  size_t size = 0;
  for (int fd = 0; fd < std::min(count, FD_SETSIZE); ++fd) {
    const auto has = [fd](const fd_set* set) { return set != nullptr && FD_ISSET(fd, set); };
    const int events = (has(sets.read) ? POLLIN : 0) | (has(sets.write) ? POLLOUT : 0);
    if (events != 0) all[size++] = {fd, static_cast<short>(events), 0};
    if (pollfd unusual = {fd, 0, 0}; events == 0 && has(sets.except)) {
      call.host.descriptors().Poll({&unusual, 1});
      if ((unusual.revents & POLLNVAL) != 0) return -EBADF;
    }
  }
  const std::span fds(all.data(), size);
  // Linux reports a descriptor as ready if another thread closes it during the wait.
  const auto is_open = [&](const pollfd& each) { return call.host.descriptors().IsOpen(each.fd); };
  const bool closed_is_ready =
      call.host.tasks().several() && !call.injected.ready && std::ranges::all_of(fds, is_open);
  if (const int result = AwaitAny(call, fds, timeout_ns, mask); result < 0) return result;
  if (sets.except != nullptr) FD_ZERO(sets.except);
  int ready = 0;
  for (const pollfd& each : fds) {
    if ((each.revents & POLLNVAL) != 0 && !closed_is_ready) return -EBADF;
    const auto tell = [&](fd_set* set, int asked, int also) {
      if ((each.events & asked) == 0) return;
      if ((each.revents & (asked | also | POLLNVAL)) != 0) {
        ++ready;
      } else {
        FD_CLR(each.fd, set);
      }
    };
    tell(sets.read, POLLIN, POLLHUP | POLLERR);
    tell(sets.write, POLLOUT, POLLERR);
  }
  return ready;
}

// Linux writes the time that is left into `timeout` (select(2)).
int Select(HostCall& call, int count, SelectSets sets, timeval* timeout) {
  if (timeout == nullptr) return Select(call, count, sets, -1, nullptr);
  if (timeout->tv_sec < 0 || timeout->tv_usec < 0) return -EINVAL;
  const Nanos timeout_ns = ToNanos({timeout->tv_sec, 0}) + timeout->tv_usec * kMicrosecond;
  const Nanos end_ns = call.host.Now() + timeout_ns;
  const int ready = Select(call, count, sets, timeout_ns, nullptr);
  *timeout = ToTimeval(std::max<Nanos>(end_ns - call.host.Now(), 0));
  return ready;
}

int OpenEpoll(VirtualHost& host, int flags) {
  if ((flags & ~EPOLL_CLOEXEC) != 0) return -EINVAL;
  return host.descriptors().Open(std::make_unique<Epoll>(), flags);
}

int ControlEpoll(VirtualHost& host, int set, int operation, int fd, epoll_event* event) {
  if (host.has_idle_machine() && host.descriptors().IsOwn(fd)) return -EPERM;  // a regular file
  VirtualFile* const file = FileForEpoll(host, set);
  VirtualFile* const watched = FileForEpoll(host, fd);
  if (file == nullptr || watched == nullptr) return -EBADF;
  auto* const epoll = file->As<Epoll>();
  if (epoll == nullptr) return -EINVAL;
  if (watched->HasPath() || (watched->IsPlain() && !watched->As<PlainFile>()->CanBePolled()))
    return -EPERM;
  if (operation != EPOLL_CTL_DEL && event != nullptr && (event->events & EPOLLEXCLUSIVE) != 0)
    host.NeedWorld("epoll_ctl with EPOLLEXCLUSIVE");
  const int result = epoll->Control(operation, *watched, event);
  if (result != 0 || operation != EPOLL_CTL_ADD || watched->As<Epoll>() == nullptr) return result;
  // Adding an epoll also deepens every epoll that contains this one. If one of those is now nested
  // too deeply, the addition is undone.
  const auto is_too_deep = [](const auto& other) {
    return other != nullptr && other->template As<Epoll>() != nullptr &&
           other->template As<Epoll>()->DepthUnlessContains(Epoll()) > Epoll::kMostNested;
  };
  if (std::ranges::none_of(host.descriptors().all(), is_too_deep)) return 0;
  epoll->OnCloseOf(*watched);
  return -ELOOP;
}

int WaitInEpoll(HostCall& call, int fd, epoll_event* events, int most, Nanos timeout_ns,
                const sigset_t* mask) {
  const int failed = call.injected.error;
  const int count =
      failed != 0 ? -failed : AwaitEpollEvents(call, fd, events, most, timeout_ns, mask);
  TraceEpoll(call.host.lines().Line(LibcCallName(call.id)), fd, events, timeout_ns, count);
  return count;
}

}  // namespace host
}  // namespace cmapsim
