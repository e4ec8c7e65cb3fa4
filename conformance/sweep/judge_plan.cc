#include "conformance/sweep/judge_plan.h"

#include <utility>

#include "conformance/sweep/points.h"

namespace cmapsim {
inline namespace sweep {

ErrorOr<void> PlanBaseline::Take(Plan given, Target& target) {
  plan = std::move(given);
  plan.transport = target.info().transport;
  plan.faults = {NoFault()};
  const auto without = target.Run(plan, TraceLevel::kHost);
  if (!without) return Error(without.error());
  trace = *without;  // the next run takes its place
  run = ReadRun(trace);
  if (run && run->has_summary) judge.emplace(plan, *run);
  return {};
}

ErrorOr<RunRecord> PlanBaseline::RunWith(std::span<const Fault> faults, Target& target) {
  plan.faults.assign(faults.begin(), faults.end());
  const auto with = target.Run(plan, TraceLevel::kHost);
  if (!with) return Error(with.error());
  auto read = ReadRun(*with);
  if (!read) return Error("the trace cannot be read with " + FaultsText(faults));
  return std::move(*read);
}

std::string PlanBaseline::SignatureOf(const RunFinding& finding, const std::string& faults) const {
  return finding.kind + ": " + finding.function + ": " + faults + ": " +
         std::string(TransportName(plan.transport));
}

ErrorOr<std::vector<std::string>> SignaturesOf(const Plan& plan, Target& target) {
  PlanBaseline baseline;
  if (auto taken = baseline.Take(plan, target); !taken) return Error(taken.error());
  if (!baseline.judge) return Error("without its faults the plan does not come to an end");
  const auto run = baseline.RunWith(plan.faults, target);
  if (!run) return Error(run.error());
  std::vector<std::string> signatures;
  for (const RunFinding& finding : baseline.judge->Judge(plan.faults, *run)) {
    signatures.push_back(baseline.SignatureOf(finding, FaultsText(plan.faults)));
  }
  return signatures;
}

}  // namespace sweep
}  // namespace cmapsim
