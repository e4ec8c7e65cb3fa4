#include "conformance/report/record/recorded_check.h"

#include <algorithm>
#include <utility>

#include "conformance/report/record/check_fields.h"

namespace cmapsim {
inline namespace report {

const std::vector<std::string>* RecordedCheck::TraceOf(const ExamplePlan& plan) const {
  if (!plan.trace.empty()) return &plan.trace;
  const auto at = std::ranges::find(traces, plan.plan, &PlanTrace::plan);
  return at == traces.end() ? nullptr : &at->lines;
}

RecordedCheck Concluded(RecordedCheck record) {
  record.identity.shard.unfinished = record.unfinished();
  record.outcome = OutcomeOf({static_cast<const TargetReport*>(&record), 1}, record.scope);
  return record;
}

std::vector<RecordedCheck> RecordChecks(const CheckResults& check, const ReadTextFn& read) {
  std::vector<RecordedCheck> targets;
  for (const TargetReport& report : check.reports) {
    RecordedCheck target = {report};
    target.identity = check.identity;
    target.scope = check.scope;
    target.plans = ExamplePlans(report, read);
    targets.push_back(Concluded(std::move(target)));
  }
  return targets;
}

std::string JsonOfChecks(const std::vector<RecordedCheck>& records) {
  return TextOfFile(JsonWriter::Of(records));
}

}  // namespace report
}  // namespace cmapsim
