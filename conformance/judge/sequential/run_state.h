// The judge's state while it walks through a trace. Each member owns one part of the state. The
// functions here change several parts together.
//
//   RunState state(plan, steps, options, assumed);
//   state.Change(step, /*now_ns=*/0);   // a successful set: adds events for its trackers
//
// A judging function takes the RunState if it needs several parts. Otherwise it takes only the call
// or one part.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "conformance/judge/judge.h"
#include "conformance/judge/model/connection_counters.h"
#include "conformance/judge/model/connection_counts.h"
#include "conformance/judge/model/iterators.h"
#include "conformance/judge/model/map_model.h"
#include "conformance/judge/model/own_keys.h"
#include "conformance/judge/model/service_model.h"
#include "conformance/judge/model/statistic_watches.h"
#include "conformance/judge/observations.h"
#include "conformance/judge/sequential/assumptions.h"
#include "conformance/judge/sequential/call.h"
#include "conformance/judge/sequential/delivery.h"
#include "conformance/judge/sequential/lost_events.h"
#include "conformance/judge/trace_lines.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {

// An asynchronous step of the peer or the service that is in flight (live only).
struct PendingStep {
  const Step* step = nullptr;
  Index<MapChange> since = {};   // the first change after the client reached the step
  Index<MapChange> change = {};  // the change that it made, once something showed it
  bool committed = false;
};

// The library's memory at a sleep of the plan.
struct MemoryReading {
  const Operation* sleep;
  std::string_view unit;  // of `amount`
  int64_t amount;
  // The connections, trackers, iterators and events for which the library may need memory.
  int64_t held;
};

// The judge's model of a run at the current line, and its observations so far.
struct RunState {
  RunState(const Plan& plan, const PlanSteps& steps, const JudgeOptions& options,
           Assumptions& assumed);

  // Returns the live connection that the step's handle names, or null. `finalized` tells whether
  // the handle belonged to a connection that was finalized.
  [[nodiscard]] Connection* FindConnection(const Step& step, bool& finalized);
  // Counts how often a connection was made or finalized. If two counts are equal, nothing happened
  // in between.
  [[nodiscard]] int32_t ConnectionsSoFar() const;
  void Finalize(Connection& connection);

  // Applies a successful step to the map. Returns the change, if the step made one.
  Index<MapChange> Change(const Step& step, Nanos now_ns);
  // The service dies. Pending events may be lost, and the map has its first keys again.
  void KillService();
  // The connection fails for good, while the service lives. Its pending events may be lost.
  void Break(Connection& connection);

  // Returns the innermost open call. Null: client code is running, perhaps in a callback.
  [[nodiscard]] Call* Running() {
    return calls.empty() || calls.back().in_callback ? nullptr : &calls.back();
  }

  const Plan& plan;
  const JudgeOptions options;
  const PlanSteps& steps;
  Assumptions& assumed;
  Observations observations;
  ServiceModel service;
  MapModel map;
  OwnKeys own_keys;
  Iterators iterators;
  StatisticWatches statistic_watches;
  ClearedStatistics cleared_statistics;
  ConnectionCounts connection_counts;
  ConnectionCounters connection_counters;
  std::deque<Connection> connections;  // a deque, because others point to its elements
  std::map<int32_t, Connection*> last_of_slot;
  std::multiset<std::string_view> open_by_name;  // of those that are not finalized
  Table<Tracker> trackers;
  Delivery delivery;
  LostEvents lost;
  std::vector<Call> calls;  // open calls, the innermost last
  std::vector<PendingStep> under_way;
  std::vector<MemoryReading> memory;
  std::set<int32_t> failed_trackers;  // slots whose last track_add failed
  std::set<int32_t> unknown_handles;  // slots of connections whose last initialize failed
  bool long_name_given = false;       // a call got a too long name, and may leak its connection
  bool map_failed = false;            // a cmap_initialize_map returned an error, or is not offered
  bool injected = false;  // a fault other than a signal was injected, which moves the statistics
  // After such a departure nothing more can be judged.
  bool derailed = false;
};

}  // namespace judge
}  // namespace cmapsim
