#include "sim/world/kernel/proc/memory_sizes.h"

#include <algorithm>

#include "sim/core/text.h"
#include "sim/world/kernel/calls/memory.h"
#include "sim/world/kernel/calls/processes.h"
#include "sim/world/kernel/proc/process_table.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kKibOfPage = kPage / 1024;

uint64_t unmeasured_growth = 0;  // bytes

void AddMapping(std::string_view line, MappedSizes& sizes) {
  // Skip the world's own mappings, and those such as [stack] and [vvar] whose size Linux chooses.
  if (IsMappingOfWorld(line) || line.ends_with(']')) return;
  const uint64_t begin = TakeNumber(line, 16);
  const uint64_t pages = (TakeNumber(line, 16) - begin) / kPage;
  sizes.all += pages;
  if (line.starts_with("---")) return;
  sizes.resident += pages;
  if (line[3] == 's') sizes.shared += pages;
  if (line[2] == 'x') sizes.code += pages;
  if (line[1] == 'w' && line[3] == 'p') sizes.data += pages;
}

// Each thread of a process has its peaks, and the table of processes keeps them for the parent.
void SetPeaks(int pid, const MemoryPeaks& peaks) {
  for (Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.pid == pid) thread.peaks = peaks;
  }
  if (ProcessName* const name = NameOfPid(pid))
    name->most_resident = std::max(peaks.resident, peaks.of_children);
}

void MeasureAfterGrowthOf(uint64_t bytes) {
  if (Me().peaks.all == 0 || unmeasured_growth >= bytes) SizesOfMappings(Me().pid);
}

}  // namespace

bool IsMappingOfWorld(std::string_view line) {
  const uint64_t begin = TakeNumber(line, 16);
  return begin >= kKernelAddress && begin < kFirstMapping;
}

MappedSizes SizesOfMappings(int pid) {
  MappedSizes sizes;
  const Thread* const thread = LivingThread(pid);
  if (thread == nullptr || thread->runs_init) return sizes;
  // Use thread-self for this process, because /proc may belong to another pid namespace.
  const bool is_own = thread->pid == Me().pid;
  ReadLines(Path(is_own ? "/proc/thread-self/maps" : FileOfProcess(pid, "maps").view()),
            [&](std::string_view lines) {
              while (!lines.empty()) AddMapping(TakeTo(lines, "\n"), sizes);
            });
  if (is_own && !Own().shares_memory) unmeasured_growth = 0;
  sizes.peaks = thread->peaks;
  sizes.peaks.all = std::max(sizes.peaks.all, sizes.all);
  sizes.peaks.resident = std::max(sizes.peaks.resident, sizes.resident);
  SetPeaks(thread->pid, sizes.peaks);
  return sizes;
}

void NoteGrowth(uint64_t bytes) { unmeasured_growth += bytes; }

void MeasurePeaksIfGrown() { MeasureAfterGrowthOf(uint64_t{256} << 10); }

long LargestResidentKib(int who) {
  if (who != RUSAGE_CHILDREN) MeasureAfterGrowthOf(1);
  const MemoryPeaks& peaks = Me().peaks;
  return static_cast<long>((who == RUSAGE_CHILDREN ? peaks.of_children : peaks.resident) *
                           kKibOfPage);
}

// The real usage would not repeat, so all else is zero.
rusage UsageOfChild(int pid, bool is_reaped) {
  rusage usage = {};
  const ProcessName* const child = pid > 0 ? NameOfPid(pid) : nullptr;
  if (child == nullptr) return usage;
  usage.ru_maxrss = static_cast<long>(child->most_resident * kKibOfPage);
  if (MemoryPeaks peaks = Me().peaks; is_reaped && child->most_resident > peaks.of_children) {
    peaks.of_children = child->most_resident;
    SetPeaks(Me().pid, peaks);
  }
  return usage;
}

}  // namespace kernel
}  // namespace cmapsim
