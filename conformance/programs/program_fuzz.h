// Fuzzes a program: finds combinations of faults, steps of others and thread switches that break
// it. They are generated from a seed, and mutated if their run shows a new *feature*: a sequence of
// two calls, a place of injection, an edge of the code, or an ending.
//
//   const auto report = FuzzProgram(plan, runners, options, watch);
//   report->causes;          // like those of a sweep
//
// A quarter of the runs are the fixed trials of TrialsOfSituations, until each has run once.
//
// Trials are generated in rounds, and what a round found guides the next one. So the same seed and
// the same corpus give the same runs, whatever the number of runners.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/trials.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace programs {

// One input of the fuzzer: a trial, and the transport of libqb over which it runs.
struct FuzzCase {
  Trial trial;
  Transport transport = Transport::kShm;
  bool is_written = false;  // it is a trial of a sweep, and not generated
};

struct ProgramFuzzOptions {
  BaselineOptions baseline;
  bool unfair = false;
  uint64_t seed = 1;
  int64_t runs = 0;              // 0: no limit, only the watch ends the search
  std::vector<FuzzCase> corpus;  // cases that run first
};

// The progress of a fuzzing so far.
struct FuzzState {
  int64_t runs = 0;
  int64_t not_judged = 0;  // runs without a verdict
  size_t corpus = 0;       // cases that did something new
  size_t features = 0;     // the features of these cases
  std::map<FindingKind, int64_t> findings;
  int64_t last_new = 0;  // the last run that did something new
};

// The caller implements this to follow the search and to end it.
class FuzzWatch {
 public:
  virtual ~FuzzWatch() = default;
  // Called for a case that did something new.
  virtual void Keep(const FuzzCase& fresh) = 0;
  // Called after each round. True: end the search.
  virtual bool Enough(const FuzzState& state) = 0;
};

// The result of FuzzProgram: the causes that it found, the baseline, and the final counts.
struct ProgramFuzzReport : SortedCauses {
  Baseline baseline;
  FuzzState state;
  ProgramShare share;
  std::string problem;  // why the search ended early
};

// Fuzzes until `options.runs` or `watch` ends it. The error says why there is no baseline.
[[nodiscard]] ErrorOr<ProgramFuzzReport> FuzzProgram(const Plan& plan,
                                                     const std::vector<ProgramRunner*>& runners,
                                                     const ProgramFuzzOptions& options,
                                                     FuzzWatch& watch);

}  // namespace programs
}  // namespace cmapsim
