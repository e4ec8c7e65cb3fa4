// Tests whether a program that survived a disturbance still reacts to changes. A thread may have
// ended unnoticed at its first error, so that the program reports an old value for ever. A *further
// trial* repeats the disturbance, and changes a key long after it.
//
//   LateChangeTrials further(baseline);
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

// A summary of the run of one further trial, with what the merge of shards must know of it.
struct LateChangeRun {
  std::string way;            // how the program went on, and the key that changes
  int64_t order = 0;          // in the whole sweep
  std::string fault;          // DisturbanceText
  bool is_own_point = false;  // no fault, so no earlier run has this point
  std::string cause = {};     // the key of its finding; empty: it has none
};

// Removes and returns the runs that an unsharded sweep would not make, such as duplicates of `way`.
[[nodiscard]] std::vector<LateChangeRun> TakeSurplusRuns(std::vector<LateChangeRun>& of_all_shards);

// Collects the trials that the program survived, and makes further trials from them.
class LateChangeTrials {
 public:
  explicit LateChangeTrials(const Baseline& baseline);

  // Thread-safe.
  void Add(size_t index, const Trial& trial, const ProgramOutcome& run);
  // Returns one trial for each way in which the program went on.
  [[nodiscard]] std::vector<std::pair<LateChangeRun, Trial>> Take();

 private:
  const Baseline& baseline_;
  std::vector<std::string> keys_;  // keys to which the program reacts
  std::mutex mutex_;
  std::map<std::string, std::pair<size_t, Trial>> survived_;  // by how the program went on
};

// Tells whether this is a further trial: one that changes a key long after the baseline's end.
[[nodiscard]] bool IsFurtherTrial(const Baseline& baseline, const Trial& trial);

// Finds a program that no longer reacts to the late change of a further trial.
[[nodiscard]] MaybeFinding JudgeFurtherReaction(const Baseline& baseline, const Trial& trial,
                                                const ProgramOutcome& run,
                                                const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
