#include "sim/world/kernel/descriptors/known.h"

#include <sched.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>

#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

struct {
  int process;  // the table's owner: a forked child must discard its copy
  bool is_unsure;
  uint32_t top;  // nothing is known from here on
  std::array<KnownDescriptor, 512> all;
} known_descriptors;

DescriptorFacts StatDescriptorFacts(int fd) {
  struct stat status = {};
  if (Syscall(SYS_fstat, fd, &status) != 0) return {};
  return {true, status.st_mode & S_IFMT, status.st_ino};
}

// Returns false if the table is not about this thread's descriptors.
bool ClaimTable() {
  auto& known = known_descriptors;
  if (known.is_unsure || Own().shares_memory || Me().pid == TheAdopted().pid) return false;
  if (known.process == Me().process) return true;
  std::fill_n(known.all.begin(), known.top, KnownDescriptor());
  known.top = 0;
  known.process = Me().process;
  return true;
}

}  // namespace

DescriptorFacts FactsOf(int fd) {
  const KnownDescriptor* const known = Known(fd);
  return known != nullptr ? known->facts : StatDescriptorFacts(fd);
}

KnownDescriptor* Known(int fd) {
  const auto index = static_cast<uint32_t>(fd);
  if (index >= known_descriptors.all.size() || !ClaimTable()) return nullptr;
  KnownDescriptor& known = known_descriptors.all[index];
  if (known.facts.is_open) return &known;
  known.facts = StatDescriptorFacts(fd);
  known_descriptors.top = std::max(known_descriptors.top, index + 1);
  return known.facts.is_open ? &known : nullptr;
}

void MakeWaiterPoll(const KnownDescriptor& known) {
  if (known.waiter != 0) ThreadAt(known.waiter - 1).wakeup = Wakeup::kNotAsked;
}

void InvalidateDescriptors(uint32_t first, uint32_t last) {
  if (!ClaimTable()) return;
  for (uint32_t fd = first; fd <= last && fd < known_descriptors.top; ++fd) {
    MakeWaiterPoll(known_descriptors.all[fd]);
    known_descriptors.all[fd] = {};
  }
}

void DisableDescriptorCache() {
  InvalidateAllDescriptors();
  known_descriptors.is_unsure = true;
}

void DisableCacheIfCloneSharesPartly(uint64_t flags) {
  // A vfork child is harmless: it does not use the table, and closes only its own descriptors.
  const uint64_t memory = flags & (CLONE_VM | CLONE_SIGHAND);
  if (memory != CLONE_VM && (memory != 0) != ((flags & CLONE_FILES) != 0)) DisableDescriptorCache();
}

}  // namespace kernel
}  // namespace cmapsim
