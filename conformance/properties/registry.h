// Functions that append properties (generators of plans, suite.h) to the list of AllProperties.
// The comment on each says what its properties test.
//
//   void AddPendingSituations(std::vector<Property>& out) {
//     AddForEachMode(out, "nothing-tracked", "sentence", {clauses}, &NothingTracked);
//   }
//
// A situation becomes one property for each of the four dispatch modes:
// "dispatch/one/nothing-tracked" and so on.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/script.h"
#include "conformance/spec/clause_ids.h"

namespace cmapsim {
inline namespace generate {
namespace suite {

using Clauses = std::vector<std::string>;
// Returns the clauses that judge each callback, and `more`.
[[nodiscard]] Clauses CallbackClauses(Clauses more = {});

// The promise of the dispatch mode that a situation tests.
enum class DispatchPromise {
  kDispatch,  // what the mode does
  kNothing,   // what it does if nothing is pending
  kNone,      // none: other clauses judge the situation
};

// The clauses of a situation that depend on the mode.
struct ModeClauses {
  DispatchPromise promise = DispatchPromise::kDispatch;
  Clauses in_one = {};  // also exercised in ONE
  Clauses in_all = {};  // also exercised in ALL
};

// Adds four properties "dispatch/MODE/name". `write` writes their plans, which exercise `in_each`.
void AddForEachMode(std::vector<Property>& out, std::string_view name, std::string_view sentence,
                    const Clauses& in_each, void (*write)(Script&), const ModeClauses& modes = {});

// What the cases of a property need of their target.
enum class TargetNeeds {
  kNothing,
  kVirtualClock,
  kTasks,  // several threads in the client, and so a virtual clock too
};

// Adds properties of one topic.
//
//   const PropertyAdder add(out, "values");
//   add("name", "sentence", {clauses}, &Write);
class PropertyAdder {
 public:
  PropertyAdder(std::vector<Property>& out, std::string_view topic,
                TargetNeeds needs = TargetNeeds::kNothing)
      : out_(out), topic_(topic), needs_(needs) {}
  Property& operator()(std::string_view name, std::string_view sentence, Clauses clauses,
                       void (*write)(Script&), bool live = true) const {
    out_.push_back({.name = topic_ + "/" + std::string(name),
                    .clauses = std::move(clauses),
                    .sentence = std::string(sentence),
                    .live = needs_ == TargetNeeds::kNothing && live,
                    .write = write,
                    .in_world = live,
                    .has_tasks = needs_ == TargetNeeds::kTasks});
    return out_.back();
  }

 private:
  std::vector<Property>& out_;
  std::string topic_;
  TargetNeeds needs_;
};

// Each function with each parameter at its limits.
void AddBoundaryProperties(std::vector<Property>& out);
// Dispatches with no, one or many events pending, and with events that come later.
void AddPendingSituations(std::vector<Property>& out);
// Dispatches with deleted trackers, several trackers, and several connections.
void AddTrackerSituations(std::vector<Property>& out);
// Dispatches whose callbacks call libcmap.
void AddCallbackSituations(std::vector<Property>& out);
// Dispatches while the service is killed, stopped or restarted.
void AddServiceSituations(std::vector<Property>& out);
// Dispatches with delayed replies, events and connections.
void AddDelaySituations(std::vector<Property>& out);
// Dispatches into which errnos, signals and other faults are injected.
void AddErrorSituations(std::vector<Property>& out);
// Dispatches with very many or very large events pending.
void AddBacklogSituations(std::vector<Property>& out);
// Dispatches with an invalid type or handle.
void AddInvalidSituations(std::vector<Property>& out);
// cmap_initialize, cmap_finalize and cmap_fd_get, and each function with invalid handles.
void AddLifecycleProperties(std::vector<Property>& out);
// New handles that take an old handle's place in a table, while something of the old is pending.
void AddReusedSlotProperties(std::vector<Property>& out);
// More pending events than a connection's ring buffer or socket holds.
void AddFullRingProperties(std::vector<Property>& out);
void AddTrackingProperties(std::vector<Property>& out);
void AddValueProperties(std::vector<Property>& out);
// Plans that each test all parts of a clause (judge/parts.h), such as each pair of types.
void AddPartProperties(std::vector<Property>& out);
// The typed functions, such as cmap_set_uint8 and cmap_get_string.
void AddTypedProperties(std::vector<Property>& out);
void AddIterationProperties(std::vector<Property>& out);
// cmap_initialize_map with each map, and with unknown maps.
void AddMapProperties(std::vector<Property>& out);
void AddStatisticsProperties(std::vector<Property>& out);
// corosync's own keys, and its reactions to changes of them.
void AddOwnKeyProperties(std::vector<Property>& out);
// Many connections, which must not affect each other.
void AddConnectionProperties(std::vector<Property>& out);
// Random sequences of any operations on any number of connections.
void AddAnythingProperties(std::vector<Property>& out);
void AddThreadProperties(std::vector<Property>& out);
// Each request with each error reply of the service, and with delays, signals and errnos.
void AddAnswerProperties(std::vector<Property>& out);
// Calls of one or several threads with faults in between, whose effects only later results show.
void AddFaultProperties(std::vector<Property>& out);
// Operations that are repeated until counters wrap and tables fill up.
void AddLongProperties(std::vector<Property>& out);
// Legal but unusual clients, such as those that fork or have high descriptor numbers.
void AddUnusualClientProperties(std::vector<Property>& out);
// Clients that make no call for minutes or days.
void AddQuietProperties(std::vector<Property>& out);

// The properties of EnumeratedProperties.
// Each fault at each place of one dispatch or request.
void AddSmallPlans(std::vector<Property>& out);
// What the service must get right: changes beside iterators, names, values and silent clients.
void AddServicePlans(std::vector<Property>& out);
// One thread is held, and another makes each kind of call.
void AddThreadPairs(std::vector<Property>& out);
// The plans of other properties, with further trackers or in other threads.
void AddOtherActors(std::vector<Property>& out);
// Two connections that increment or decrement one key at the same time.
void AddLostUpdates(std::vector<Property>& out);
// A cancelled dispatch, and an orderly shutdown of the daemon.
void AddTerminations(std::vector<Property>& out);

// Returns a request of each kind, on a connection to the ordinary map. They change no key that
// begins with "test.", and leave nothing behind.
[[nodiscard]] std::vector<Step> RequestsOfEachKind(int32_t connection);

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
