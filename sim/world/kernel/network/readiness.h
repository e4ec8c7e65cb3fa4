// What poll, select and epoll say about sockets of the network.
//
// Linux finds the descriptors that may be ready, and the world corrects its answer. For Linux such
// a descriptor can always be written. It can be read while it holds a token: an empty datagram,
// which is there while the socket has something to read, an error or a hangup. Anybody can send a
// token, but only a process with the descriptor can take it away.
#pragma once

#include <poll.h>
#include <sys/epoll.h>

#include <array>
#include <bitset>
#include <optional>
#include <span>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// After a change of the socket: sends it a token if it needs one, and wakes its node's waiters.
void Notify(NetworkSocket& socket);
// After a call on the socket: sends or removes tokens until it has one if needed, and else none.
void SettleTokens(int fd, NetworkSocket& socket);

// The sets of select(2), with the layout of fd_set. A program may allocate larger sets than that.
using SelectedSets = std::array<std::bitset<2048>, 3>;

// Corrects Linux's answer to poll(2) for the network's sockets. Returns the new result.
[[nodiscard]] long CorrectPoll(std::span<pollfd> polled, long result);
// Corrects `found`, Linux's answer to select(2) for `wanted`. Returns the new result.
[[nodiscard]] long CorrectSelect(int count, const SelectedSets& wanted, SelectedSets& found,
                                 long result);

// epoll_ctl(2) for any descriptor. For a socket of the network it also keeps a SocketWatch.
[[nodiscard]] long ChangeWatch(const Call& call);
// The result of one epoll_wait(2), corrected for the network's sockets.
struct TakenEvents {
  long count;
  bool is_idle;  // Linux itself reported no event
  // Set if Linux would repeat this answer for as long as no event comes and no token goes.
  std::optional<ReadyWatches> lasting = {};
};
// Calls epoll_wait(2) with a timeout of `really_ms` of real time, and corrects its events.
[[nodiscard]] TakenEvents TakeEvents(int epoll, epoll_event* events, int capacity, int really_ms);
// Repeats a `lasting` answer without asking Linux. nullopt: a token has gone, or there is no space.
[[nodiscard]] std::optional<TakenEvents> RepeatEvents(const ReadyWatches& ready,
                                                      epoll_event* events, int capacity);

}  // namespace kernel
}  // namespace cmapsim
