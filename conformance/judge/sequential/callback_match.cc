#include "conformance/judge/sequential/callback_match.h"

#include <algorithm>
#include <utility>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

// How well a callback's arguments fit a change, from 0 to 8.
constexpr int kFitsWholly = 8;
constexpr int kFitsNearly = 6;
constexpr int kFitsEnough = 4;

// Tells whether the callback has the right change, but with old and new value swapped.
bool HasOldAndNewSwapped(const Callback& cb, const KeyChange& change) {
  return cb.key == change.key && change.new_text != change.old_text &&
         WithoutData(cb.new_text) == change.old_text && WithoutData(cb.old_text) == change.new_text;
}

int ScoreMatch(const Callback& cb, const KeyChange& change) {
  int fit = 0;
  if (cb.key == change.key) fit += 4;
  if (change.new_text.empty() || WithoutData(cb.new_text) == change.new_text) fit += 2;
  if (change.old_text.empty() || WithoutData(cb.old_text) == change.old_text) fit += 1;
  if (change.event == 0 || cb.event == EventWord(change.event)) fit += 1;
  if (fit == kFitsWholly || !HasOldAndNewSwapped(cb, change)) return fit;
  return std::max(fit, cb.event == EventWord(change.event) ? kFitsWholly - 1 : kFitsNearly);
}

constexpr int kFullEvidence = 2;

int TrackerEvidence(const Callback& cb, const Tracker& t) {
  return (cb.slot == t.slot ? 1 : 0) + (cb.track == t.name ? 1 : 0);
}

// Returns the tracker that the callback names by its track handle. If several have the handle, a
// tracker with this user_data comes first, then one on this connection. If none has it, user_data
// decides.
Index<Tracker> ClaimedTracker(const Table<Tracker>& trackers, const Connection& c,
                              const Callback& cb) {
  Index<Tracker> best;
  int best_rank = 0;
  for (const Tracker& t : trackers) {
    if (t.name != cb.track) continue;
    const int rank = 1 + (t.connection == &c ? 2 : 0) + (t.slot == cb.slot ? 4 : 0);
    if (rank < best_rank) continue;
    best = trackers.Of(t);
    best_rank = rank;
  }
  return best ? best : trackers.Last([&](const Tracker& t) { return t.slot == cb.slot; });
}

struct Candidate {
  Index<Event> event;
  int fit = 0;
  int evidence = 0;
  bool ambiguous = false;  // user_data points to one tracker and the handle to the other
};

// Returns the event that a right library's callback is for: that of the oldest change, for the
// tracker that it names. The events of a queue are in the order of changes, and then of trackers.
Index<Event> NextEventInOrder(const Delivery& delivery, const Connection& c, const Callback& cb) {
  const auto& queue = delivery.QueueOf(c);
  const auto named = c.trackers_by_name.lower_bound(cb.track);
  if (queue.empty() || named == c.trackers_by_name.end()) return {};
  const auto place = [&](Index<Event> index) {
    return std::pair(delivery.events()[index].change, delivery.events()[index].tracker);
  };
  const std::pair wanted(place(queue.front()).first, named->second);
  const auto at = std::ranges::lower_bound(queue, wanted, {}, place);
  if (at == queue.end() || place(*at) != wanted) return {};
  const Event& e = delivery.events()[*at];
  const bool fits = e.state == Event::State::kWaiting &&
                    ScoreMatch(cb, delivery.ChangeOf(e)) == kFitsWholly &&
                    TrackerEvidence(cb, delivery.TrackerOf(e)) == kFullEvidence;
  return fits ? *at : Index<Event>();
}

// Returns the pending event of this connection that fits best, and the oldest of equal ones.
Candidate BestPendingEvent(const Delivery& delivery, const Connection& c, const Callback& cb) {
  if (const auto usual = NextEventInOrder(delivery, c, cb))
    return {usual, kFitsWholly, kFullEvidence};
  Candidate best;
  // Cache `fit` for the change `fitted`, because the events of a change are adjacent in the queue.
  Index<MapChange> fitted;
  int fit = 0;
  for (const Index<Event> index : delivery.QueueOf(c)) {
    const Event& e = delivery.events()[index];
    if (e.state != Event::State::kWaiting) continue;
    if (e.change != fitted) fit = ScoreMatch(cb, delivery.ChangeOf(e));
    fitted = e.change;
    const int evidence = TrackerEvidence(cb, delivery.TrackerOf(e));
    if (fit < best.fit || (fit == best.fit && evidence < best.evidence)) continue;
    if (!best.event || fit != best.fit || evidence != best.evidence) {
      best = {index, fit, evidence};
      if (fit == kFitsWholly && evidence == kFullEvidence) return best;
    } else if (delivery.events()[best.event].change == e.change) {
      // Two trackers fit this change equally well. If the callback's user_data names one and its
      // handle the other, it is unclear which is meant.
      best.ambiguous = evidence == 1;
    }
  }
  return best;
}

// Tells why the tracker's callback may have run for this change, though no pending event explains
// it.
Match::Kind ExplainUnexpectedCallback(const Delivery& delivery, const Tracker& t,
                                      Index<Tracker> tracker, Index<MapChange> change) {
  if (std::ranges::any_of(delivery.events(), [&](const Event& e) {
        return e.tracker == tracker && e.change == change && e.state == Event::State::kDispatched;
      })) {
    return Match::Kind::kTold;
  }
  const MapChange& c = delivery.changes()[change];
  if (t.state == Tracker::State::kDeleted) return Match::Kind::kDeletedTracker;
  if (change < t.since) return Match::Kind::kBeforeTracking;
  if (c.unchanged) return Match::Kind::kUnchanged;
  if (!t.Covers(c.name)) return Match::Kind::kNotCovered;
  if ((t.mask & c.event) == 0) return Match::Kind::kNotInMask;
  return Match::Kind::kNothing;
}

