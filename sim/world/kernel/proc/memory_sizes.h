// How much memory a process has, and has had at most: for /proc and for getrusage(2).
//
// Which pages are really resident depends on the machine's load, so all accessible ones count, as
// after mlockall(2). Private writable pages count as anonymous, whatever file they began with.
//
// The sizes come from Linux's list of mappings, which is slow to read. So the peaks are measured
// when somebody asks, and before memory is released if the process has grown by 256 KiB since.
#pragma once

#include <sys/resource.h>

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/shared/thread.h"

namespace cmapsim {
inline namespace kernel {

// Whether this line of /proc/PID/maps is of cmapsim's memory, from kKernelAddress to kFirstMapping.
[[nodiscard]] bool IsMappingOfWorld(std::string_view line);

// The sizes of a process's memory, in pages.
struct MappedSizes {
  uint64_t all = 0;
  uint64_t resident = 0;
  uint64_t shared = 0;
  uint64_t code = 0;
  uint64_t data = 0;  // private and writable
  MemoryPeaks peaks = {};
};

// Measures the process's memory, and raises its peaks. cmapsim's own processes get zeros, because
// their sizes depend on the rest of the plan.
MappedSizes SizesOfMappings(int pid);

// Counts bytes by which this process may have grown since it was last measured.
void NoteGrowth(uint64_t bytes);
// Measures this process's peaks if it has grown enough. Call it before releasing memory or exiting.
void MeasurePeaksIfGrown();

// ru_maxrss for RUSAGE_SELF, RUSAGE_THREAD or RUSAGE_CHILDREN.
[[nodiscard]] long LargestResidentKib(int who);
// What wait4(2) tells about a child. `is_reaped`: it counts for RUSAGE_CHILDREN from now on.
rusage UsageOfChild(int pid, bool is_reaped);

}  // namespace kernel
}  // namespace cmapsim
