// Runs plans whose complete traces are recorded, and compares each line with what corosync 3.1.7
// does.
//
//   auto cases = RunRecordedPlans(target);   // one for each plan of fixtures/plans/recorded
//
// The judge's rules look at one call or one event. These plans test behaviour that no rule covers:
// each number of the statistics, keys that the daemon changes by itself, and iterators whose keys
// are deleted.
//
// The recordings are in fixtures/plans/recorded/traces, without times. Their names are NAME, or
// NAME.TRANSPORT if the transports differ. recorded_runs_test.cc writes them.
// sim_matches_live_test.cc compares some of the plans with a real daemon.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/fixed_cases/written_plans.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace fixed_cases {

// Runs each recorded plan that the target can run, and compares its trace with the recording. The
// plans run in the order of their names, so a later one also shows what an earlier one left behind.
[[nodiscard]] ErrorOr<std::vector<WrittenCase>> RunRecordedPlans(
    Target& target, const WrittenCaseOptions& options = {});

// Returns the recording of a trace: its lines without times, or their digest if there are too many.
[[nodiscard]] std::string RecordingOf(std::string_view trace);

// Compares a trace of the plan with its recording.
[[nodiscard]] WrittenCase CompareWithRecording(const WrittenPlan& plan, std::string_view recording,
                                               std::string_view trace);

}  // namespace fixed_cases
}  // namespace cmapsim
