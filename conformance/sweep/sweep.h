// Sweeps a plan: injects every fault at every point, one or two at a time. It proves that each
// fault was injected, and finds what no fault excuses.
//
// For signals, the plan first sets a handler. Its runs are compared with a run of this plan without
// a signal. A signal counts if its handler ran.
//
// With two faults, only an effect that neither has alone is a finding. An effect that one of them
// had alone, at any occurrence, belongs to that one. Pairs have no signals, delays or clock jumps.
//
//   LibrarySweepReport report = *SweepUnit({"a.yaml", plan}, *target, {.pairs = false});
//   report.singles.Complete()     // nothing was left out
//   report.found                  // by signature (judge_plan.h)
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "conformance/generate/scenarios.h"
#include "conformance/search/findings/finding.h"
#include "conformance/search/limits.h"
#include "conformance/sweep/engine.h"
#include "conformance/sweep/points.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace sweep {

struct SweepOptions {
  bool pairs = false;  // after each fault, also inject each one that is possible then
  FaultChoice choice;
  // What corosync's expectations accept after a failed call is a known finding.
  bool is_corosync = true;
  // Hangs and crashes cost time. After this many with one call and error in one scenario, the
  // others are left out, and the report says so.
  int64_t most_hangs = 3;
  bool every_point = false;  // also those of a long plan that repeat others (repeated_points.h)
  Shard shard = {};          // of the scenarios, each with each transport
  // Called before each run, with the number of runs that are newly known to come. If it returns
  // false, the sweep stops. Several threads may call it.
  std::function<bool(int64_t more_runs)> go_on = [](int64_t) { return true; };
  // Returns the stack of a plan that crashes without faults. Empty: no stack is shown.
  std::function<std::vector<std::string>(Target&, const Plan&)> crash_stack = {};
};

// A finding of a library's sweep. Its id is its signature (judge_plan.h).
struct SweptFinding : Finding {
  std::string scenario;
  Plan plan;                                       // the shortest plan that shows the finding
  std::string known_as;                            // the glob of the entry that knows it
  std::string debug = {};                          // the command that opens it in gdb
  size_t unit = 0;                                 // the number of its scenario and transport
  CallingLibrary caller = CallingLibrary::kLibqb;  // CallerOfFaults in `plan`
};

// The numbers of fault points and faults for one function or kind of fault (PointClass).
struct ClassCounts {  // of "poll", "service.reply.error", ...
  int64_t points = 0;
  int64_t faults = 0;
};

// The counts and findings of a sweep of one *unit* (a plan over one transport), or a sum of units.
struct LibrarySweepReport : SweepResult {
  std::map<std::string, ClassCounts> classes;  // of single faults
  std::map<std::string, SweptFinding> found;   // by id

  void Add(LibrarySweepReport other);
};

// Sweeps one plan on one target, over the target's transport. The error says why the plan cannot be
// swept. It must have no faults of its own, and no tasks that switch at random.
[[nodiscard]] ErrorOr<LibrarySweepReport> SweepUnit(const Scenario& scenario, Target& target,
                                                    const SweepOptions& options);

// Runs a plan that a sweep has saved, with and without its faults, and judges it as the sweep did.
// The report has only findings. Nothing: the plan does not finish even without faults.
[[nodiscard]] ErrorOr<std::optional<LibrarySweepReport>> RepeatSweptPlan(const Plan& plan,
                                                                         Target& target,
                                                                         bool is_corosync);

using OpenTarget = std::function<ErrorOr<std::unique_ptr<Target>>(Transport transport)>;

// Sweeps all scenarios over these transports, `jobs` at a time. The report does not depend on
// `jobs`. If the machine fails, for example because a worker is killed, the report has the
// scenarios until then. It is an error if there are none.
[[nodiscard]] ErrorOr<LibrarySweepReport> SweepAll(
    const std::vector<Scenario>& scenarios, const std::vector<Transport>& transports,
    const OpenTarget& open, const SweepOptions& options, int jobs,
    const std::function<void(int64_t done, int64_t total)>& progress);

}  // namespace sweep
}  // namespace cmapsim
