#include "conformance/judge/baseline/delivery_diff.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>

namespace cmapsim {
inline namespace judge {
namespace {

// Returns the result of a step that returned or took effect. Empty for other lines.
std::string_view ResultOf(const TraceEvent& event) {
  if (event.mark == '<') return event.word;
  if (event.mark == '@' && !event.fields.empty()) return event.fields[0].value;
  return {};
}

// One thing that happened to a key of a tracker.
struct Happened {
  int32_t step;
  std::string_view result;
  bool operator==(const Happened&) const = default;
};

// What a callback reported.
struct Told {
  std::string_view event;
  std::string_view new_value;
  std::string_view old_value;
  auto operator<=>(const Told&) const = default;
};

struct KeyHistory {
  std::vector<Happened> happened;
  std::vector<Told> told;
  bool cut = false;  // more happened, but is left out
};

std::string NameOf(const Step& tracker) {
  return "the tracker added in step " + std::to_string(tracker.id);
}

std::string TextOf(const Told& told, std::string_view key) {
  return "the " + std::string(told.event) + " event for " + std::string(key) + " (new value " +
         std::string(told.new_value) + ")";
}

class Comparison {
 public:
  Comparison(const PlanSteps& steps, std::span<const Fault> faults, const RunRecord& baseline,
             const RunRecord& run, std::optional<int32_t> waiting)
      : steps_(steps), faults_(faults), baseline_(baseline), run_(run), waiting_(waiting) {
    for (const TraceEvent& event : baseline.events) {
      if (event.mark == '<') expected_results_.emplace(event.step, event.word);
    }
    for (const Step* step : steps) {
      if (!ChangesKey(step->op) || !step->key || step->op == Op::kDelete) continue;
      if (step->op != Op::kSet) {
        changed_otherwise_.insert(*step->key);
      } else if (step->value) {
        ++sets_[{*step->key, step->value->type, step->value->bytes}];
      }
    }
  }

  std::vector<WrongDelivery> Compare() {
    for (const Step* step : steps_) {
      if (step->op != Op::kTrackAdd || step->by != Actor::kClient) continue;
      const size_t before = wrong_.size();
      in_baseline_ = EventsOf(baseline_, *step);
      in_run_ = EventsOf(run_, *step);
      CompareTracker(*step);
      // CompareTracker skips keys whose history differs between the two runs. So if it has found
      // nothing, compare the changes one by one.
      if (wrong_.size() == before) CompareChanges(*step);
    }
    return std::move(wrong_);
  }

 private:
  // Tells whether the event is an error that reports a lost connection. Such an error is not in the
  // baseline, and nothing works on the connection after it.
  bool ReportsLostConnection(const RunRecord& run, size_t at) const {
    const TraceEvent& event = run.events[at];
    if (event.word != "CS_ERR_LIBRARY" && event.word != "CS_ERR_BAD_HANDLE") return false;
    if (expected_results_.count({event.step, event.word}) != 0) return false;
    const Step* lost = steps_.Of(event);
    for (size_t i = at + 1; i < run.events.size(); ++i) {
      const Step* step = run.events[i].mark == '<' ? steps_.Of(run.events[i]) : nullptr;
      if (step == nullptr || step->connection != lost->connection) continue;
      if (step->op == Op::kInitialize || step->op == Op::kFinalize) return true;
      if (run.events[i].word == "CS_OK") return false;
    }
    return true;
  }

  // Returns the last event at which the connection's queue was surely empty. A dispatch in which a
  // fault was injected does not prove that. Neither does one before a delayed event has arrived.
  size_t LastEmptyQueueAt(const RunRecord& run, int32_t connection) const {
    size_t emptied = 0;
    bool injected_within = false;
    Nanos arrived_ns = 0;
    for (size_t i = 0; i < run.events.size(); ++i) {
      const TraceEvent& event = run.events[i];
      if (event.mark == '>') injected_within = false;
      if (event.mark == '*') {
        emptied = 0;
        injected_within = true;
        const Fault* fault = FaultOf(faults_, event);
        const bool delays = fault != nullptr && event.word == "service.event.delay";
        if (delays) arrived_ns = event.at_ns + fault->delay_ns;
      }
      const Step* step = event.mark == '<' ? steps_.Of(event) : nullptr;
      if (step == nullptr || step->connection != connection) continue;
      if (ReportsLostConnection(run, i)) return emptied;
      if (step->op != Op::kDispatch || event.word != "CS_ERR_TRY_AGAIN") continue;
      if (!injected_within && event.at_ns >= arrived_ns) emptied = i;
    }
    return waiting_ == connection ? run.events.size() : emptied;
  }

  // The events of a run that concern one tracker, as indexes. With them a comparison takes time in
  // proportion to the run.
  struct TrackerEvents {
    std::vector<size_t> of_all_keys;  // the tracker or its connection comes or goes
    std::map<std::string, std::vector<size_t>, std::less<>> of_key;         // changes and callbacks
    std::map<std::pair<std::string_view, std::string_view>, int64_t> told;  // by key and value

    [[nodiscard]] int64_t CountCallbacks(std::string_view key, std::string_view value) const {
      const auto at = told.find({key, value});
      return at == told.end() ? 0 : at->second;
    }
  };

  TrackerEvents EventsOf(const RunRecord& run, const Step& tracker) const {
    TrackerEvents events;
    for (size_t i = 0; i < run.events.size(); ++i) {
      const TraceEvent& event = run.events[i];
      if (event.mark == '!' && event.step == tracker.id) {
        events.of_key[std::string(event.Field("key"))].push_back(i);
        ++events.told[{event.Field("key"), event.Field("new")}];
      }
      const Step* step = ResultOf(event).empty() ? nullptr : steps_.Of(event);
      if (step == nullptr) continue;
      if (step->op == Op::kTrackAdd || step->op == Op::kTrackDelete) {
        if (step->tracker == tracker.tracker) events.of_all_keys.push_back(i);
      } else if (step->op == Op::kInitialize || step->op == Op::kFinalize) {
        if (step->connection == tracker.connection) events.of_all_keys.push_back(i);
      } else if (ChangesKey(step->op) && step->key) {
        events.of_key[KeyText(*step->key)].push_back(i);
      }
    }
    return events;
  }

  std::set<std::string_view> NotifiedKeys() const {
    std::set<std::string_view> keys;
    for (const TrackerEvents* events : {&in_baseline_, &in_run_}) {
      for (const auto& [change, times] : events->told) keys.insert(change.first);
    }
    return keys;
  }

  // Returns the key's history up to event `end`, or until `most` things have happened.
  static KeyHistory HistoryOf(const RunRecord& run, const TrackerEvents& events, size_t end,
                              size_t most, std::string_view key) {
    std::vector<size_t> indexes = events.of_all_keys;
    if (const auto at = events.of_key.find(key); at != events.of_key.end()) {
      const auto middle = indexes.insert(indexes.end(), at->second.begin(), at->second.end());
      std::inplace_merge(indexes.begin(), middle, indexes.end());
    }
    KeyHistory history;
    for (const size_t i : indexes) {
      if (i >= end) break;
      const TraceEvent& event = run.events[i];
      if (event.mark == '!') {
        history.told.push_back({event.Field("event"), event.Field("new"), event.Field("old")});
        continue;
      }
      history.cut = history.happened.size() == most;
      if (history.cut) break;
      history.happened.push_back({event.step, ResultOf(event)});
    }
    return history;
  }

  // Tells whether the tracker existed at this event of the run, and also when the event's call
  // began.
  bool TrackerExistedAt(const Step& tracker, size_t at) const {
    bool there = false;
    for (size_t i = 0; i < at; ++i) {
      const TraceEvent& event = run_.events[i];
      if (event.mark == '<' && event.step == tracker.id) there = event.word == "CS_OK";
      const Step* step = event.mark == '>' ? steps_.Of(event) : nullptr;
      if (step == nullptr) continue;
      const bool ends = (step->op == Op::kTrackDelete && step->tracker == tracker.tracker) ||
                        (step->op == Op::kFinalize && step->connection == tracker.connection);
      if (ends) return false;
      // A tracker that was added during the call may have missed its change.
      if (event.step == run_.events[at].step && !there) return false;
    }
    return there;
  }

  // Tells whether no other step can give the key this value.
  bool IsOnlySourceOfValue(const Step& set) const {
    return sets_.at({*set.key, set.value->type, set.value->bytes}) == 1 &&
           !changed_otherwise_.contains(*set.key);
  }

  // The events between which a change was in flight.
  struct Span {
    size_t begin = 0;
    size_t end = 0;
  };

  // Returns the changes by a single successful set, each under the key and the value that a
  // callback shows.
  std::map<std::pair<std::string, std::string>, Span> ChangesBySuccessfulSets() const {
    std::map<std::pair<std::string, std::string>, Span> made;
    std::map<int32_t, size_t> begun;
    for (size_t i = 0; i < run_.events.size(); ++i) {
      const TraceEvent& event = run_.events[i];
      if (event.mark == '>') begun[event.step] = i;
      const Step* step = ResultOf(event) == "CS_OK" ? steps_.Of(event) : nullptr;
      if (step == nullptr || step->op != Op::kSet || !step->value || !step->key) continue;
      if (!IsOnlySourceOfValue(*step)) continue;
      made[{KeyText(*step->key), ValueText(step->value->type, step->value->bytes)}] = {
          event.mark == '<' ? begun[event.step] : i, i};
    }
    return made;
  }

  // Checks the order over all keys of the tracker: a change must not be told after one that began
  // when it was complete.
  void CompareOrder(const Step& tracker) {
    const auto made = ChangesBySuccessfulSets();
    size_t last_begin = 0;
    for (const TraceEvent& event : run_.events) {
      if (event.mark != '!' || event.step != tracker.id) continue;
      const auto change =
          made.find({std::string(event.Field("key")), std::string(event.Field("new"))});
      if (change == made.end()) continue;
      if (change->second.end < last_begin) {
        wrong_.push_back({"events disordered", NameOf(tracker) + " received the event that set " +
                                                   change->first.first + " to " +
                                                   change->first.second +
                                                   " after the event of a later change"});
      }
      last_begin = std::max(last_begin, change->second.begin);
    }
  }

  void CompareChanges(const Step& tracker) {
    CompareOrder(tracker);
    const size_t end = LastEmptyQueueAt(run_, tracker.connection);
    for (size_t i = 0; i < run_.events.size(); ++i) {
      const Step* step = ResultOf(run_.events[i]) == "CS_OK" ? steps_.Of(run_.events[i]) : nullptr;
      if (step == nullptr || step->op != Op::kSet || !step->value || !step->key) continue;
      const std::string key = KeyText(*step->key);
      const std::string value = ValueText(step->value->type, step->value->bytes);
      const int64_t expected = in_baseline_.CountCallbacks(key, value);
      if (expected != 1 || !IsOnlySourceOfValue(*step)) continue;
      const int64_t told = in_run_.CountCallbacks(key, value);
      if (told == 1) continue;
      const std::string what = " that " + key + " was set to " + value;
      if (told > 1) {
        wrong_.push_back(
            {"event doubled", NameOf(tracker) + " was notified more than once" + what});
      } else if (i < end && TrackerExistedAt(tracker, i)) {
        wrong_.push_back({"event lost", NameOf(tracker) + " was never notified" + what});
      }
    }
  }

  void CompareTracker(const Step& tracker) {
    const size_t end = LastEmptyQueueAt(run_, tracker.connection);
    if (end == 0) return;
    const size_t baseline_end = LastEmptyQueueAt(baseline_, tracker.connection);
    for (const std::string_view key : NotifiedKeys()) {
      const KeyHistory run = HistoryOf(run_, in_run_, end, SIZE_MAX, key);
      const KeyHistory expected =
          HistoryOf(baseline_, in_baseline_, baseline_end, run.happened.size(), key);
      if (expected.happened == run.happened) CompareKey(expected, run.told, tracker, key);
    }
  }

  void CompareKey(const KeyHistory& baseline, std::vector<Told> told, const Step& tracker,
                  std::string_view key) {
    std::vector<Told> expected = baseline.told;
    if (expected == told) return;
    std::sort(expected.begin(), expected.end());
    std::sort(told.begin(), told.end());
    std::vector<Told> lost, more;
    std::set_difference(expected.begin(), expected.end(), told.begin(), told.end(),
                        std::back_inserter(lost));
    std::set_difference(told.begin(), told.end(), expected.begin(), expected.end(),
                        std::back_inserter(more));
    for (const Told& one : lost) {
      wrong_.push_back({"event lost", NameOf(tracker) + " never received " + TextOf(one, key)});
    }
    // Do not report additional callbacks if the baseline's history was cut short, because the
    // baseline may lack callbacks that this run got sooner.
    if (baseline.cut) return;
    for (const Told& one : more) {
      wrong_.push_back({"event doubled", NameOf(tracker) + " received " + TextOf(one, key) +
                                             " more often than in the baseline run"});
    }
    if (lost.empty() && more.empty()) {
      wrong_.push_back({"events disordered", NameOf(tracker) + " was notified of the changes to " +
                                                 std::string(key) +
                                                 " in a different order than in the baseline run"});
    }
  }

  const PlanSteps& steps_;
  std::span<const Fault> faults_;
  const RunRecord& baseline_;
  const RunRecord& run_;
  std::optional<int32_t> waiting_;
  std::set<std::pair<int32_t, std::string_view>> expected_results_;
  std::map<std::tuple<std::string_view, ValueType, std::string_view>, int64_t> sets_;  // steps
  std::set<std::string_view> changed_otherwise_;                                       // keys
  TrackerEvents in_baseline_;  // of the tracker that is compared
  TrackerEvents in_run_;
  std::vector<WrongDelivery> wrong_;
};

}  // namespace

std::vector<WrongDelivery> CompareDeliveries(const PlanSteps& steps, std::span<const Fault> faults,
                                             const RunRecord& baseline, const RunRecord& run,
                                             std::optional<int32_t> waiting) {
  return Comparison(steps, faults, baseline, run, waiting).Compare();
}

}  // namespace judge
}  // namespace cmapsim
