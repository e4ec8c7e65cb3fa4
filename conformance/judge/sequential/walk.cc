#include "conformance/judge/sequential/walk.h"

#include <algorithm>
#include <utility>

#include "conformance/judge/sequential/rules.h"

namespace cmapsim {
inline namespace judge {
namespace {

// Tells whether the call may send a request to the service.
bool Asks(const Step& step) {
  const bool of_key = ChangesKey(step.op) || EffectOf(step.op) == OpEffect::kReads;
  return SendsRequest(step.op) && (step.key || !of_key) &&
         (step.value || PageOf(step.op) != Page::kSet) && !step.null_notify;
}

bool IsBeyond(const Step* step) {
  const OpEffect effect = EffectOf(step->op);
  return effect == OpEffect::kTasks || effect == OpEffect::kHandlers ||
         effect == OpEffect::kOfOthers ||
         // The model does not cover a length that differs from the buffer's.
         step->value_len.has_value();
}

}  // namespace

bool WalkFollows(const Fault& fault) {
  const FaultRow& row = RowOf(fault.kind);
  switch (MeaningOf(fault.kind)) {
    case FaultMeaning::kDelays:
    case FaultMeaning::kDelaysEvents:
    case FaultMeaning::kKills:
    case FaultMeaning::kStops:
      return !row.OfHost() && fault.from == 0 && fault.one_in == 0;
    case FaultMeaning::kAnswers:
      return !row.Takes(FaultField::kError) || CsErrorName(fault.number) != "CS_OK";
    default:
      return false;
  }
}

bool WalkFollows(const Plan& plan) {
  return plan.tasks.empty() && !IsOnlySimulated(plan) &&
         std::ranges::none_of(StepsById(plan), &IsBeyond);
}

Walk::Walk(RunState& state, const History& history)
    : state_(state), history_(history), steps_left_(state.plan.steps) {
  Reach(steps_left_);
}

bool Walk::Next(const Moment& moment) {
  const Nanos now_ns = moment.event->at_ns;
  Call* const running = state_.Running();
  if (running != nullptr && !state_.options.live) running->waited_ns += now_ns - last_ns_;
  if (DaemonHasCaughtUp(now_ns)) {
    for (Connection& c : state_.connections) state_.delivery.SendHeldBack(c, now_ns);
  }
  last_ns_ = now_ns;
  switch (moment.kind) {
    case Moment::Kind::kCall:
      return OnCall(history_.operations[moment.operation], now_ns);
    case Moment::Kind::kReturn:
      OnReturn();
      return true;
    case Moment::Kind::kCallback:
      return OnCallback(moment);
    case Moment::Kind::kBack:
      state_.calls.back().in_callback = false;
      return true;
    case Moment::Kind::kOther:
      OnOther(history_.operations[moment.operation]);
      return true;
    case Moment::Kind::kFault:
      OnFault(moment);
      return true;
    case Moment::Kind::kEnding:
      return OnEnding();
    default:
      return false;
  }
}

// corosync tries every 50 ms to send what it holds back. Only in a world does a pause of the client
// prove that the daemon has run, and only if no fault can block the daemon.
bool Walk::DaemonHasCaughtUp(Nanos now_ns) const {
  return state_.options.in_world && now_ns - last_ns_ >= kSecond && state_.plan.faults.empty() &&
         !state_.service.PerhapsStopped();
}

void Walk::Reach(std::span<const Step> steps) {
  for (const Step& step : steps) {
    if (!state_.options.live || !IsOtherStep(step)) return;
    if (step.after_ns) BeginUnderWay(state_, step);
  }
}

// Each top-level step comes once, in order. A reaction's steps come within its tracker's callback.
std::optional<std::span<const Step>> Walk::StepsAfter(const Step& step) {
  if (state_.calls.empty()) {
    const auto next = std::find_if_not(steps_left_.begin(), steps_left_.end(), &IsOtherStep);
    if (next == steps_left_.end() || &*next != &step) return std::nullopt;
    steps_left_ = {next + 1, steps_left_.end()};
    return steps_left_;
  }
  const Call& dispatch = state_.calls.back();
  if (!dispatch.in_callback || dispatch.tracked == nullptr) return std::nullopt;
  for (const Reaction& reaction : dispatch.tracked->on_callback) {
    for (size_t i = 0; i < reaction.steps.size(); ++i) {
      if (&reaction.steps[i] == &step) return std::span(reaction.steps).subspan(i + 1);
    }
  }
  return std::nullopt;
}

bool Walk::OnCall(const Operation& operation, Nanos now_ns) {
  const auto steps_after = StepsAfter(*operation.step);
  if (!steps_after || operation.task != 0) return false;
  Call& call = state_.calls.emplace_back(state_.observations, operation, now_ns);
  call.steps_after = *steps_after;
  if (call.result == kNotOfferedResult) return true;
  NoteBeginning(call);
  if (call.step->op == Op::kTrackAdd) callbacks_[call.step->tracker] = 0;
  last_call_ = call.step;
  return true;
}

void Walk::NoteBeginning(Call& call) {
  const Step& step = *call.step;
  const ServiceModel& service = state_.service;
  call.perhaps_stopped = service.PerhapsStopped();
  if (UsesConnection(step.op)) {
    const bool keeps = step.op == Op::kTrackAdd || step.op == Op::kIterInit;
    if (keeps && step.key && step.key->size() > kLongestKey) state_.long_name_given = true;
    call.connection = state_.FindConnection(step, call.handle_of_finalized);
    if (call.connection == nullptr) {
      call.handle_unknown = !step.raw_handle && state_.unknown_handles.contains(step.connection);
      return;
    }
  }
  const int32_t epoch = call.connection != nullptr ? call.connection->epoch : service.epoch();
  call.surely_dead = service.SurelyDead(epoch);
  call.perhaps_dead = service.PerhapsDead(epoch);
  if (Asks(step) && step.op != Op::kIterNext && !call.surely_dead) {
    state_.iterators.NoteRequest(call.connection);
  }
  if (step.op == Op::kDispatch || step.op == Op::kPoll) {
    call.at_begin = state_.delivery.Look(*call.connection, call.begun_ns);
  }
}

void Walk::JudgeReturn(const Call& call) {
  if (call.handle_unknown) {
    // A failed cmap_initialize left an unknown handle in the slot. If the call succeeded with it,
    // it may have acted on another connection.
    if (call.Ok()) state_.derailed = true;
    return;
  }
  if (call.step->op == Op::kTrackAdd && (!call.Ok() || call.answer)) {
    state_.failed_trackers.insert(call.step->tracker);
  }
  if (call.answer) return JudgeAnswer(call);
  switch (PageOf(call.step->op)) {
    case Page::kInitialize:
    case Page::kInitializeMap:
      return JudgeInitialize(state_, call);
    case Page::kFinalize:
      return JudgeFinalize(state_, call);
    case Page::kFdGet:
      return JudgeFdGet(state_, call);
    case Page::kPoll:
      return JudgePoll(state_, call);
    case Page::kDispatch:
      return JudgeDispatch(state_, call);
    case Page::kTrackAdd:
      return JudgeTrackAdd(state_, call);
    case Page::kTrackDelete:
      return JudgeTrackDelete(state_, call);
    case Page::kSet:
    case Page::kDelete:
    case Page::kInc:
    case Page::kDec:
      return JudgeChange(state_, call);
    case Page::kGet:
      return JudgeGet(state_, call);
    case Page::kContextSet:
    case Page::kContextGet:
      return JudgeContext(state_, call);
    case Page::kIterInit:
      return JudgeIterInit(state_, call);
    case Page::kIterNext:
      return JudgeIterNext(state_, call);
    case Page::kIterFinalize:
      return JudgeIterFinalize(state_, call);
    default:
      return;
  }
}

void Walk::OnFault(const Moment& moment) {
  const Fault& fault = *moment.fault;
  const FaultMeaning meaning = MeaningOf(fault.kind);
  if (meaning == FaultMeaning::kKills) state_.KillService();
  state_.service.Follow(moment);
  Call* const call = state_.Running();
  if (call == nullptr) return;
  if (meaning == FaultMeaning::kAnswers) {
    call->answer = RowOf(fault.kind).Takes(FaultField::kError) ? CsErrorName(fault.number) : "";
  }
  // If the call sends a request, the fault hits the service before it replies.
  if (!SendsRequest(call->step->op)) return;
  if (meaning == FaultMeaning::kKills) call->surely_dead = true;
  if (meaning == FaultMeaning::kStops) call->perhaps_stopped = true;
}

void Walk::OnReturn() {
  Call call = std::move(state_.calls.back());
  state_.calls.pop_back();
  if (call.step->op == Op::kInitializeMap && !call.Ok()) state_.map_failed = true;
  for (const Operation* other : call.others) {
    const Step& step = *other->step;
    if (step.op == Op::kService && step.action == ServiceAction::kKill) call.died = true;
    // After a stop, the service may answer pending requests in any order.
    if (call.perhaps_stopped && step.key && step.key == call.step->key) state_.map.Doubt(*step.key);
  }
  const Index<Tracker> next = state_.trackers.next();
  if (call.result != kNotOfferedResult) {
    JudgeReturn(call);
  } else if (call.step->op == Op::kInitialize || call.step->op == Op::kInitializeMap) {
    state_.unknown_handles.insert(call.step->connection);
  }
  // In a live run the order is unknown: a tracker that this call added may have been told of the
  // changes that others made meanwhile, or not.
  const bool unsure = state_.options.live && next < state_.trackers.next() &&
                      state_.trackers[next].state == Tracker::State::kLive;
  if (unsure) state_.trackers[next].state = Tracker::State::kUncertain;
  for (const Operation* other : call.others) Carry(*other);
  if (unsure) state_.trackers[next].state = Tracker::State::kLive;
  Reach(call.steps_after);
}

bool Walk::OnCallback(const Moment& moment) {
  const Step* const tracked = moment.step;
  Call* const call = state_.Running();
  if (call == nullptr || (tracked == nullptr && moment.event->step >= 0)) return false;
  JudgeCallback(state_, *call, *moment.event);
  call->in_callback = true;
  call->tracked = tracked;
  if (tracked == nullptr) return true;
  const int64_t nth = ++callbacks_[tracked->tracker];
  const auto reaction = std::ranges::find_if(
      tracked->on_callback, [nth](const Reaction& r) { return r.nth == 0 || r.nth == nth; });
  if (reaction != tracked->on_callback.end()) Reach(reaction->steps);
  return true;
}

void Walk::Carry(const Operation& other) {
  const Step& step = *other.step;
  const Nanos now_ns = other.outputs->at_ns;
  if (EndUnderWay(state_, step, other.Ok(), now_ns) || !other.Ok()) return;
  if (step.op != Op::kService) {
    NoteRace(state_, step);
    state_.Change(step, now_ns);
    return;
  }
  if (step.action == ServiceAction::kKill) return state_.KillService();
  state_.service.Carried(step.action);
  if (step.action == ServiceAction::kStart) state_.map.Reset();
}

void Walk::OnOther(const Operation& operation) {
  Call* const call = state_.Running();
  if (call == nullptr || !AsksService(call->step->op)) return Carry(operation);
  // The service carried out the client's request first, so the call is judged first.
  call->others.push_back(&operation);
}

bool Walk::OnEnding() {
  if (!state_.calls.empty()) {
    for (const Operation* other : std::exchange(state_.calls.back().others, {})) Carry(*other);
  }
  const bool all_made = std::all_of(steps_left_.begin(), steps_left_.end(), &IsOtherStep);
  if (history_.ending == EndingKind::kFinished && !all_made) return false;
  return JudgeEnding(state_, *history_.ending, history_.ending_detail, last_call_);
}

}  // namespace judge
}  // namespace cmapsim
