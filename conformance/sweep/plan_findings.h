// Finds everything that is wrong when one target runs one plan: a bad ending, departures from
// clauses, and effects that the plan's faults do not excuse.
//
//   PlanJudge judge(*target, CorosyncExpectations());
//   auto findings = judge.Judge(plan);          // the gravest first
//   findings->front().id                        // "cmap_dispatch.one: CS_OK, 0 callbacks"
//
// The same defect has the same id in each plan that shows it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/findings/finding.h"
#include "conformance/search/tally/tally.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace sweep {

// A defect that one plan shows, with the clause that it breaks, if any.
struct PlanFinding : Finding {
  std::string clause = {};  // empty: none
};

// Runs plans on one target, and returns the findings of each.
class PlanJudge {
 public:
  // Both must live longer than this object.
  PlanJudge(Target& target, const Expectations& expectations);

  // An error means that the target could not be run.
  [[nodiscard]] ErrorOr<std::vector<PlanFinding>> Judge(const Plan& plan);
  // The last plan's trace, with the host level.
  [[nodiscard]] const std::string& trace() const { return trace_; }

 private:
  void JudgeClauses(const Plan& plan, std::vector<PlanFinding>& unknown,
                    std::vector<PlanFinding>& known) const;
  [[nodiscard]] ErrorOr<void> JudgeFaults(const Plan& plan, std::vector<PlanFinding>& unknown,
                                          std::vector<PlanFinding>& known);

  Target& target_;
  ObservationJudge observation_judge_;
  bool live_;
  std::string trace_;
};

}  // namespace sweep
}  // namespace cmapsim
