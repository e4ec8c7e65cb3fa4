// Generates the disturbance for a run of a fuzzed program: faults, steps and switches.
//
//   TrialGenerator generator(TrialsOf(baseline, counts, false), {.end_ns = ..., .calls = ...},
//                            ChangeGenerator(baseline));
//   Trial fresh = generator.Fresh(random);
//   Trial next = generator.Mutated(fresh, random);
//
// Trials consist of the pieces that a sweep tries one at a time, at other points and times,
// and of generated changes of keys.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/random.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace programs {

// Generates and mutates what other clients do to the keys that a fuzzed program watches.
//
//   const ChangeGenerator changes(baseline);
//   changes.Append(trial.steps, random);     // a delete, or a set of any type
//   changes.Mutate(trial.steps, random);
//
// The values are those at the boundaries of each type, and those of the plan. A value that the
// program compares with a constant needs cmapsim/fuzz.h.
class ChangeGenerator {
 public:
  explicit ChangeGenerator(const Baseline& baseline);

  [[nodiscard]] bool has_keys() const { return !usual_.empty(); }
  // Adds a change that comes after the baseline's and after those in `steps`. Needs keys.
  void Append(std::vector<Step>& steps, Random& random) const;
  // Swaps two changes, or gives one another value or type, or makes it a delete.
  void Mutate(std::vector<Step>& steps, Random& random) const;

 private:
  void MutateChange(Step& change, Random& random) const;
  [[nodiscard]] Value AnyValue(ValueType type, Random& random) const;

  PossibleChanges possible_;
  std::vector<Step> usual_;    // a set for each key
  std::vector<Value> values_;  // of the plan
  Nanos begin_ns_ = 0;
};

// The size of the program's run without a disturbance, within which generated faults are placed.
struct QuietRun {
  Nanos end_ns = 0;
  int64_t calls = 0;    // interposed calls
  int64_t threads = 1;  // if there are several, their turns are generated too
};

// Generates random trials by combining the trials of a sweep (`pieces`), and mutates trials.
class TrialGenerator {
 public:
  // `pieces`: at least one.
  TrialGenerator(std::vector<Trial> pieces, const QuietRun& quiet, ChangeGenerator changes)
      : pieces_(std::move(pieces)), quiet_(quiet), changes_(std::move(changes)) {}

  [[nodiscard]] Trial Fresh(Random& random) const;
  [[nodiscard]] Trial Mutated(Trial trial, Random& random) const;

 private:
  void AddPiece(Trial& trial, Random& random) const;
  void MutateFault(Fault& fault, Random& random) const;

  std::vector<Trial> pieces_;
  QuietRun quiet_;
  ChangeGenerator changes_;
};

}  // namespace programs
}  // namespace cmapsim
