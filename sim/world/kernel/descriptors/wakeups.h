// Exact wakeups: whether a thread that waits for descriptors would find one of them ready.
//
//   ExpectWakeup(polled);  Wait(kData, deadline);   // a thread that has found nothing
//   if (IsStillIdle(thread)) ...                    // the scheduler, in any process
//
// A write marks all threads of its node that wait for data, and most of them would get the turn
// only to wait again. So what they wait for is also in one epoll instance of the whole world,
// edge-triggered, which any process can ask. It is asked only after an event: a call or a datagram
// that can make a descriptor ready.
//
// Nothing here changes a schedule. Where the answer is not sure, the thread looks for itself. That
// is so for the threads of the program, and without WorldConfig::exact_wakeups. A thread with
// Thread::only_listens needs no epoll instance, since the kernel sees each connection.
#pragma once

#include <poll.h>

#include <cstdint>
#include <span>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// The first process makes kWakeupsFd and kSenderFd, and all others inherit them.
void OpenWakeups();
// Makes each waiting thread poll for itself once, because kWakeupsFd is a new, empty instance after
// a checkpoint is restored. Each process must call InvalidateAllDescriptors, too.
void ResetWakeups();

// Registers the descriptors for which alone this thread waits next, so that IsStillIdle can answer.
// Linux must just have said that none of them is ready.
void ExpectWakeup(std::span<const pollfd> polled);
inline void ExpectWakeup(int fd, short events) {
  const pollfd polled = {fd, events, 0};
  ExpectWakeup({&polled, 1});
}
// Before the program adds `fd` to an epoll instance: turns exact wakeups off if it is a signalfd.
void NoteAddedToEpoll(int fd);
// After this Unix socket has connected: marks the listener's waiting threads as having a wakeup.
void NoteConnection(int fd);
// Whether none of the descriptors given to ExpectWakeup has become ready since. False if unsure.
[[nodiscard]] bool IsStillIdle(Thread& thread);

// Marks the threads of `process` that wait in this epoll instance as having a wakeup.
void NoteReadyEpoll(int node, int process, int epoll);

// Records that a network socket of this node, or any descriptor at all, may have become ready.
void NoteEventOn(int node);
void NoteEvent();
// A number that changes whenever a descriptor of this thread may have become ready. 0: unknown.
[[nodiscard]] uint64_t StampOfEvents();

}  // namespace kernel
}  // namespace cmapsim
