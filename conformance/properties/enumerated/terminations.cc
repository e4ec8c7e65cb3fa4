// Enumerates the states in which a dispatching thread is cancelled, and in which the daemon is shut
// down.
#include "conformance/generate/faults/enumeration.h"
#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace terminations {
namespace {

using Steps = std::vector<Step>;
using Plans = std::vector<SmallPlan>;

constexpr char kKey[] = "test.a";

// Only ONE and BLOCKING wait. The longer wait outlasts libqb's first poll, and BLOCKING also waits
// again after a callback.
Plans CancelledDispatches(const GenerateOptions& options) {
  Plans plans;
  for (const int32_t mode : {kDispatchOne, kDispatchBlocking}) {
    for (const Nanos wait_ns : {100 * kMillisecond, 5 * kSecond}) {
      for (const bool has_event : {false, true}) {
        if (has_event && mode == kDispatchOne) continue;
        Steps steps = {Initialize(), TrackAdd(0, kKey, kTrackAll)};
        if (has_event) steps.push_back(Set(kKey, Small(1)));
        Step& cancel = steps.emplace_back(On(Op::kCancelDispatch, 0));
        cancel.mode = mode;
        cancel.duration_ns = wait_ns;
        plans.push_back(AsWritten(options, std::move(steps)));
      }
    }
  }
  return plans;
}

// Connection 0 gets `trackers` events for each of `changes`, and dispatches none.
Steps PendingEvents(int32_t trackers, size_t changes) {
  Steps steps = {Initialize(), Initialize(1), Set(kKey, Value::Integer(ValueType::kUInt32, 0))};
  for (int32_t i = 0; i < trackers; ++i) steps.push_back(TrackAdd(i, kKey, kTrackAll));
  steps.insert(steps.end(), changes, OnKey(Op::kInc, kKey, 1));
  return steps;
}

// Connection 0 sets the largest values itself, and dispatches none of their events.
Steps PendingLargeEvents(size_t changes) {
  Steps steps = {Initialize(), TrackAdd(0, kKey, kTrackAll)};
  for (size_t i = 0; i < changes; ++i)
    steps.push_back(Set(kKey, Value::Binary(std::string(kLongestValue, static_cast<char>(i)))));
  return steps;
}

// The iterators of the map are before the first key, on a key, and past the last key.
Steps OpenTrackerAndIterators(int32_t map, const std::string& prefix) {
  Steps steps = {InitializeMap(map), TrackAdd(0, prefix, kTrackAll | kTrackPrefix)};
  Append(steps, {IterInit(0, prefix), IterInit(1, prefix), IterNext(1),
                 IterInit(2, prefix + "none."), IterNext(2)});
  return steps;
}

Plans Shutdowns(const GenerateOptions& options) {
  Step shutdown = OfService(ServiceAction::kKill);
  shutdown.orderly = true;
  Steps deleted = {Initialize(), Set(kKey, Small(1)), IterInit(0, "test."), IterNext(0)};
  deleted.push_back(ByPeer(Delete(kKey)));
  std::vector<Steps> states = {{Initialize(), Finalize()},
                               OpenTrackerAndIterators(kIcmap, "totem."),
                               OpenTrackerAndIterators(kStatsMap, "stats.ipcs."),
                               deleted,
                               PendingEvents(1, 3)};
  // These events are more than a ring or a socket holds, so the daemon queues some. Whether a use
  // of freed memory crashes depends on the heap, so the queues have several shapes.
  for (Steps backlog : {PendingEvents(20, 250), PendingLargeEvents(40), PendingLargeEvents(100)}) {
    states.push_back(backlog);
    backlog.push_back(Finalize());
    states.push_back(std::move(backlog));
  }
  Plans plans;
  for (Steps& steps : states) {
    steps.push_back(shutdown);
    plans.push_back(AsWritten(options, std::move(steps)));
  }
  shutdown.after_ns = kSecond;
  plans.push_back(AsWritten(options, {Initialize(), shutdown, Dispatch(kDispatchBlocking)}));
  return plans;
}

}  // namespace
}  // namespace terminations

void AddTerminations(std::vector<Property>& out) {
  PropertyAdder(out, "enumerated/threads", TargetNeeds::kTasks)(
      "cancelled", "pthread_cancel ends a thread that is waiting for an event",
      {id::undocumented_dispatch_cancelled}, nullptr)
      .small_plans = &terminations::CancelledDispatches;
  Property& shutdown = PropertyAdder(out, "enumerated")(
      "shutdown", "the daemon exits after SIGTERM, whatever its clients have left open or unread",
      {id::undocumented_shutdown}, nullptr);
  shutdown.small_plans = &terminations::Shutdowns;
  shutdown.services = Services::kCorosync;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
