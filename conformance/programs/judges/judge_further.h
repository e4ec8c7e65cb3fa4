// Asks a program that went on after trouble for one further reaction. A thread may have ended at
// its first error without anybody noticing, so that the program reports an old value for ever.
//
//   FurtherTrials further(baseline);
//   further.Add(index, trial, run);       // each run without a finding, in any order
//   for (const Trial& trial : further.Take()) ...  // the same trouble, and a change long after
//
// Such a trial is judged by four runs: with and without the change, after the trouble and without
// trouble.
#pragma once

#include <cstddef>
#include <map>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "conformance/programs/baseline.h"
#include "conformance/programs/judge_program.h"
#include "conformance/programs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

class FurtherTrials {
 public:
  explicit FurtherTrials(const Baseline& baseline);

  // Several threads may call it.
  void Add(size_t index, const Trial& trial, const ProgramOutcome& run);
  // Returns one trial for each way in which the program went on.
  [[nodiscard]] std::vector<Trial> Take();

 private:
  const Baseline& baseline_;
  std::vector<std::string> keys_;  // to which the program reacts
  std::mutex mutex_;
  std::map<std::string, std::pair<size_t, Trial>> survived_;  // by how the program went on
};

[[nodiscard]] bool IsFurther(const Baseline& baseline, const Trial& trial);

[[nodiscard]] MaybeFinding JudgeFurther(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run, const TwinRunner& twins);

}  // namespace programs
}  // namespace cmapsim
