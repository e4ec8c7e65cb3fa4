// The figures of //tools:bench, by what they are about.
#pragma once

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace tools {

// Registered, and measured with the others. ------------------------------------------------------

// Whole commands: checks, sweeps, clusters, and clusters by their nodes.
void RegisterWaits();
// Calls of libcmap: whole scenarios, sets, pending events.
void CompareScenarios();
// An errno, a failing allocation, an hour's wait.
void CompareFaults();
// Runs of a program: one by one, and in a sweep.
void ComparePrograms();
// Executions of fuzz targets.
void CompareFuzzing();
// Requests to cmapsim's own service, and requests as steps of a live plan.
void CompareRequests();
// Operations judged, and waits of a day.
void RegisterRates();
// Cost by the number of steps, events, trackers, keys, connections and tasks.
void RegisterScaling();

// Counted, the same on every machine. ------------------------------------------------------------

// System calls and page faults of a whole scenario.
[[nodiscard]] ErrorOr<void> PrintCaseCosts();
// The memory of a worker, and of one more simulated connection.
[[nodiscard]] ErrorOr<void> PrintMemory();

}  // namespace tools
}  // namespace cmapsim