bool ReportsUnchangedValue(const Callback& cb, const KeyChange& change) {
  return change.unchanged && cb.key == change.key && WithoutData(cb.new_text) == change.new_text;
}

// Finds the newest change that fits the arguments exactly, and why the callback ran for it.
Match ExplainedByChange(const RunState& state, const Connection& connection, const Callback& cb,
                        Index<Tracker> claimed, bool nearly_fits) {
  if (!claimed) return {.kind = Match::Kind::kNoTracker};
  const Tracker& t = state.trackers[claimed];
  if (t.connection != &connection) {
    return {.kind = Match::Kind::kOtherConnection, .tracker = claimed};
  }
  Match match{.tracker = claimed};
  match.change = state.delivery.changes().Last([&](const MapChange& c) {
    if (!ReportsChange(cb, c) && (nearly_fits || !ReportsUnchangedValue(cb, c))) return false;
    match.kind =
        ExplainUnexpectedCallback(state.delivery, t, claimed, state.delivery.changes().Of(c));
    return match.kind != Match::Kind::kNothing;
  });
  if (!match.change && t.state == Tracker::State::kDeleted) {
    match.kind = Match::Kind::kDeletedTracker;
  }
  return match;
}

// Tells whether a step of the plan uses the key, or the key exists at the beginning.
bool IsKeyOfPlan(const RunState& state, const std::string& key) {
  const auto& first = state.plan.keys;
  return (first && std::ranges::any_of(*first, [&](const FirstKey& k) { return k.key == key; })) ||
         std::ranges::any_of(state.steps, [&](const Step* step) {
           return step->key == key && step->op != Op::kTrackAdd && step->op != Op::kIterInit;
         });
}

// Tells whether the callback's key is the daemon's own, or two clients changed it at once.
bool IsKeyUnpredictable(const RunState& state, const Callback& cb, Index<Tracker> tracker) {
  if (!tracker) return false;
  const Tracker& t = state.trackers[tracker];
  const auto key = ParseTraceKey(cb.key);
  if (t.state == Tracker::State::kDeleted || !key || !t.Covers(*key)) return false;
  return state.map.IsDoubtful(*key) || (state.map.IsServiceKey(*key) && !IsKeyOfPlan(state, *key));
}

}  // namespace

Callback ReadCallback(const RunState& state, const TraceEvent& event) {
  const Step* step = state.steps.Of(event);
  return {step != nullptr ? step->tracker : kNone,
          event.Field("handle"),
          event.Field("track"),
          event.Field("event"),
          event.Field("key"),
          event.Field("new"),
          event.Field("old")};
}

bool ReportsChange(const Callback& cb, const KeyChange& change) {
  return !change.unchanged && ScoreMatch(cb, change) == kFitsWholly;
}

bool RepeatsLastCallback(const RunState& state, const Connection& c, const Callback& cb) {
  const Index<Event> last = state.delivery.LastOf(c);
  if (!last) return false;
  const Event& e = state.delivery.events()[last];
  const MapChange& change = state.delivery.ChangeOf(e);
  if (TrackerEvidence(cb, state.delivery.TrackerOf(e)) == 0 || !ReportsChange(cb, change))
    return false;
  if (state.map.IsDoubtful(change.name)) return false;
  const Candidate waiting = BestPendingEvent(state.delivery, c, cb);
  return waiting.fit < kFitsWholly || waiting.evidence == 0;
}

Match MatchCallback(RunState& state, const Connection& c, const Callback& cb, Nanos now_ns) {
  const Delivery& delivery = state.delivery;
  Candidate best = BestPendingEvent(delivery, c, cb);
  if (best.fit < kFitsWholly && ApplyPendingChangeShownBy(state, cb, now_ns)) {
    best = BestPendingEvent(delivery, c, cb);
  }
  const auto by_event = [&](bool ambiguous) -> Match {
    const Event& e = delivery.events()[best.event];
    return {Match::Kind::kEvent, best.event, e.tracker, e.change, ambiguous};
  };
  if (best.fit == kFitsWholly && best.evidence > 0) return by_event(best.ambiguous);

  const Index<Tracker> claimed = ClaimedTracker(state.trackers, c, cb);
  if (IsKeyUnpredictable(state, cb, claimed)) {
    return {.kind = Match::Kind::kUnknowable, .tracker = claimed};
  }
  const bool nearly_fits = best.fit >= kFitsNearly && best.evidence > 0;
  if (nearly_fits && !RepeatsLastCallback(state, c, cb) &&
      HasOldAndNewSwapped(cb, delivery.ChangeOf(delivery.events()[best.event]))) {
    return by_event(false);
  }
  // Stop judging after many observations, because the search below goes through all changes, and a
  // callback that triggers itself can run 100,000 times. The first ones show what is wrong.
  constexpr size_t kEnoughSeen = 1000;
  if (state.observations.seen().size() > kEnoughSeen) state.derailed = true;
  const Match explained = ExplainedByChange(state, c, cb, claimed, nearly_fits);
  const bool of_no_event = explained.kind == Match::Kind::kDeletedTracker ||
                           explained.kind == Match::Kind::kOtherConnection;
  if (explained.change || (of_no_event && !nearly_fits)) return explained;
  const bool garbled = best.fit == kFitsWholly || (best.fit >= kFitsEnough && best.evidence > 0);
  return garbled ? by_event(false) : explained;
}

}  // namespace judge
}  // namespace cmapsim
