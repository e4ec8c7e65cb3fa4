// Runs the short plans of the other properties again, each changed in one mechanical way: with twin
// trackers, with calls in other threads, or with a connecting thread that has ended. Also changes
// the state of a connection in one thread, and reads it in another.
#include <algorithm>
#include <functional>

#include "conformance/generate/cases.h"
#include "conformance/generate/faults/enumeration.h"
#include "conformance/properties/properties.h"
#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace actors {
namespace {

using Plans = std::vector<SmallPlan>;

bool IsPlain(const Plan& plan, const GenerateOptions& options) {
  constexpr size_t kMostSteps = 100;
  const auto is_plain = [&options](const Step* step) {
    // With a real daemon these plans only test its notifications, so those that kill or stop it, or
    // that have delayed steps, are left out.
    if (options.live && (step->op == Op::kService || step->after_ns)) return false;
    return step->op != Op::kSigaction && EffectOf(step->op) != OpEffect::kOfProcess;
  };
  return plan.faults.empty() && plan.tasks.empty() && plan.steps.size() <= kMostSteps &&
         std::ranges::all_of(StepsById(plan), is_plain);
}

// One case of each property, which is the same at every seed.
std::vector<Plan> PlainPlans(GenerateOptions options) {
  options.rehearse = {};
  std::vector<Plan> plans;
  for (const Property& property : AllProperties()) {
    const bool is_same_for_daemon = property.mode != 0 && property.mode != kDispatchAll;
    if (!property.RunsWith(options) || !property.gets_faults) continue;
    if (options.live && is_same_for_daemon) continue;
    Plan plan = GenerateCase(property, options, /*seed=*/1, /*index=*/0, /*count=*/1);
    if (IsPlain(plan, options)) plans.push_back(std::move(plan));
  }
  return plans;
}

// The twin outlives its tracker, and takes no steps. Between the two comes a tracker of a key that
// never exists, which must not keep events from either.
Plans DoubledTrackers(const GenerateOptions& options) {
  constexpr int32_t kTwins = (kMaxSlot + 1) / 4;
  constexpr size_t kShortKey = 200;  // a longer name may have no room for a suffix
  Plans plans;
  for (Plan& plan : PlainPlans(options)) {
    std::vector<Step> steps;
    for (const Step& step : plan.steps) {
      steps.push_back(step);
      if (step.op != Op::kTrackAdd || step.tracker >= kTwins) continue;
      Step twin = step;
      twin.tracker += kTwins;
      twin.on_callback.clear();
      if (step.key && step.key->size() <= kShortKey) {
        Step& idle = steps.emplace_back(twin);
        idle.tracker += kTwins;
        idle.key->append(".missing");
      }
      steps.push_back(std::move(twin));
    }
    if (steps.size() == plan.steps.size()) continue;
    plan.steps = std::move(steps);
    plans.push_back({.plan = std::move(plan), .coverage = Coverage::kNone});
  }
  return plans;
}

// Each call that `moves` selects gets a thread, which ends before the plan goes on.
Plans PlansWithCallsInOtherThreads(
    const GenerateOptions& options,
    const std::vector<std::function<bool(const Step&, int)>>& choices) {
  Plans plans;
  for (const Plan& plain : options.live ? std::vector<Plan>() : PlainPlans(options)) {
    for (const auto& moves : choices) {
      Plan plan = plain;
      plan.steps.clear();
      int calls = 0;
      for (const Step& step : plain.steps) {
        const bool is_call = !IsOtherStep(step) && IsLibraryCall(step.op);
        if (!is_call || !moves(step, calls++) || plan.tasks.size() == kMaxTask) {
          plan.steps.push_back(step);
          continue;
        }
        plan.tasks.push_back({static_cast<int32_t>(plan.tasks.size()) + 1, {step}});
        for (const Op op : {Op::kStart, Op::kJoin})
          plan.steps.emplace_back(StartOrJoin(op)).task = plan.tasks.back().task;
      }
      plans.push_back({.plan = std::move(plan), .coverage = Coverage::kNone});
    }
  }
  return plans;
}

// Each call moves in one of two plans, and its neighbours stay.
Plans PlansWithAlternateCallsInThreads(const GenerateOptions& options) {
  return PlansWithCallsInOtherThreads(options,
                                      {[](const Step&, int number) { return number % 2 == 0; },
                                       [](const Step&, int number) { return number % 2 == 1; }});
}

Plans PlansConnectingInEndedThread(const GenerateOptions& options) {
  return PlansWithCallsInOtherThreads(
      options, {[](const Step& step, int) { return MakesConnection(step.op); }});
}

// A thread reads something that belongs to a connection, a second thread changes it, and the first
// reads it again. A library that caches it for each thread returns the old state.
Plans PlansChangingStateInOtherThread(const GenerateOptions& options) {
  using Steps = std::vector<Step>;
  struct Row {
    Steps before, read, change;
  };
  const Step track = TrackAdd(0, "test.", kTrackAll | kTrackPrefix);
  const Steps read_value = {Get("test.a", 16), GetTyped(ValueType::kUInt8, "test.a"),
                            GetTyped(ValueType::kString, "test.a")};
  const Steps read_event = {ByPeer(OnKey(Op::kInc, "test.a")), Poll(0), Dispatch(kDispatchAll)};
  const Steps reconnect = {Finalize(), Initialize(1), Initialize()};  // with another descriptor
  const Row rows[] = {
      {{}, {ContextGet()}, {ContextSet(2)}},
      {{ContextSet(1)}, {ContextGet()}, {ContextSet(2)}},
      {{ContextSet(1)}, {ContextGet()}, reconnect},
      {{}, read_value, {Set("test.a", Value::String("new"))}},
      {{}, read_value, {OnKey(Op::kInc, "test.a")}},
      {{}, read_value, {Delete("test.a")}},
      {{Delete("test.a")}, read_value, {Set("test.a", Small(2))}},
      {{}, read_value, {Finalize(), InitializeMap(kStatsMap)}},
      {{}, {ContextGet(), FdGet(), read_value[0], Dispatch(kDispatchAll)}, {Finalize()}},
      {{}, read_event, {track}},
      {{track}, read_event, {TrackDelete(0)}},
      {{track}, read_event, {TrackDelete(0), TrackAdd(1, "test.a", kTrackAll)}},
      {{track}, read_event, {reconnect[0], reconnect[1], reconnect[2], track}},
      {{IterInit(0, "test.")}, {IterNext(0)}, {IterNext(0)}},
      {{IterInit(0, "test.")}, {IterNext(0)}, {IterFinalize(0)}},
      {{IterInit(0, "test.")}, {IterNext(0)}, {IterFinalize(0), IterInit(0, "test.c")}}};
  Plans plans;
  if (options.live) return plans;
  for (const Row& row : rows) {
    // The reading thread is the one that has connected, or it is not.
    for (const bool reader_connects : {true, false}) {
      Steps steps;
      std::vector<Task> tasks;
      const auto add_in_thread = [&](const Steps& more) {
        tasks.push_back({static_cast<int32_t>(tasks.size()) + 1, more});
        for (const Op op : {Op::kStart, Op::kJoin})
          steps.emplace_back(StartOrJoin(op)).task = tasks.back().task;
      };
      Steps prepare = {Initialize()};
      for (const char* key : {"test.a", "test.b", "test.c"}) prepare.push_back(Set(key, Small(1)));
      Append(prepare, row.before);
      reader_connects ? Append(steps, prepare) : add_in_thread(prepare);
      Append(steps, row.read);
      add_in_thread(row.change);
      Append(steps, row.read);
      plans.push_back(AsWritten(options, std::move(steps)));
      plans.back().plan.tasks = std::move(tasks);
    }
  }
  return plans;
}

}  // namespace
}  // namespace actors

void AddOtherActors(std::vector<Property>& out) {
  PropertyAdder(out, "enumerated/actors")(
      "doubled-trackers",
      "each tracker is added twice, and a tracker for an unused key is added in between",
      CallbackClauses({id::cmap_track_add_several_times}), nullptr)
      .small_plans = &actors::DoubledTrackers;
  const PropertyAdder add(out, "enumerated/actors", TargetNeeds::kTasks);
  const Clauses clauses = {id::cmap_get_returns, id::cmap_dispatch_all};
  add("moved-calls", "every second call is made from a different thread", clauses, nullptr)
      .small_plans = &actors::PlansWithAlternateCallsInThreads;
  add("ended-thread", "the thread that opened the connection exits before the other calls are made",
      clauses, nullptr)
      .small_plans = &actors::PlansConnectingInEndedThread;
  add("changed-state",
      "changes that one thread makes through a connection are visible to other threads",
      {id::cmap_context_get_returns_context, id::cmap_get_value}, nullptr)
      .small_plans = &actors::PlansChangingStateInOtherThread;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
