// Enumerates pairs of threads: one is held in a call on connection 0, or has ended, while the other
// makes each kind of call on that connection or on another. It also enumerates waits in which
// signals come again and again while the service dies.
#include <csignal>
#include <functional>

#include "conformance/generate/faults/enumeration.h"
#include "conformance/generate/faults/fault_points.h"
#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace pairs {
namespace {

using Steps = std::vector<Step>;
using Plans = std::vector<SmallPlan>;

constexpr Nanos kHeld = 60 * kSecond;
constexpr int32_t kNew = 2;  // the slot of a connection or a tracker that a call makes
// Connection N has tracker N, which tracks the key kTracked[N].
constexpr const char* kTracked[] = {"test.a", "test.b"};

Step Change(int32_t connection, uint32_t number) {
  return ByPeer(Set(kTracked[connection], Small(number)));
}

// One kind of call, with the steps that it needs.
struct SecondCall {
  Steps steps;
  bool asks = false;  // it sends a request over the connection
  // A library may let it wait for a running callback of the connection, whose data it frees.
  bool may_await_callback = false;
};

std::vector<SecondCall> SecondCalls(int32_t c) {
  const std::string key = kTracked[c];
  std::vector<SecondCall> calls = {
      {{FdGet(c)}},
      {{ContextSet(7, c), ContextGet(c)}},
      {{Initialize(kNew), Get(key, 8, kNew), Finalize(kNew)}},
      {{InitializeMap(kIcmap, kNew), Finalize(kNew)}},
      {{Set(key, Small(5), c)}, true},
      {{Get(key, 8, c)}, true},
      {{GetTyped(ValueType::kString, "test.text", c)}, true},
      {{OnKey(Op::kInc, key, c)}, true},
      {{OnKey(Op::kDec, key, c)}, true},
      {{IterInit(0, "test.text", c), IterNext(0, c), IterNext(0, c), IterFinalize(0, c)}, true},
      {{TrackAdd(kNew, key, kTrackAll, c)}, true},
      {{Delete("test.text", c)}, true},
      {{Dispatch(kDispatchAll, c)}},
      {{Dispatch(kDispatchOneNonblocking, c)}}};
  uint32_t number = 10;
  for (const int32_t mode :
       {kDispatchAll, kDispatchOneNonblocking, kDispatchOne, kDispatchBlocking}) {
    calls.push_back({{Change(c, ++number), Dispatch(mode, c)}});
  }
  calls.push_back({{TrackDelete(c, c)}, true, true});
  calls.push_back({{Finalize(c)}, false, true});
  return calls;
}

SmallPlan PlanWithConnections(const GenerateOptions& options) {
  SmallPlan small = AsWritten(
      options,
      {Change(0, 1), Change(1, 1), ByPeer(Set("test.text", Value::String("text"))), Initialize(1),
       TrackAdd(1, kTracked[1], kTrackAll, 1), Initialize(0), TrackAdd(0, kTracked[0], kTrackAll)});
  small.plan.horizon_ns = 2 * kHeld;
  return small;
}

// A Hold adds the steps in which one thread is held while the other makes `call`. It returns false
// if this pair cannot be tested.
using Hold = std::function<bool(Plan& plan, const SecondCall& call, bool same_connection,
                                const GenerateOptions& options)>;

bool AddCallDuringCallback(int32_t mode, Plan& plan, const SecondCall& call, bool same_connection,
                           const GenerateOptions& /*options*/) {
  const bool joins = !(same_connection && call.may_await_callback);
  plan.steps.back().on_callback.push_back(
      {1, {StartOrJoin(Op::kStart), joins ? StartOrJoin(Op::kJoin) : Sleep(kSecond)}});
  plan.tasks.push_back({1, call.steps});
  Append(plan.steps, {Change(0, 2), Dispatch(mode), StartOrJoin(Op::kJoin)});
  return true;
}

void HoldTaskDuringCall(const Step& held, Plan& plan, const SecondCall& call) {
  plan.tasks.push_back({1, {held}});
  Append(plan.steps, {StartOrJoin(Op::kStart), Sleep(kSecond)});
  Append(plan.steps, call.steps);
  Append(plan.steps, {Change(0, 2), StartOrJoin(Op::kJoin)});
}

bool AddCallDuringWaitForEvent(int32_t mode, Plan& plan, const SecondCall& call,
                               bool /*same_connection*/, const GenerateOptions& /*options*/) {
  HoldTaskDuringCall(Dispatch(mode), plan, call);
  return true;
}

// The last of `steps` is the call that waits.
bool AddCallDuringWaitForService(FaultKind delay, const Steps& steps, Plan& plan,
                                 const SecondCall& call, bool same_connection,
                                 const GenerateOptions& options) {
  const Step& held = steps.back();
  // Skip two requests over one handle, because corosync's library can swap their replies.
  if (!options.service_faults || (same_connection && call.asks && UsesConnection(held.op)))
    return false;
  plan.steps.insert(plan.steps.end(), steps.begin(), steps.end() - 1);
  const auto before = RehearseSteps(plan, plan.steps.size(), options);
  if (!before) return false;
  Fault fault = {.kind = delay, .delay_ns = kHeld};
  fault.nth = StepPoints{*before, *before}.RangeOf(fault).first + 1;
  plan.faults.push_back(fault);
  HoldTaskDuringCall(held, plan, call);
  return true;
}

// The other thread has made connection 0 and its tracker, and has dispatched.
bool AddCallAfterThreadEnded(Plan& plan, const SecondCall& call, bool /*same_connection*/,
                             const GenerateOptions& /*options*/) {
  Steps own(plan.steps.end() - 2, plan.steps.end());
  plan.steps.resize(plan.steps.size() - own.size());
  Append(own, {Set(kTracked[0], Small(2)), Dispatch(kDispatchAll), FdGet(), ContextSet(3),
               IterInit(1, "test.a")});
  own.push_back(IterNext(1));
  plan.tasks.push_back({1, std::move(own)});
  Append(plan.steps, {StartOrJoin(Op::kStart), StartOrJoin(Op::kJoin), ContextGet(), IterNext(1),
                      IterFinalize(1)});
  Append(plan.steps, call.steps);
  return true;
}

// Joins the calls that neither end something nor wait into two sequences, one without requests and
// one with them, because a case costs far more than its calls.
std::vector<SecondCall> JoinCallsIntoSequences(const std::vector<SecondCall>& calls) {
  std::vector<SecondCall> joined = {{}, {{}, true}};
  for (const SecondCall& call : calls) {
    const Step& last = call.steps.back();
    const bool may_wait =
        last.op == Op::kDispatch && (last.mode == kDispatchOne || last.mode == kDispatchBlocking);
    if (!call.may_await_callback && !may_wait) Append(joined[call.asks ? 1 : 0].steps, call.steps);
  }
  return joined;
}

// Each kind of request that a thread can be held in, on keys that the other thread leaves alone.
std::vector<Hold> HoldsInRequests() {
  constexpr char kKey[] = "test.held";
  constexpr int32_t kSlot = kNew + 1;
  const Step set = Set(kKey, Small(1));
  const Step track = TrackAdd(kSlot, kKey, kTrackAll);
  const Step iterate = IterInit(kSlot, kKey);
  std::vector<Hold> holds;
  for (const Steps& steps : std::vector<Steps>{{set, Get(kKey, 8)},
                                               {set},
                                               {set, OnKey(Op::kInc, kKey)},
                                               {set, OnKey(Op::kDec, kKey)},
                                               {set, Delete(kKey)},
                                               {track},
                                               {track, TrackDelete(kSlot)},
                                               {set, iterate},
                                               {set, iterate, IterNext(kSlot)},
                                               {set, iterate, IterFinalize(kSlot)},
                                               {InitializeMap(kIcmap, kSlot)}}) {
    holds.emplace_back(
        std::bind_front(&AddCallDuringWaitForService, FaultKind::kServiceReplyDelay, steps));
  }
  return holds;
}

// The first `single` holds get one case for each call, and the others get the joined calls. A real
// service gets only the first `single` holds, with the joined calls.
Plans PlansForHoldsAndCalls(const std::vector<Hold>& holds, size_t single,
                            const GenerateOptions& options) {
  Plans plans;
  for (size_t i = 0; i < (options.live ? single : holds.size()); ++i) {
    const Hold& hold = holds[i];
    for (const int32_t connection : {0, 1}) {
      for (const SecondCall& call : options.live || i >= single
                                        ? JoinCallsIntoSequences(SecondCalls(connection))
                                        : SecondCalls(connection)) {
        SmallPlan small = PlanWithConnections(options);
        if (!hold(small.plan, call, connection == 0, options)) continue;
        for (const int32_t each : {0, 1}) {
          Append(small.plan.steps, {Change(each, 3), Dispatch(kDispatchAll, each),
                                    Get(kTracked[each], 8, each), Finalize(each)});
        }
        plans.push_back(std::move(small));
      }
    }
  }
  return plans;
}

// A library that begins its wait afresh after each signal never looks whether the service lives.
Plans DeathsUnderSignals(const GenerateOptions& options) {
  constexpr Nanos kSignalled = 8 * kSecond;
  Plans plans;
  for (const Nanos period_ns : {900 * kMillisecond, 90 * kMillisecond, 9 * kMillisecond}) {
    for (const Step& call : {Get(kTracked[0], 8), Set(kTracked[0], Small(2)), Initialize(kNew),
                             Dispatch(kDispatchOne), Dispatch(kDispatchBlocking)}) {
      for (const bool restart : {false, true}) {
        // A real daemon gets only a few of these cases, because each one kills it.
        if (options.live && (restart || period_ns != 90 * kMillisecond || call.op == Op::kSet))
          continue;
        Steps steps = {EmptyHandler(restart), Initialize(), TrackAdd(0, kTracked[0], kTrackAll),
                       OfService(ServiceAction::kStop),
                       OfService(ServiceAction::kKill, period_ns / 2)};
        for (Nanos at_ns = period_ns; at_ns < kSignalled; at_ns += period_ns)
          steps.push_back(EmptySignal(at_ns));
        Append(steps, {call, Sleep(kSignalled), Finalize()});
        plans.push_back(AsWritten(options, std::move(steps)));
      }
    }
  }
  return plans;
}

// Each signal that programs commonly handle comes early in each long wait.
Plans SignalsInWaits(const GenerateOptions& options) {
  constexpr Nanos kWait = 20 * kSecond;
  Steps calls = RequestsOfEachKind(0);
  Append(calls, {Initialize(kNew), Dispatch(kDispatchOne), Dispatch(kDispatchBlocking)});
  Plans plans;
  for (size_t i = 0; !options.live && i < calls.size(); ++i) {
    Steps steps = {Initialize(), TrackAdd(0, kTracked[0], kTrackAll)};
    steps.insert(steps.end(), calls.begin(), calls.begin() + (SendsRequest(calls[i].op) ? i : 0));
    Append(steps, {OfService(ServiceAction::kStop), OfService(ServiceAction::kContinue, kWait),
                   ByPeer(Set(kTracked[0], Small(1)), kWait + kSecond)});
    for (const int32_t signal : {SIGHUP, SIGINT, SIGUSR1, SIGUSR2, SIGALRM, SIGTERM, SIGCHLD}) {
      steps.emplace_back(EmptyHandler(/*restart=*/false)).signal = signal;
      steps.emplace_back(EmptySignal(kSecond)).signal = signal;
    }
    steps.push_back(calls[i]);
    plans.push_back(AsWritten(options, std::move(steps)));
  }
  return plans;
}

// Two threads make the same calls with different arguments, each over its own connection.
Plans LockstepPlans(const GenerateOptions& options) {
  const auto calls_of = [](int32_t c) -> std::vector<Steps> {
    const std::string key = kTracked[c];
    const Step text = Set(key, Value::String(c == 0 ? "first" : "the second"), c);
    return {{text, Get(key, 16, c)},
            {ByShortcut(text), GetTyped(ValueType::kString, key, c)},
            {ByShortcut(Set(key, Small(5 + c), c)), GetTyped(ValueType::kUInt8, key, c)},
            {OnKey(c == 0 ? Op::kInc : Op::kDec, key, c), Dispatch(kDispatchAll, c)},
            {Delete(key, c), Dispatch(kDispatchOne, c)},
            {TrackAdd(kNew + c, key, kTrackAll, c), TrackDelete(c, c), text},
            {IterInit(c, key, c), IterNext(c, c), IterFinalize(c, c)}};
  };
  Plans plans;
  for (size_t i = 0; !options.live && i < calls_of(0).size(); ++i) {
    Plan& plan = plans.emplace_back(PlanWithConnections(options)).plan;
    plan.schedule.at_copies = true;
    plan.tasks = {{1, calls_of(1)[i]}};
    plan.steps.push_back(StartOrJoin(Op::kStart));
    Append(plan.steps, calls_of(0)[i]);
    plan.steps.push_back(StartOrJoin(Op::kJoin));
    for (const int32_t c : {0, 1})
      Append(plan.steps, {Get(kTracked[c], 16, c), Dispatch(kDispatchAll, c), Finalize(c)});
  }
  return plans;
}

}  // namespace
}  // namespace pairs

