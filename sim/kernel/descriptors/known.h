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

struct DescriptorFacts {
  bool is_open;
  mode_t type;  // S_IFSOCK, for example; 0: a file without a name
  uint64_t inode;
};

struct KnownDescriptor {
  DescriptorFacts facts;
  int socket;  // its index in the network plus 1; -1: it is none of them; 0: nobody has asked
  // Its entry in kWakeupsFd (wakeups.h).
  int waiter;  // the index of a thread, plus 1; 0: there is no entry
  uint32_t events;
  bool is_refused;
};

[[nodiscard]] DescriptorFacts FactsOf(int fd);
// nullptr: it is not open, or nothing can be kept about it.
[[nodiscard]] KnownDescriptor* Known(int fd);
// The entry no longer wakes its thread, which has to look for itself.
void LoseWaiter(const KnownDescriptor& known);
// These are about to be closed.
void ForgetDescriptors(uint32_t first, uint32_t last);
// For a process whose descriptors lead to other files than before. This is all that a process
// remembers of them.
inline void ForgetAllDescriptors() { ForgetDescriptors(0, UINT32_MAX); }
// From now on others may change this process's descriptors.
void StopKnowingDescriptors();
// Before clone(2) with these flags.
void NoteSharing(uint64_t flags);

}  // namespace kernel
}  // namespace cmapsim
