#include "sim/world/kernel/network/readiness.h"

#include <sys/socket.h>

#include <algorithm>
#include <cerrno>

#include "sim/world/kernel/descriptors/wakeups.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/socket_table.h"
#include "sim/world/kernel/network/tcp.h"
#include "sim/world/kernel/network/udp.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint32_t kAlwaysTold = POLLERR | POLLHUP;
constexpr uint32_t kEpollFlags = EPOLLET | EPOLLONESHOT | EPOLLEXCLUSIVE | EPOLLWAKEUP;
// Linux's epoll data for a network socket is this mark, no valid address, plus a watch's index.
constexpr uint64_t kWatchMark = 0xc3a9'51d7'0e6b'0000;

// The socket's ready events as bits of poll(2), which are the same in epoll.
uint32_t EventsOf(const NetworkSocket& socket) {
  const uint32_t events =
      socket.type == SOCK_STREAM ? EventsOfStream(socket) : EventsOfDatagrams(socket);
  return events | ((events & POLLIN) != 0 ? POLLRDNORM : 0) |
         ((events & POLLOUT) != 0 ? POLLWRNORM : 0);
}

bool NeedsToken(const NetworkSocket& socket) {
  return (EventsOf(socket) & (POLLIN | POLLPRI | kAlwaysTold)) != 0;
}

bool SendToken(long from, NetworkSocket& socket) {
  const SocketName name = LinuxNameOf(socket);
  if (Syscall(SYS_sendto, from, "", 0, MSG_DONTWAIT, &name.address, name.size) != 0) return false;
  ++socket.tokens;
  NoteEventOn(socket.node);
  return true;
}

// Tokens count against their sender's buffer. If kSenderFd is missing or full, a new socket sends.
void SendToken(NetworkSocket& socket) {
  if (TheConfig().exact_wakeups && SendToken(kSenderFd, socket)) return;
  const long fd = Syscall(SYS_socket, AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (fd >= 0) {
    SendToken(fd, socket);
    Syscall(SYS_close, fd);
    return;
  }
  // The program has no free descriptor, so send the token from one of its network sockets.
  constexpr int kMostLookedAt = 1024;
  for (int own = 0; own < kMostLookedAt; ++own) {
    if (FindSocket(own) != nullptr) return void(SendToken(own, socket));
  }
}

std::span<SocketWatch> UsedWatches() {
  return std::span(TheNetwork().watches).first(static_cast<size_t>(TheNetwork().watch_top));
}

// nullptr: the watch is free.
NetworkSocket* SocketOf(const SocketWatch& watch) {
  NetworkSocket& socket = TheNetwork().sockets[static_cast<size_t>(watch.socket)];
  return watch.socket_id != 0 && socket.id == watch.socket_id ? &socket : nullptr;
}

long ChangeLinuxWatch(int operation, const SocketWatch& watch, size_t index) {
  const bool writes = (watch.events & (EPOLLOUT | EPOLLWRNORM)) != 0;
  epoll_event event = {(watch.events & kEpollFlags) | EPOLLIN | (writes ? EPOLLOUT : 0U),
                       {.u64 = kWatchMark + index}};
  return Syscall(SYS_epoll_ctl, watch.epoll, operation, watch.fd, &event);
}

epoll_event EventOf(const SocketWatch& watch, const NetworkSocket& socket) {
  return {EventsOf(socket) & (watch.events | kAlwaysTold), {.u64 = watch.data}};
}

// Turns Linux's event for a network socket into the program's. Returns false to drop it.
bool CorrectEvent(int epoll, epoll_event& event) {
  const uint64_t index = event.data.u64 - kWatchMark;
  if (index >= UsedWatches().size()) return true;
  SocketWatch watch = UsedWatches()[index];
  NetworkSocket* const socket = SocketOf(watch);
  if (socket == nullptr) return false;
  event = EventOf(watch, *socket);
  if (socket->tokens > (NeedsToken(*socket) ? 1 : 0) && FindSocket(watch.fd) == socket) {
    SettleTokens(watch.fd, *socket);
  }
  if (event.events == 0 && (watch.events & EPOLLONESHOT) != 0) {
    watch.epoll = epoll;
    ChangeLinuxWatch(EPOLL_CTL_MOD, watch, index);
  }
  return event.events != 0;
}

// Whether each epoll_wait reports this watch: it is level-triggered, and its socket needs a token.
bool StaysReady(uint64_t index) {
  if (index >= UsedWatches().size()) return false;
  const SocketWatch& watch = UsedWatches()[index];
  const NetworkSocket* const socket = SocketOf(watch);
  return socket != nullptr && watch.events == (watch.events & (EPOLLIN | kAlwaysTold)) &&
         socket->tokens == 1 && EventOf(watch, *socket).events != 0;
}

std::optional<ReadyWatches> WatchesThatStayReady(std::span<const epoll_event> events) {
  ReadyWatches ready = {};
  static_assert(kMostNetworkSockets <= UINT16_MAX);
  if (events.size() > ready.indices.size()) return std::nullopt;
  for (const epoll_event& event : events) {
    const uint64_t index = event.data.u64 - kWatchMark;
    if (!StaysReady(index)) return std::nullopt;
    ready.indices[ready.count++] = static_cast<uint16_t>(index);
  }
  return ready;
}

// After a token was sent: marks the waiters of level-triggered watches without asking Linux.
void WakeWatchers(const NetworkSocket& socket) {
  for (const SocketWatch& watch : UsedWatches()) {
    if (watch.socket_id != socket.id || (watch.events & kEpollFlags) != 0) continue;
    NoteReadyEpoll(socket.node, watch.process, watch.epoll);
  }
}

}  // namespace

