// Runs one case, and judges all that it did to the target.
//
//   auto judged = RunCase(target, plan, TraceLevel::kApi, options, observation_judge);
//   for (const Observation& seen : judged->observations) ...
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/search.h"

namespace cmapsim {
inline namespace search {

// The trace of one case, and the judge's observations of it.
struct JudgedCase {
  std::string_view trace;  // valid until the target's next run; empty: the case did not run
  std::vector<Observation> observations;
  LostDaemons lost_daemons;
  std::string unprepared;  // why the case did not run; empty: it did
};

// Returns the options with which the judge must judge the runs of this target. Both arguments must
// outlive them.
[[nodiscard]] JudgeOptions JudgeOptionsOf(const TargetInfo& target, const Expectations& known);

// Runs the plan on a simulated target without its faults, and returns how many heap blocks it
// leaves. Nothing: no allocation fails in the plan, or it does not finish.
[[nodiscard]] std::optional<int64_t> BlocksWithoutFaults(Target& target, const Plan& plan);

// Adds a failure if the service has broken down after the plan. It adds none if `observations` have
// a failure already, because that one is nearer to the cause.
void AddLostService(const Plan& plan, const LostDaemons& lost, bool in_world,
                    const ObservationJudge& observation_judge,
                    std::vector<Observation>& observations);

// Why a failure proves nothing if TargetInfo::starts_threads holds.
inline constexpr char kCannotJudgeThreads[] =
    "a case failed, but the result is unreliable: the library starts a thread at load time, and "
    "cmapsim cannot run that thread; start the thread in cmap_initialize, or check the library "
    "with --driver";

// Runs the plan and judges its trace. An error means that the target cannot run cases any more.
[[nodiscard]] ErrorOr<JudgedCase> RunCase(Target& target, const Plan& plan, TraceLevel level,
                                          const CaseOptions& options,
                                          const ObservationJudge& observation_judge);

}  // namespace search
}  // namespace cmapsim
