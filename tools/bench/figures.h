// The benchmarks of //tools:bench, by subject. The functions Register... and Compare... only
// register benchmarks, which run later. A comparison measures two alternatives (comparison.h).
#pragma once

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Registered, and measured with the others. ------------------------------------------------------

// Benchmarks of how long whole commands take: checks, sweeps, and clusters of several sizes.
void RegisterCommandBenchmarks();
// Compares calls of libcmap, simulated and with corosync: whole scenarios, sets, pending events.
void CompareScenarios();
// Compares an errno, a failing allocation and an hour's wait with strace, libfiu and faketime.
void CompareFaults();
// Compares single runs and a sweep of a program with the same under corosync and strace.
void ComparePrograms();
// Compares how many executions per second fuzz targets reach.
void CompareFuzzing();
// Compares requests to cmapsim's own service, and as steps of a live plan, with a bare loop of
// requests to corosync.
void CompareRequests();
// Benchmarks of operations judged per second, and of plans that wait for a virtual day.
void RegisterRates();
// Benchmarks of how run time grows with steps, events, trackers, keys, connections and tasks.
void RegisterScaling();

// Printed after the benchmarks. ------------------------------------------------------------------

// Prints the system calls and page faults of a whole scenario.
[[nodiscard]] ErrorOr<void> PrintCaseCosts();
// Prints the memory use of a worker, and of one more simulated connection.
[[nodiscard]] ErrorOr<void> PrintMemory();
// Prints the time of some calls on the virtual host, beside that of the C library's own.
[[nodiscard]] ErrorOr<void> PrintCallCosts();

}  // namespace tools
}  // namespace cmapsim
