// Makes the trials (conformance/sweep/engine.h) of a program's sweep.
//
//   const std::vector<Trial> trials = TrialsOf(baseline, counts, /*unfair=*/false);
//   const Plan plan = PlanOf(baseline.plan, trials[0]);
//
// The order is fixed: by the tables of faults, then outages by time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/skipped_points.h"
#include "conformance/programs/trials/uninjectable.h"
#include "conformance/sweep/engine.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// Returns the trials of a sweep. `counts`: the fault points of the baseline's run, with those of
// the service. Long-running programs also get outages of the service, and changes that they may not
// expect: a key is deleted, or gets a value of another type. `unfair`: also faults that no correct
// kernel or service causes (sim/plan/fairness/fair_faults.h).
[[nodiscard]] std::vector<Trial> TrialsOf(const Baseline& baseline, const Occurrences& counts,
                                          bool unfair);

// Returns a trial for each fault at the points behind `after`, up to `until`. `alike` tells which
// points of the same run are left out as repetitions, and `others` has its requests.
[[nodiscard]] std::vector<Trial> FaultTrialsOf(const Baseline& baseline, const Occurrences& after,
                                               const Occurrences& until, const AlikePoints& alike,
                                               const OtherRequests& others, bool unfair);

// Counts the fault points of the baseline's run.
[[nodiscard]] ErrorOr<Occurrences> CountOccurrences(const Baseline& baseline,
                                                    ProgramRunner& runner);

// Returns the plan with the trial's faults, steps and switches added.
[[nodiscard]] Plan PlanOf(const Plan& plan, const Trial& trial);
// Returns the baseline's plan with the trial added. A daemon's end is postponed, so that it has
// time to recover from the trial's outages.
[[nodiscard]] Plan PlanOf(const Baseline& baseline, const Trial& trial);

// Makes a plan that has only the trial, so that the trial can be saved in a file.
[[nodiscard]] Plan TrialPlan(const Trial& trial, Transport transport);
// Returns the faults, steps and switches of a plan as a trial: the inverse of TrialPlan.
[[nodiscard]] Trial TrialIn(const Plan& plan);

// No program uses this key. A trial changes it only to keep the run going until that time.
inline constexpr std::string_view kNobodysKey = "cmapsim.nobody";

// Returns the signal that the trial sends just before the program waits. 0: it is no such trial.
[[nodiscard]] int LostSignal(const Trial& trial);

// Tells whether the trial delays a callback before a read, and changes the key meanwhile. No other
// trial has this delay.
inline constexpr Nanos kSlowCallback = 22 * kMillisecond;
[[nodiscard]] bool IsSlowCallback(const Trial& trial);

// Tells whether the trial only starts the program with other keys, or in a degraded cluster.
[[nodiscard]] bool IsOtherStart(const Trial& trial);
// Returns the state of the cluster in a trial of AddDegradedClusters, such as "without
// quorum". Empty: it is no such trial.
[[nodiscard]] std::string_view DegradationOf(const Trial& trial);
// The number of nodes, and the DegradationOf, of the trial of AddLargeNodelist.
inline constexpr uint32_t kLargeNodelist = 20;
inline constexpr std::string_view kWithLargeNodelist = "with a large nodelist";
// Tells whether the trial only starts the program with a key that is usually absent. Among the
// changes of keys, only these have no `after`.
[[nodiscard]] bool IsOptionalKeyStart(const Trial& trial);

// Removes the trials that only make a call of the C library fail or late inside a tool of corosync
// that runs as a child: they test that tool, and not the program. Returns how many there were.
size_t RemoveHostFaultsInTools(const Baseline& baseline, std::vector<Trial>& trials);

// Describes a trial without its occurrence: "host.malloc.errno ENOMEM", "service kill, start",
// "peer delete".
[[nodiscard]] std::string DisturbanceText(const Trial& trial);

// Makes trials that repeat one event many times in one run, to show memory that a program keeps
// each time.
//
//   AddRepetitions(baseline, trials);     // 64 outages; each key changed 256 times
//   Repetitions(trial) == 256
//
// Adds trials only for long-running programs, which go on after the last change.
void AddRepetitions(const Baseline& baseline, std::vector<Trial>& trials);
// Returns how often the trial repeats its event. 0: it is no such trial, nor a stream of changes.
[[nodiscard]] int64_t Repetitions(const Trial& trial);
// Tells whether the trial deletes a key and sets it again so many times, and then changes it back
// and forth as often.
inline constexpr int64_t kRemakes = 64;
[[nodiscard]] bool IsRemake(const Trial& trial);

}  // namespace programs
}  // namespace cmapsim
