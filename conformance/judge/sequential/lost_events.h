// Follows events that a dispatch skipped. Only the end of the run shows whether they were late or
// lost, and so which clause was broken.
//
// If a later dispatch delivers the event, the call that skipped it broke its own clause. If the
// event never comes, though others do, it was lost earlier. Then the broken clause is about what
// distinguishes it from the others: its kind of change, the prefix, the second tracker of a key, or
// the second connection.
//
//   lost.NoteSkippedEvents(call, id::cmap_dispatch_all, "callbacks left waiting", call.begun_ns);
//   lost.NoteDelivered(event);  // it was dispatched after all
//   lost.Judge();               // once, after the last line
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/observations.h"
#include "conformance/judge/sequential/call.h"
#include "conformance/judge/sequential/delivery.h"

namespace cmapsim {
inline namespace judge {

// Collects the calls that skipped due events, and reports the broken clauses at the end of the run.
class LostEvents {
 public:
  explicit LostEvents(const Delivery& delivery) : delivery_(delivery) {}

  // The call skipped the events that were due at `due_by_ns`, which may break the clause. The texts
  // must be static.
  void NoteSkippedEvents(const Call& call, std::string_view clause, std::string_view outcome,
                         Nanos due_by_ns);
  void NoteDelivered(Index<Event> event);
  void Judge();

 private:
  // A call that should have dispatched (or announced) events and did not.
  struct Passing {
    StepObserver call;
    const Connection* connection;
    std::string_view clause;
    std::string_view outcome;
    SituationId situation;
    std::string seen;  // in words
    bool convicted = false;
  };
  struct Survey;

  [[nodiscard]] Survey SurveyEvents() const;
  [[nodiscard]] std::string_view ClauseOfLost(const Event& lost, const Survey& survey) const;
  [[nodiscard]] bool IsExplainedByEarlyReturn(const std::vector<Index<Passing>>& passings) const;
  [[nodiscard]] bool IsOnlyLeftPending(const Event& e, const std::vector<Index<Passing>>& passings,
                                       const Survey& survey) const;

  const Delivery& delivery_;
  Table<Passing> passings_;
  // Events that have not come yet, each with the calls that skipped it.
  std::map<Index<Event>, std::vector<Index<Passing>>> passed_by_;
};

}  // namespace judge
}  // namespace cmapsim
