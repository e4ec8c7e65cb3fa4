// Finds the faults that break a program: strikes every fault at every point of its run, one or
// two at a time. A pair is a finding only if neither of the two shows the same alone.
//
//   const auto report = SweepProgram(plan, runners, options, [](const auto&) { return true; });
//   report->singles.Complete();         // all faults struck at all points
//   report->causes.front().finding      // the worst; defects of the client libraries are separate
//
// Runners work at the same time. The report does not depend on how many there are.
//
// Findings are grouped by cause: the called function, the caller, the kind of trouble, and its
// effect. Each cause was repeated in another run, with the smallest plan that shows it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/baseline.h"
#include "conformance/programs/findings/causes.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/sweep/engine.h"
#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace programs {

struct ProgramSweepOptions {
  BaselineOptions baseline;
  bool pairs = false;   // after each fault, also strike each one that is possible then
  bool unfair = false;  // also faults that no correct kernel or service causes
  // Hangs, and runs that reach a bound, cost CPU time. After this many with one fault, its other
  // points are left out, and the report says so.
  int64_t most_hangs = 3;
  // Of a daemon beside the real corosync it makes only as many runs as take a few minutes.
  bool bounded = true;
  // Also strikes the points that are like others (trials/points_worth.h).
  bool every_point = false;
  // If not empty, the sweep runs these trials and no others.
  std::vector<Trial> trials = {};
  // Strikes only the faults whose text matches, such as "host.malloc.errno ENOMEM".
  std::optional<Glob> faults;
  // If several processes share a sweep, each one takes every `shards`th fault.
  int32_t shard = 0;
  int32_t shards = 1;
};

struct SweepState {
  int64_t done = 0;
  int64_t total = 0;
  int64_t struck = 0;                       // runs in which the fault struck
  std::map<FindingKind, int64_t> findings;  // causes that count
  int64_t last_new = 0;                     // the last run that showed a new cause
};

struct ProgramSweepReport : Swept {
  Baseline baseline;
  std::vector<ProgramCause> causes;        // the worst first
  std::vector<ProgramCause> of_libraries;  // defects of libcmap and libqb, which affect any program
  int64_t sample_of = 0;  // the number of all faults if only a sample of them was taken; else 0
};

// Called before each run. False: end the sweep.
using SweepProgress = std::function<bool(const SweepState& state)>;

// The error says why there is no baseline.
[[nodiscard]] ErrorOr<ProgramSweepReport> SweepProgram(const Plan& plan,
                                                       const std::vector<ProgramRunner*>& runners,
                                                       const ProgramSweepOptions& options,
                                                       const SweepProgress& progress);

}  // namespace programs
}  // namespace cmapsim
