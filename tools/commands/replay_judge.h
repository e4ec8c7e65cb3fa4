// Judges the replay of a plan that tests a library. A plan that a search has saved is judged as
// that search judged it, so that its replay fails for as long as the search would.
//
//   const auto judge = ReplayJudge::For(text, plan, options, expectations_path);
//   const std::string trace(*target.Run(plan, level));
//   const auto verdict = judge->VerdictOn(target, trace);
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/tally/tally.h"
#include "conformance/spec/expectations.h"
#include "conformance/sweep/known.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "tools/commands/plan_options.h"

namespace cmapsim {
inline namespace tools {

struct ReplayVerdict {
  bool is_finding = false;
  std::string description = {};  // of the finding, or else of a known departure; may be empty
};

class ReplayJudge {
 public:
  // `text` is that of the plan's file. `expectations` is the value of --expectations.
  [[nodiscard]] static ErrorOr<ReplayJudge> For(const std::string& text, const Plan& plan,
                                                const PlanOptions& options,
                                                const std::string& expectations);

  [[nodiscard]] const Expectations& expectations() const { return expectations_; }
  // `trace` is that of the target's last run, which was one of the plan. This may run it again.
  [[nodiscard]] ErrorOr<ReplayVerdict> VerdictOn(Target& target, const std::string& trace) const;

 private:
  // Nothing: a sweep cannot judge this plan on this target.
  ErrorOr<std::optional<ReplayVerdict>> JudgeAsSweep(Target& target) const;
  ErrorOr<ReplayVerdict> JudgeAsCheck(Target& target, const std::string& trace) const;
  std::vector<Observation> Observe(Target& target, std::string_view trace,
                                   const ObservationJudge& judge) const;
  // Returns the failure for which the plan was saved, or else the first one. Null: there is none.
  const Observation* FailureIn(const std::vector<Observation>& all,
                               const ObservationJudge& judge) const;

  Plan plan_;
  std::string clause_;    // for which a check has saved the plan; empty: none has
  std::string property_;  // of the written case that has this plan, if any
  bool is_of_sweep_ = false;
  Expectations expectations_;
  SweepExpectations of_sweep_;
};

}  // namespace tools
}  // namespace cmapsim
