// Sweeps a plan: strikes every fault at every point, one or two at a time. It proves that each
// fault struck, and finds what no fault excuses.
//
// For signals, the plan first sets a handler. Its runs are compared with a run of this plan without
// a signal. A signal struck if its handler ran.
//
// With two faults, only an effect that neither has alone is a finding. An effect that one of them
// had alone, at any occurrence, belongs to that one. Pairs have no signals, delays or clock jumps.
//
//   UnitReport report = *SweepUnit({"a.yaml", plan}, *target, {.pairs = false});
//   report.points == report.points_taken     // nothing was left out
//   report.found                             // by signature
//
// A signature names the finding, the function, the fault and the transport. It is the same on every
// machine:
//
//   event lost: cmap_dispatch ONE: host.recv.errno EINTR: shm
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "conformance/generate/scenarios.h"
#include "conformance/sweep/points.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim::inline sweep {

struct SweepOptions {
  bool pairs = false;  // after each fault, also strike each one that is possible then
  FaultChoice choice;
  // Hangs and crashes cost time. After this many with one call and error in one scenario, the
  // others are left out, and the report says so.
  int64_t most_hangs = 3;
  bool every_point = false;  // also those of a long plan that repeat others (repeated_points.h)
  // Called with the number of runs that are newly known to come, and with 0 after each run. If it
  // returns false, the sweep stops. Several threads may call it.
  std::function<bool(int64_t more_runs)> go_on = [](int64_t) { return true; };
};

// What was found under one signature.
struct Found {
  int64_t count = 0;
  std::string detail;  // from the run of `plan`
  std::string scenario;
  Plan plan;  // the shortest plan that shows the finding
};

struct ClassCounts {  // of "poll", "service.reply.error", ...
  int64_t points = 0;
  int64_t faults = 0;
};

struct SweepCounts {
  int64_t points = 0;
  int64_t points_taken = 0;
  int64_t faults = 0;  // single faults, or second faults after each first one
  int64_t runs = 0;
  int64_t taken = 0;        // runs in which all their faults struck
  int64_t left_out = 0;     // faults that were left out because of hangs
  int64_t repeated = 0;     // points of long plans that were left out, because they repeat others
  int64_t ended_early = 0;  // first faults of pairs after which the run did not finish
  int64_t of_one = 0;       // findings of pairs that one of the two shows alone
  bool stopped = false;     // by go_on
  std::map<std::string, ClassCounts> classes;

  void Add(const SweepCounts& other);
  [[nodiscard]] bool Complete() const {
    return runs == taken && left_out == 0 && points == points_taken && !stopped;
  }
};

struct UnitReport {
  SweepCounts singles;
  SweepCounts pairs;
  std::vector<std::string> not_taken;  // faults that did not strike
  std::map<std::string, Found> found;  // by signature
  // Why some scenarios are missing. Empty: none is missing.
  std::string trouble;

  void Add(UnitReport other);
};

// Sweeps one plan on one target, over the target's transport. The error says why the plan cannot be
// swept. It must have no faults of its own, and no tasks that switch at random.
[[nodiscard]] ErrorOr<UnitReport> SweepUnit(const Scenario& scenario, Target& target,
                                            const SweepOptions& options);

using OpenTarget = std::function<ErrorOr<std::unique_ptr<Target>>(Transport transport)>;

// Sweeps all scenarios over these transports, `jobs` at a time. The report does not depend on
// `jobs`. If the machine fails, for example because a worker is killed, the report has the
// scenarios until then. It is an error if there are none.
[[nodiscard]] ErrorOr<UnitReport> SweepAll(
    const std::vector<Scenario>& scenarios, const std::vector<Transport>& transports,
    const OpenTarget& open, const SweepOptions& options, int jobs,
    const std::function<void(int64_t done, int64_t total)>& progress);

}  // namespace cmapsim::sweep
