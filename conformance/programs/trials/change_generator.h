// Generates and mutates what other clients do to the keys that a fuzzed program watches.
//
//   const ChangeGenerator changes(baseline);
//   changes.Append(trial.steps, random);     // a delete, or a set of any type
//   changes.Mutate(trial.steps, random);
//
// The values are those at the boundaries of each type, and those of the plan. A value that the
// program compares with a constant needs cmapsim/fuzz.h.
#pragma once

#include <vector>

#include "conformance/programs/runs/baseline.h"
#include "sim/core/random.h"

namespace cmapsim {
inline namespace programs {

class ChangeGenerator {
 public:
  explicit ChangeGenerator(const Baseline& baseline);

  [[nodiscard]] bool has_keys() const { return !usual_.empty(); }
  // Adds a change that comes after the baseline's and after those in `steps`. Needs keys.
  void Append(std::vector<Step>& steps, Random& random) const;
  // Swaps two changes, or gives one another value or type, or makes it a delete.
  void Mutate(std::vector<Step>& steps, Random& random) const;

 private:
  void Vary(Step& change, Random& random) const;
  [[nodiscard]] Value AnyValue(ValueType type, Random& random) const;

  std::vector<Step> usual_;    // a set for each key
  std::vector<Value> values_;  // of the plan
  Nanos begin_ns_ = 0;
};

}  // namespace programs
}  // namespace cmapsim
