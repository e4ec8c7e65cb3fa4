// Collects the judge's observations of a run, in the order in which they were made.
//
//   Observations observations;
//   const StepObserver call(observations, step.id);
//   call.Conforms(id::cmap_dispatch_one, "CS_OK, 1 callback");
//   call.Expects(id::cmap_keys_stats_read_only, "CS_ERR_ACCESS", result);   // conforms, or departs
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"

namespace cmapsim {
inline namespace judge {

class Observations {
 public:
  void Reserve(size_t size) {
    seen_.reserve(size);
    shown_.reserve(16);
  }
  void Add(Observation&& seen);
  // Calls `judge`, and gives the aspect to the observations that it makes.
  template <typename JudgeFunction>
  void Of(ObservationTopic aspect, const JudgeFunction& judge) {
    const size_t first = seen_.size();
    judge();
    for (size_t i = first; i < seen_.size(); ++i) seen_[i].aspect = aspect;
  }

  [[nodiscard]] const std::vector<Observation>& seen() const { return seen_; }
  [[nodiscard]] std::vector<Observation> Take() { return std::move(seen_); }

 private:
  friend class StepObserver;
  friend class ScopedPart;

  std::vector<Observation> seen_;
  std::string_view about_;  // goes into each observation's part; see ScopedPart
  // Clauses that are reported only once. They are few, so a linear search is enough.
  std::vector<std::string_view> shown_;
};

// The outcome for an event that no dispatch of the run has delivered.
inline constexpr std::string_view kNotCalled = "not called";
// The outcome of a CS_DISPATCH_ONE that skips the events of deleted trackers, and then waits.
inline constexpr std::string_view kBlockedAfterReadyPoll = "blocked although poll said ready";
// The outcome where a page leaves no choice.
inline constexpr std::string_view kAsDocumented = "as documented";

// Makes observations about one step.
class StepObserver {
 public:
  StepObserver(Observations& all, int32_t step) : all_(&all), step_id_(step) {}
  StepObserver(Observations& all, const Operation& call)
      : all_(&all),
        step_id_(call.step->id),
        operation_(static_cast<int32_t>(call.index.number())) {}

  void Conforms(std::string_view clause, std::string_view outcome,
                const Situation& situation = {}) const;
  // Like Conforms, but reports the clause only once in a run. For clauses that nearly every call
  // shows.
  void ConformsOnce(std::string_view clause, std::string_view outcome) const;
  // `detail` tells the whole departure: "expected CS_OK, got CS_ERR_LIBRARY".
  void Departs(std::string_view clause, std::string_view outcome, std::string detail,
               const Situation& situation = {}) const;
  // The outcome tells the departure, and `more` only adds to it: "1 bytes".
  void DepartsWith(std::string_view clause, std::string_view outcome, std::string more,
                   const Situation& situation = {}) const;
  // Departs with an event that never came to the tracker which that step added.
  void MissesEvent(std::string_view clause, int32_t tracker_step, std::string more) const;
  // Records an outcome about which the pages say nothing.
  void Records(std::string_view clause, std::string_view outcome,
               const Situation& situation = {}) const;
  // Notes an outcome that is neither right nor wrong. It is no evidence.
  void LeavesOpen(std::string_view clause, std::string_view outcome, std::string why,
                  SituationId situation = SituationId::kFaultInCall) const;
  // Conforms if both are equal, and departs if not.
  void Expects(std::string_view clause, std::string_view expected, std::string_view got,
               const Situation& situation = {}) const;

 private:
  friend class ScopedPart;
  void Add(std::string_view clause, std::string_view outcome, Conformity conformity,
           std::string detail, const Situation& situation) const;

  Observations* all_;
  int32_t step_id_;
  int32_t operation_ = -1;
};

// While a ScopedPart exists, it sets the part (parts.h) of each new observation.
class ScopedPart {
 public:
  ScopedPart(const StepObserver& step, std::string_view part)
      : observations_(*step.all_), before_(std::exchange(observations_.about_, part)) {}
  ~ScopedPart() { observations_.about_ = before_; }
  ScopedPart(const ScopedPart&) = delete;
  ScopedPart& operator=(const ScopedPart&) = delete;

 private:
  Observations& observations_;
  std::string_view before_;
};

}  // namespace judge
}  // namespace cmapsim
