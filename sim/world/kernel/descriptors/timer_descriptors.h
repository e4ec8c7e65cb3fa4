// Descriptors of timerfd_create, on the virtual clock.
//
// A timer belongs to an open file, and not to a process: it goes on through dup, fork and exec, and
// ends with its last descriptor. So each descriptor has a Timer, and those of one file are equal.
// When it is due, the first of their processes that runs lets Linux's timer go off.
//
// A timer descriptor loses its setting if it is closed while it is in transit in a message.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Makes the descriptors of this process readable whose time has come.
void FireDescriptorTimers();
// After a read from a timerfd: replaces Linux's count of expirations by that of the virtual clock.
void CountExpirations(int fd, uint64_t* count);

// After a fork: gives the child a Timer for each timerfd of the parent.
void InheritTimerDescriptors(int parent_pid, int child_pid);
// After a dup: if `from` is a timerfd, gives the descriptor `to` an equal Timer.
void CopyTimerDescriptor(int from, int to);
// Frees the Timers of this process's descriptors from `first` to `last`, which were closed.
void CloseTimerDescriptors(uint32_t first, uint32_t last);
// After recvmsg(2): adds a Timer for each timerfd that has come by SCM_RIGHTS.
void ReceiveTimerDescriptors(const msghdr& message);
// Frees the timers of the descriptors that Linux has closed at exec.
void CloseTimerDescriptorsAtExec();

}  // namespace kernel
}  // namespace cmapsim
