#include "sim/world/kernel/descriptors/wakeups.h"

#include <sys/epoll.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>

#include "sim/world/kernel/calls/descriptors.h"
#include "sim/world/kernel/descriptors/known.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool HasWakeups() { return TheConfig().exact_wakeups && !TheWakeups().has_failed; }

uint64_t LastEventOn(int node) {
  return std::max(TheWakeups().anywhere_at, TheWakeups().on_node_at[static_cast<size_t>(node)]);
}

void MoveDescriptor(long fd, int number) {
  if (Syscall(SYS_dup2, fd, number) < 0) TheWakeups().has_failed = true;
  Syscall(SYS_close, fd);
}

// Adds a descriptor to kWakeupsFd. A stale entry stays, and costs at most a needless turn. Returns
// false on failure, as when another process has added the same number and file.
bool Register(const pollfd& polled) {
  if (polled.fd < 0) return true;
  KnownDescriptor* const known = Known(polled.fd);
  if (known == nullptr || known->is_refused) return false;
  const int waiter = Own().index + 1;
  const uint32_t events = known->events | static_cast<uint16_t>(polled.events) | EPOLLET;
  if (known->waiter == waiter && known->events == events) return true;
  epoll_event event = {events, {.fd = Own().index}};
  const int operation = known->waiter == 0 ? EPOLL_CTL_ADD : EPOLL_CTL_MOD;
  known->is_refused = Syscall(SYS_epoll_ctl, kWakeupsFd, operation, polled.fd, &event) != 0;
  if (known->is_refused) return false;
  MakeWaiterPoll(*known);
  known->waiter = waiter;
  known->events = events;
  return true;
}

// Type 0 may be an epoll instance, which may watch sockets of the network.
bool MayBeOfNetwork(const pollfd& polled) {
  return polled.fd >= 0 && (FactsOf(polled.fd).type == 0 || FindSocket(polled.fd) != nullptr);
}

void CollectWakeups() {
  TheWakeups().asked_at = TheWakeups().events;
  std::array<epoll_event, 64> events;
  for (long count = std::ssize(events); count == std::ssize(events);) {
    count = Syscall(SYS_epoll_wait, kWakeupsFd, events.data(), events.size(), 0);
    if (count < 0) TheWakeups().has_failed = true;
    for (long i = 0; i < count; ++i) {
      ThreadAt(events[static_cast<size_t>(i)].data.fd).wakeup = Wakeup::kHasCome;
    }
  }
}

}  // namespace

void OpenWakeups() {
  if (!TheConfig().exact_wakeups) return;
  MoveDescriptor(Syscall(SYS_epoll_create1, 0), kWakeupsFd);
  MoveDescriptor(Syscall(SYS_socket, AF_UNIX, SOCK_DGRAM, 0), kSenderFd);
  NoteEvent();
}

void ResetWakeups() {
  for (Thread& thread : UsedThreads()) thread.wakeup = Wakeup::kNotAsked;
  NoteEvent();
}

void ExpectWakeup(std::span<const pollfd> polled) {
  Thread& me = Me();
  if (!me.only_listens) {
    if (!HasWakeups() || me.of_program || !std::ranges::all_of(polled, &Register)) return;
    if (IsHelper(me) && std::ranges::any_of(polled, &MayBeOfNetwork)) return;
  }
  me.wakeup = Wakeup::kNoneYet;
  me.signals = TheScheduler().signals;
}

// Linux polls a signalfd with the signals of whoever asks. If another process asks kWakeupsFd, the
// program's epoll instance would lose the event. So such a descriptor turns exact wakeups off.
void NoteAddedToEpoll(int fd) {
  if (HasWakeups() && FactsOf(fd).type == 0 && IsSignalDescriptor(fd))
    TheWakeups().has_failed = true;
}

void NoteConnection(int fd) {
  for (Thread& thread : UsedThreads()) {
    if (!thread.only_listens) continue;
    ucred listener = {};
    socklen_t size = sizeof listener;
    Syscall(SYS_getsockopt, fd, SOL_SOCKET, SO_PEERCRED, &listener, &size);
    if (listener.pid == thread.pid) thread.wakeup = Wakeup::kHasCome;
  }
}

bool IsStillIdle(Thread& thread) {
  if (thread.only_listens) return thread.wakeup == Wakeup::kNoneYet;
  if (thread.wakeup != Wakeup::kNoneYet || !HasWakeups()) return false;
  // Ignore network events for a helper, because ExpectWakeup refuses a helper's network sockets.
  const uint64_t last = IsHelper(thread) ? TheWakeups().anywhere_at : LastEventOn(thread.node);
  if (last > TheWakeups().asked_at) CollectWakeups();
  return thread.wakeup == Wakeup::kNoneYet && HasWakeups();
}

void NoteReadyEpoll(int node, int process, int epoll) {
  TheScheduler().waits.ForEachOnNode(node, TheScheduler().top, [&](int index) {
    Thread& thread = ThreadAt(index);
    if (thread.process == process && thread.epoll == epoll + 1) thread.wakeup = Wakeup::kHasCome;
  });
}

void NoteEventOn(int node) {
  TheWakeups().on_node_at[static_cast<size_t>(node)] = ++TheWakeups().events;
}

void NoteEvent() { TheWakeups().anywhere_at = ++TheWakeups().events; }

uint64_t StampOfEvents() {
  // The first process may have descriptors that lead outside, and become ready without an event.
  if (!TheConfig().exact_wakeups || Me().of_program || Me().runs_init) return 0;
  return LastEventOn(Me().node) + TheScheduler().signals;
}

}  // namespace kernel
}  // namespace cmapsim
