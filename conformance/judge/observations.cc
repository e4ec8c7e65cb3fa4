#include "conformance/judge/observations.h"

#include <fmt/format.h>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace judge {

void Observations::Add(Observation&& seen) {
  seen.part = about_;
  seen_.push_back(std::move(seen));
}

void StepObserver::Add(std::string_view clause, std::string_view outcome, Conformity conformity,
                       std::string detail, const Situation& situation) const {
  all_->Add({clause, situation, std::string(outcome), conformity, step_id_, std::move(detail)});
  all_->seen_.back().operation = operation_;
}

void StepObserver::LeavesOpen(std::string_view clause, std::string_view outcome, std::string why,
                              SituationId situation) const {
  Add(clause, outcome, Conformity::kUnknown, std::move(why), situation);
}

void StepObserver::Conforms(std::string_view clause, std::string_view outcome,
                            const Situation& situation) const {
  // Past this limit, record each clause only once. A long run would otherwise need hundreds of
  // megabytes for equal observations.
  constexpr size_t kEnoughEvidence = 5'000;
  if (all_->seen_.size() >= kEnoughEvidence && !AddIfNew(clause, all_->shown_)) return;
  Add(clause, outcome, Conformity::kConforms, {}, situation);
}

void StepObserver::ConformsOnce(std::string_view clause, std::string_view outcome) const {
  if (AddIfNew(clause, all_->shown_)) Add(clause, outcome, Conformity::kConforms, {}, {});
}

void StepObserver::Departs(std::string_view clause, std::string_view outcome, std::string detail,
                           const Situation& situation) const {
  Add(clause, outcome, Conformity::kDeparts, std::move(detail), situation);
}

void StepObserver::DepartsWith(std::string_view clause, std::string_view outcome, std::string more,
                               const Situation& situation) const {
  Departs(clause, outcome, std::move(more), situation);
  all_->seen_.back().adds_to_outcome = true;
}

void StepObserver::MissesEvent(std::string_view clause, int32_t tracker_step,
                               std::string more) const {
  DepartsWith(clause, kNotCalled, std::move(more));
  all_->seen_.back().tracker = tracker_step;
}

void StepObserver::Records(std::string_view clause, std::string_view outcome,
                           const Situation& situation) const {
  Add(clause, outcome, Conformity::kUndocumented, {}, situation);
}

void StepObserver::Expects(std::string_view clause, std::string_view expected, std::string_view got,
                           const Situation& situation) const {
  if (got == expected) return Conforms(clause, got, situation);
  Departs(clause, got, fmt::format("expected {}, got {}", expected, got), situation);
}

}  // namespace judge
}  // namespace cmapsim