void AddThreadPairs(std::vector<Property>& out) {
  const PropertyAdder adder(out, "enumerated/threads", TargetNeeds::kTasks);
  const auto add = [&adder](std::string_view name, const std::string& state,
                            std::vector<pairs::Hold> holds, size_t single) {
    adder(name, "each kind of call is made when another thread " + state,
          {id::cmap_get_returns, id::cmap_dispatch_all}, nullptr)
        .small_plans = std::bind_front(&pairs::PlansForHoldsAndCalls, std::move(holds), single);
  };
  std::vector<pairs::Hold> callbacks;
  for (const int32_t mode : kDispatchModes)
    callbacks.emplace_back(std::bind_front(&pairs::AddCallDuringCallback, mode));
  add("callback", "is running a callback", std::move(callbacks), std::size(kDispatchModes));
  add("event", "is waiting for an event",
      {std::bind_front(&pairs::AddCallDuringWaitForEvent, kDispatchOne),
       std::bind_front(&pairs::AddCallDuringWaitForEvent, kDispatchBlocking)},
      2);
  add("reply", "is waiting for a reply", pairs::HoldsInRequests(), 1);
  add("connecting", "is connecting",
      {std::bind_front(&pairs::AddCallDuringWaitForService, FaultKind::kServiceAcceptDelay,
                       pairs::Steps{Initialize(pairs::kNew + 1)})},
      1);
  add("ended", "has exited", {&pairs::AddCallAfterThreadEnded}, 1);
  adder("lockstep",
        "two threads make calls concurrently, with a thread switch at every memory copy",
        {id::cmap_get_returns, id::cmap_set_returns}, nullptr)
      .small_plans = &pairs::LockstepPlans;
  PropertyAdder(out, "enumerated")("signal-in-wait",
                                   "a signal handler runs while a call is blocked",
                                   {id::undocumented_process_signal_in_wait}, nullptr)
      .small_plans = &pairs::SignalsInWaits;
  PropertyAdder(out, "enumerated")(
      "death-under-signals",
      "a call detects that the service died, even if signals keep interrupting it",
      {id::cmap_get_errors_CS_ERR_LIBRARY, id::cmap_dispatch_errors_CS_ERR_LIBRARY}, nullptr)
      .small_plans = &pairs::DeathsUnderSignals;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
