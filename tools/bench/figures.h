// The benchmarks of //tools:bench, by subject. The functions Register... and Compare... only
// register benchmarks, which run later. A comparison measures two alternatives (comparison.h).
#pragma once

namespace cmapsim {
inline namespace tools {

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
// Compares a unit test and a case of a property with the same tests of a mocked libcmap.
void CompareUnitTests();
// Compares tests and a sweep of clients of quorum and CPG with the same beside real daemons.
void CompareServices();
// Compares requests to cmapsim's own service, and as steps of a live plan, with a bare loop of
// requests to corosync.
void CompareRequests();
// Benchmarks of how run time grows with steps, events, trackers, keys, connections and tasks.
void RegisterScaling();

}  // namespace tools
}  // namespace cmapsim
