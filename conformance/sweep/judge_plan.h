// Judges runs of a plan with faults by the run of the same plan without faults, and by the clauses.
//
//   const auto seen = SignaturesOf(plan, *target);
//   // {"event lost: cmap_dispatch ONE: host.recv.errno EINTR: shm"}
//
// A signature names the finding, the function, the faults and the transport. It is the same on
// every machine.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "conformance/judge/baseline/judge_run.h"
#include "conformance/judge/baseline/run_record.h"
#include "conformance/judge/judge.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace sweep {

// A plan's run without faults on one target, against which it judges runs with faults. Do not move
// it, because its parts point into each other.
struct PlanBaseline {
  // Runs the plan without its faults, over the target's transport. An error means that the target
  // could not be run.
  [[nodiscard]] ErrorOr<void> RunWithoutFaults(Plan given, Target& target);
  // Runs it with these faults. The result is valid until the target's next run.
  [[nodiscard]] ErrorOr<RunRecord> RunWith(std::span<const Fault> faults, Target& target);
  // Judges the last run by the baseline run. If that finds nothing, judges it by the clauses, as
  // `check` does, for departures that the baseline run does not have.
  [[nodiscard]] std::vector<RunFinding> Judge(const RunRecord& last) const;
  // `faults`: their text.
  [[nodiscard]] std::string SignatureOf(const RunFinding& finding, const std::string& faults) const;

  Plan plan;  // with the faults of the last run
  std::string trace;
  std::string_view last_trace;
  std::vector<Observation> departures;  // without faults
  std::optional<RunRecord> run;         // nothing: the trace cannot be read
  std::optional<BaselineJudge>
      judge;  // nothing: the run does not finish, so nothing can be compared
};

// Runs the plan without and with its faults, and returns the signature of each finding. The error
// says why the plan cannot be judged.
[[nodiscard]] ErrorOr<std::vector<std::string>> SignaturesOf(const Plan& plan, Target& target);

}  // namespace sweep
}  // namespace cmapsim
