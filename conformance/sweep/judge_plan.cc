#include "conformance/sweep/judge_plan.h"

#include <algorithm>
#include <utility>

#include "conformance/judge/contract.h"
#include "conformance/sweep/points.h"

namespace cmapsim {
inline namespace sweep {

ErrorOr<void> PlanBaseline::RunWithoutFaults(Plan given, Target& target) {
  plan = std::move(given);
  plan.transport = target.info().transport;
  plan.faults = {NoFault()};
  const auto without = target.Run(plan, TraceLevel::kHost);
  if (!without) return Error(without.error());
  trace = *without;  // copy it, because the next run overwrites the target's trace
  run = ReadRun(trace);
  if (run && run->has_summary) judge.emplace(plan, *run);
  departures = cmapsim::Judge(plan, trace, {});
  std::erase_if(departures,
                [](const Observation& seen) { return seen.conformity != Conformity::kDeparts; });
  return {};
}

ErrorOr<RunRecord> PlanBaseline::RunWith(std::span<const Fault> faults, Target& target) {
  plan.faults.assign(faults.begin(), faults.end());
  const auto with = target.Run(plan, TraceLevel::kHost);
  if (!with) return Error(with.error());
  last_trace = *with;
  auto read = ReadRun(*with);
  if (!read) return Error("cannot parse the trace of the run with " + FaultsText(faults));
  return std::move(*read);
}

std::vector<RunFinding> PlanBaseline::Judge(const RunRecord& last) const {
  std::vector<RunFinding> findings = judge->Judge(plan.faults, last);
  if (!findings.empty() || last.ending == EndingKind::kLimit ||
      !std::ranges::all_of(plan.faults, &IsInContract))
    return findings;
  for (const Observation& seen : cmapsim::Judge(plan, last_trace, {})) {
    const auto is_same = [&](const Observation& old) {
      return old.clause == seen.clause && old.outcome == seen.outcome;
    };
    if (seen.conformity != Conformity::kDeparts || std::ranges::any_of(departures, is_same))
      continue;
    const Expectation* known =
        CorosyncExpectations().Find(seen.clause, seen.situation, seen.outcome);
    if (known != nullptr && !known->Accepts(seen.outcome)) known = nullptr;
    // Skip known departures that name no failed call: the fault has only led the run to them.
    if (known != nullptr && known->calls.empty()) continue;
    findings = {
        {"departs", std::string(seen.clause) + " (" + seen.outcome + ")", seen.detail, known}};
    if (known == nullptr) break;
  }
  return findings;
}

std::string PlanBaseline::SignatureOf(const RunFinding& finding, const std::string& faults) const {
  return finding.kind + ": " + finding.function + ": " + faults + ": " +
         std::string(TransportName(plan.transport));
}

ErrorOr<std::vector<std::string>> SignaturesOf(const Plan& plan, Target& target) {
  PlanBaseline baseline;
  if (auto taken = baseline.RunWithoutFaults(plan, target); !taken) return Error(taken.error());
  if (!baseline.judge) return Error("the plan does not finish even without its faults");
  const auto run = baseline.RunWith(plan.faults, target);
  if (!run) return Error(run.error());
  std::vector<std::string> signatures;
  for (const RunFinding& finding : baseline.Judge(*run)) {
    signatures.push_back(baseline.SignatureOf(finding, FaultsText(plan.faults)));
  }
  return signatures;
}

}  // namespace sweep
}  // namespace cmapsim