void Notify(NetworkSocket& socket) {
  if (!HasDescriptor(socket)) return;
  if (socket.has_edges || (socket.tokens == 0 && NeedsToken(socket))) {
    SendToken(socket);
    WakeWatchers(socket);
  }
  WakeOn(socket.node, socket.type == SOCK_STREAM ? kData | kSpace : kData);
}

void SettleTokens(int fd, NetworkSocket& socket) {
  const int needed = NeedsToken(socket) ? 1 : 0;
  if (socket.tokens < needed) SendToken(fd, socket);
  for (; socket.tokens > needed; --socket.tokens) {
    Syscall(SYS_recvfrom, fd, nullptr, 0, MSG_DONTWAIT, nullptr, nullptr);
  }
}

long CorrectPoll(std::span<pollfd> polled, long result) {
  if (result < 0 || TheNetwork().socket_top == 0) return result;
  for (pollfd& one : polled) {
    if (one.fd < 0 || (one.revents == 0 && (one.events & POLLIN) != 0)) continue;
    const NetworkSocket* const socket = FindSocket(one.fd);
    if (socket == nullptr) continue;
    if (one.revents != 0) --result;
    one.revents =
        static_cast<short>(EventsOf(*socket) & (static_cast<uint16_t>(one.events) | kAlwaysTold));
    if (one.revents != 0) ++result;
  }
  return result;
}

long CorrectSelect(int count, const SelectedSets& wanted, SelectedSets& found, long result) {
  constexpr std::array<uint32_t, 3> kOfSet = {POLLIN | kAlwaysTold, POLLOUT | POLLERR, POLLPRI};
  if (result < 0 || TheNetwork().socket_top == 0) return result;
  for (int fd = 0; fd < count; ++fd) {
    if (!found[0][fd] && !found[1][fd] && !wanted[2][fd]) continue;
    const NetworkSocket* const socket = FindSocket(fd);
    for (size_t i = 0; socket != nullptr && i < found.size(); ++i) {
      if (found[i][fd]) --result;
      found[i][fd] = false;
      if (!wanted[i][fd] || (EventsOf(*socket) & kOfSet[i]) == 0) continue;
      found[i][fd] = true;
      ++result;
    }
  }
  return result;
}

long ChangeWatch(const Call& call) {
  const int operation = call.Int(1);
  const auto* const event = call.Pointer<epoll_event>(3);
  NetworkSocket* const socket = FindSocket(call.Int(2));
  if (socket == nullptr || (operation != EPOLL_CTL_DEL && event == nullptr)) return call.Pass();
  SocketWatch watch = {socket->id, IndexOf(*socket), Me().process, call.Int(0), call.Int(2), 0, 0};
  const auto used = UsedWatches();
  auto found = std::ranges::find_if(used, [&](const SocketWatch& one) {
    return one.socket_id == watch.socket_id && one.process == watch.process &&
           one.epoll == watch.epoll && one.fd == watch.fd;
  });
  if (operation == EPOLL_CTL_DEL) {
    const long result = call.Pass();
    if (result == 0 && found != used.end()) found->socket_id = 0;
    return result;
  }
  if (found == used.end()) found = std::ranges::find(used, nullptr, &SocketOf);
  const auto index = static_cast<size_t>(found - used.begin());
  if (index == TheNetwork().watches.size()) return -ENOSPC;
  watch.events = event->events;
  watch.data = event->data.u64;
  if (const long error = ChangeLinuxWatch(operation, watch, index); error != 0) return error;
  TheNetwork().watches[index] = watch;
  TheNetwork().watch_top = std::max(TheNetwork().watch_top, static_cast<int>(index) + 1);
  if ((watch.events & EPOLLET) != 0) socket->has_edges = true;
  return 0;
}

TakenEvents TakeEvents(int epoll, epoll_event* events, int capacity, int really_ms) {
  // Poll again if a full batch was all filtered out: epoll rotates its list, so more may be ready.
  for (long dropped = 0;;) {
    const long found = Syscall(SYS_epoll_wait, epoll, events, capacity, really_ms);
    if (found == 0 && dropped == 0) return {0, true, ReadyWatches()};
    if (found <= 0) return {found, false};
    const auto lasting = found < capacity && dropped == 0
                             ? WatchesThatStayReady({events, static_cast<size_t>(found)})
                             : std::nullopt;
    long kept = 0;
    for (long i = 0; i < found; ++i) {
      if (CorrectEvent(epoll, events[i])) events[kept++] = events[i];
    }
    dropped += found - kept;
    if (kept > 0 || found < capacity || dropped > TheNetwork().watch_top)
      return {kept, false, lasting};
  }
}

std::optional<TakenEvents> RepeatEvents(const ReadyWatches& ready, epoll_event* events,
                                        int capacity) {
  const auto indices = std::span(ready.indices).first(ready.count);
  if (ready.count > capacity || !std::ranges::all_of(indices, &StaysReady)) return std::nullopt;
  if (ready.count != 0 && events == nullptr) return std::nullopt;
  for (const uint16_t index : indices) {
    const SocketWatch& watch = UsedWatches()[index];
    *events++ = EventOf(watch, *SocketOf(watch));
  }
  return TakenEvents{ready.count, ready.count == 0, ready};
}

}  // namespace kernel
}  // namespace cmapsim
