// Descriptors of timerfd_create, on the virtual clock.
//
// A timer belongs to an open file, and not to a process: it goes on through dup, fork and exec, and
// ends with its last descriptor. So each descriptor has a Timer, and those of one file are equal.
// When it is due, the first of their processes that runs lets Linux's timer go off.
#pragma once

#include <sys/socket.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// Makes the descriptors of this process readable whose time has come.
void FireDescriptorTimers();
// After this descriptor was read: gives the count of the virtual clock, if it is a timer.
void CountExpirations(int fd, uint64_t* count);

void InheritTimerDescriptors(int parent_pid, int child_pid);
void CopyTimerDescriptor(int from, int to);
void CloseTimerDescriptors(uint32_t first, uint32_t last);
void ReceiveTimerDescriptors(const msghdr& message);
// After exec: Linux has closed some descriptors.
void CloseTimerDescriptorsAtExec();

}  // namespace kernel
}  // namespace cmapsim
