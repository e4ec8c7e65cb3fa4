// What the kernel remembers about the descriptors of its own process, so that it need not ask Linux
// at each call. It holds until the descriptor is closed.
//
//   if (S_ISSOCK(FactsOf(fd).type)) ...   // one fstat(2) for each descriptor
//
// A child begins with nothing known. Nothing is kept where descriptors can change unnoticed: in an
// adopted process, and where threads share their memory but not their descriptors, or the reverse.
#pragma once

#include <sys/types.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// What fstat(2) says of a descriptor.
struct DescriptorFacts {
  bool is_open;
  mode_t type;  // S_IFSOCK, for example; 0: an anonymous inode, such as an epoll instance
  uint64_t inode;
};

// The cache entry of one descriptor.
struct KnownDescriptor {
  DescriptorFacts facts;
  int socket;  // 1 + its index in NetworkState::sockets; -1: no such socket; 0: not looked up
  // Its entry in kWakeupsFd (wakeups.h).
  int waiter;  // the index of a thread, plus 1; 0: there is no entry
  uint32_t events;
  bool is_refused;
};

// The descriptor's type and inode: from the cache if possible, and otherwise from fstat(2).
[[nodiscard]] DescriptorFacts FactsOf(int fd);
// The cache entry of `fd`, filled at its first use. nullptr: it is not open, or cannot be cached.
[[nodiscard]] KnownDescriptor* Known(int fd);
// Makes the entry's waiting thread poll for itself, because kWakeupsFd will no longer wake it.
void MakeWaiterPoll(const KnownDescriptor& known);
// Drops the cache entries from `first` to `last`. Call it before those descriptors are closed.
void InvalidateDescriptors(uint32_t first, uint32_t last);
// For a process that a checkpoint has restored: its descriptors lead to new files.
inline void InvalidateAllDescriptors() { InvalidateDescriptors(0, UINT32_MAX); }
// Turns the table off for good, because this process's descriptors may now change unnoticed.
void DisableDescriptorCache();
// Before clone(2): turns the table off if only one of memory and descriptors will be shared.
void DisableCacheIfCloneSharesPartly(uint64_t flags);

}  // namespace kernel
}  // namespace cmapsim
