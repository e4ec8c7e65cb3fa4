// Finds the event that a callback reports. If there is none, finds out why the callback may have
// run.
//
//   Callback cb = ReadCallback(state, trace_event);
//   Match m = MatchCallback(state, connection, cb, now_ns);
//   m.kind == Match::Kind::kEvent   // m.event is the one; some of its arguments may be wrong
//
// Each single argument may be wrong. So the tracker is recognised by user_data and track handle
// together, and the change by key, values and kind.
#pragma once

#include <cstdint>
#include <string_view>

#include "conformance/judge/sequential/run_state.h"

namespace cmapsim {
inline namespace judge {

// The arguments of one call of a tracker's callback, as the trace shows them.
struct Callback {
  int32_t slot = kNone;  // of the tracker that user_data names; kNone: none
  std::string_view handle, track, event, key, new_text, old_text;
};
// Reads the arguments from a callback's line of the trace.
[[nodiscard]] Callback ReadCallback(const RunState& state, const TraceEvent& event);

// Tells whether the callback's arguments fit this change exactly.
[[nodiscard]] bool ReportsChange(const Callback& cb, const KeyChange& change);

// The explanation of a callback: the pending event that it reports, or another likely cause.
struct Match {
  enum class Kind {
    kEvent,            // a pending event
    kTold,             // an event that was dispatched before
    kDeletedTracker,   // an event of a tracker that was deleted
    kBeforeTracking,   // a change older than the tracker
    kUnchanged,        // a set that changed nothing
    kNotInMask,        // a kind of change that the tracker did not ask for
    kNotCovered,       // a key that the tracker does not track
    kOtherConnection,  // the tracker is another connection's
    kNoTracker,        // no tracker has this handle or user_data
    kUnknowable,       // a key whose changes the plan does not fully show
    kNothing,          // no change explains it
  };
  Kind kind = Kind::kNothing;
  Index<Event> event = {};
  Index<Tracker> tracker = {};
  Index<MapChange> change = {};
  bool other_user_data = false;  // user_data and the track handle name two different trackers
};

// Tells whether the callback repeats the connection's last one, and fits no pending event.
[[nodiscard]] bool RepeatsLastCallback(const RunState& state, const Connection& c,
                                       const Callback& cb);

// Finds the best explanation of a callback that ran on this connection.
[[nodiscard]] Match MatchCallback(RunState& state, const Connection& c, const Callback& cb,
                                  Nanos now_ns);

}  // namespace judge
}  // namespace cmapsim
