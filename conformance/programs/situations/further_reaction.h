// Asks a program that went on after a disturbance for one further reaction. A thread may have ended
// at its first error without anybody noticing, so that the program reports an old value for ever.
//
//   FurtherTrials further(baseline);
//   further.Add(index, trial, run);       // each run without a finding, in any order
//   for (const auto& [run, trial] : further.Take()) ...  // with a change long after
//
// Such a trial is judged by four runs: with and without the change, after the disturbance and
// without disturbance.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// What the merging of shards must know of such a trial.
struct FurtherRun {
  std::string way;            // how the program went on, and the key that changes
  int64_t order = 0;          // in the whole sweep
  std::string fault;          // DisturbanceText
  bool is_own_point = false;  // no fault, so no earlier run has this point
  std::string cause = {};     // the key of its finding; empty: it has none
};

// Takes out the runs that an unsharded sweep would not make: a shard knows only its own ways.
[[nodiscard]] std::vector<FurtherRun> TakeSurplus(std::vector<FurtherRun>& of_all_shards);

class FurtherTrials {
 public:
  explicit FurtherTrials(const Baseline& baseline);

  // Thread-safe.
  void Add(size_t index, const Trial& trial, const ProgramOutcome& run);
  // Returns one trial for each way in which the program went on.
  [[nodiscard]] std::vector<std::pair<FurtherRun, Trial>> Take();

 private:
  const Baseline& baseline_;
  std::vector<std::string> keys_;  // keys to which the program reacts
  std::mutex mutex_;
  std::map<std::string, std::pair<size_t, Trial>> survived_;  // by how the program went on
};

[[nodiscard]] bool IsFurther(const Baseline& baseline, const Trial& trial);

[[nodiscard]] MaybeFinding JudgeFurther(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run,
                                        const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
