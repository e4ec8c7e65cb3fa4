// Tells which clauses the user asked for, and which others a check must judge for them.
//
//   const ClauseFilter asked("cmap.h.*");
//   asked.Fits("cmap.h.cmap_get.value")     // the user asked for its result
//   asked.Needs("cmap_get.value")           // a clause that fits is judged as this one
//   asked.Selects(property.clauses)         // a property that exercises one of them
//   asked.CanFailIn(plan)                   // a run of the plan may break one of them
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/spec/clause_pattern.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace spec {

// Selects clauses by a pattern of their ids.
class ClauseFilter {
 public:
  explicit ClauseFilter(std::string_view pattern);

  [[nodiscard]] bool Fits(std::string_view clause) const;
  // The clause fits, or a clause that fits is judged as this one.
  [[nodiscard]] bool Needs(std::string_view clause) const;
  // Tells whether a property that names these clauses can judge a clause that the user asked for.
  [[nodiscard]] bool Selects(const std::vector<std::string>& clauses) const;
  // Tells whether the judge can find that a run of the plan, or of any plan, breaks a clause that
  // is needed. It also holds for the plan with added faults.
  [[nodiscard]] bool CanFailIn(const Plan& plan) const;
  [[nodiscard]] bool CanFailInPlans() const { return in_any_plan_ || !pages_.empty(); }

 private:
  ClausePattern pattern_;
  std::set<std::string, std::less<>> bases_;
  std::set<std::string, std::less<>> functions_;  // functions that a case must call
  std::set<Page> pages_;  // of calls without which a plan breaks no needed clause
  bool in_any_plan_ = false;
};

}  // namespace spec
}  // namespace cmapsim
