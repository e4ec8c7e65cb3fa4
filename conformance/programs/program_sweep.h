// Finds the faults that break a program: injects every fault at every point of its run, one or
// two at a time. A pair is a finding only if neither of the two shows the same alone.
//
//   const auto report = SweepProgram(plan, runners, options, [](const auto&) { return true; });
//   report->singles.Complete();         // all faults were injected at all points
//   report->causes.front().finding      // the worst; defects of the client libraries are separate
//
// Runners work at the same time. The report does not depend on how many there are.
//
// Findings are grouped by cause: the called function, the caller, the kind of disturbance, and its
// effect. Each cause was repeated in another run, with the smallest plan that shows it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/findings/program_report.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/trials/moved_trials.h"
#include "conformance/programs/trials/trials.h"
#include "conformance/search/limits.h"
#include "conformance/sweep/engine.h"
#include "sim/core/error_or.h"
#include "sim/core/match/glob.h"

namespace cmapsim {
inline namespace programs {

struct ProgramSweepOptions {
  BaselineOptions baseline;
  bool pairs = false;   // after each fault, also inject each one that is possible then
  bool unfair = false;  // also faults that no correct kernel or service causes
  // Hangs, and runs that reach a bound, cost CPU time. After this many with one fault, its other
  // points are left out, and the report says so.
  int64_t most_hangs = 3;
  // A daemon beside the real corosync gets only as many runs as take a few minutes.
  bool bounded = true;
  // Also tries the points that are like others (trials/skipped_points.h).
  bool every_point = false;
  // If not empty, the sweep runs only the trials of these findings. It moves each trial that no
  // longer shows its finding to the other calls of the same function.
  std::vector<EarlierFinding> again = {};
  // Injects only the faults whose text matches, such as "host.malloc.errno ENOMEM".
  std::optional<Glob> faults;
  // Each shard takes its share of the faults. With pairs, each one needs all single faults, and
  // shares only the pairs; the first one reports the single ones.
  Shard shard = {};
};

// The progress of a program's sweep so far.
struct SweepState {
  int64_t done = 0;
  int64_t total = 0;
  int64_t injected = 0;                     // runs in which the fault was injected
  std::map<FindingKind, int64_t> findings;  // causes that count
  int64_t last_new = 0;                     // the last run that showed a new cause
};

// The result of SweepProgram: its counts, the causes that it found, and the baseline.
struct ProgramSweepReport : SweepResult, SortedCauses {
  Baseline baseline;
  ProgramShare share = {};  // used only if the sweep is sharded
  // These count the single faults of all shards.
  int64_t not_in_sample = 0;
  int64_t points_of_whole = 0;
  DegradedRuns degraded = {};
};

// Called before each run. False: end the sweep.
using SweepProgress = std::function<bool(const SweepState& state)>;

// Sweeps the program that `runners` run with `plan`. The error says why there is no baseline.
[[nodiscard]] ErrorOr<ProgramSweepReport> SweepProgram(const Plan& plan,
                                                       const std::vector<ProgramRunner*>& runners,
                                                       const ProgramSweepOptions& options,
                                                       const SweepProgress& progress);

}  // namespace programs
}  // namespace cmapsim
