#include "conformance/judge/sequential/walk.h"

#include <algorithm>
#include <utility>

#include "conformance/judge/sequential/rules.h"
#include "sim/plan/occurrences.h"

namespace cmapsim {
inline namespace judge {
namespace {

// Tells whether the call may send a request to the service.
bool MaySendRequest(const Step& step) {
  const bool of_key = ChangesKey(step.op) || EffectOf(step.op) == OpEffect::kReads;
  return SendsRequest(step.op) && (step.key || !of_key) &&
         (step.value || PageOf(step.op) != Page::kSet) && !step.null_notify;
}

bool IsOutsideWalk(const Step* step) {
  const OpEffect effect = EffectOf(step->op);
  const auto takes_steps = [](const Reaction& reaction) { return !reaction.steps.empty(); };
  return !IsModelled(*step) ||
         (effect == OpEffect::kHandlers && std::ranges::any_of(step->on_callback, takes_steps));
}

bool StartsOrJoins(const Step* step) { return EffectOf(step->op) == OpEffect::kTasks; }

// Of all that only the simulated service can do, the walk follows its changes of ordinary keys.
bool ServiceOnlyChangesKeys(const Plan& plan) {
  const auto is_followed = [](const Step* step) {
    const bool changes = step->by == Actor::kService && ChangesKey(step->op) && step->map == kIcmap;
    return !CausesReaction(*step) && (changes || !IsOnlySimulated(*step));
  };
  return !plan.keys && plan.added_keys.empty() && plan.removed_keys.empty() &&
         plan.faults.empty() && std::ranges::all_of(StepsById(plan), is_followed);
}

}  // namespace

bool IsModelled(const Step& step) {
  return step.op != Op::kInput && (!step.value_len || step.value_len == step.buffer_size);
}

bool HasOneCallerAtATime(const Plan& plan) {
  for (const Task& task : plan.tasks) {
    const auto starts_and_joins = [&task](const Step& first, const Step& second) {
      return first.op == Op::kStart && second.op == Op::kJoin && first.task == task.task &&
             second.task == task.task;
    };
    if (std::ranges::adjacent_find(plan.steps, starts_and_joins) == plan.steps.end() ||
        std::ranges::any_of(task.steps, &IsOtherStep)) {
      return false;
    }
  }
  return std::ranges::count_if(StepsById(plan), &StartsOrJoins) == 2 * std::ssize(plan.tasks);
}

bool WalkFollows(const Plan& plan) {
  return HasOneCallerAtATime(plan) && (!IsOnlySimulated(plan) || ServiceOnlyChangesKeys(plan)) &&
         std::ranges::none_of(StepsById(plan), &IsOutsideWalk);
}

SequentialJudge::SequentialJudge(RunState& state, History& history)
    : state_(state), history_(history), steps_left_(state.plan.steps) {
  state_.delivery.SetRest(history.rest_ns);
  BeginAsynchronousSteps(steps_left_);
}

bool SequentialJudge::Next(const Moment& moment) {
  const Nanos now_ns = moment.event->at_ns;
  Call* const running = state_.Running();
  if (running != nullptr && !state_.options.live) running->waited_ns += now_ns - last_ns_;
  if (DaemonHasCaughtUp(now_ns)) {
    for (Connection& c : state_.connections) state_.delivery.SendHeldBack(c, now_ns);
  }
  last_ns_ = now_ns;
  state_.service.AdvanceTo(now_ns);
  switch (moment.kind) {
    case Moment::Kind::kCall:
      if (StartsOrJoins(moment.step)) return OnStartOrJoin(history_.operations[moment.operation]);
      // An invalid handle may happen to equal one that the library has issued. The model does not
      // know which connection such a call acts on, so it cannot follow the rest of the run.
      state_.derailed = state_.derailed || moment.has_issued_handle;
      return OnCall(history_.operations[moment.operation], now_ns);
    case Moment::Kind::kReturn:
      if (!StartsOrJoins(moment.step)) {
        OnReturn();
      } else if (moment.step->op == Op::kJoin) {
        BeginAsynchronousSteps(steps_left_);
      }
      return true;
    case Moment::Kind::kCallback:
      return OnCallback(moment);
    case Moment::Kind::kHandler:
      return true;
    case Moment::Kind::kBack:
      if (moment.step == nullptr || moment.step->op != Op::kSigaction) {
        state_.calls.back().in_callback = false;
      }
      return true;
    case Moment::Kind::kOther:
      OnExternalStep(history_.operations[moment.operation]);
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
bool SequentialJudge::DaemonHasCaughtUp(Nanos now_ns) const {
  return state_.options.in_world && now_ns - last_ns_ >= kSecond && state_.plan.faults.empty() &&
         !state_.service.PerhapsStopped();
}

void SequentialJudge::BeginAsynchronousSteps(std::span<const Step> steps) {
  for (const Step& step : steps) {
    if (!state_.options.live || !IsOtherStep(step)) return;
    if (step.after_ns && step.op != Op::kSignal) BeginPendingStep(state_, step);
  }
}

// Each top-level step comes once, in order. A reaction's steps come within its tracker's callback.
std::optional<std::span<const Step>> SequentialJudge::StepsAfter(const Operation& call) {
  const Step& step = *call.step;
  if (state_.calls.empty() || StartsOrJoins(&step)) {
    std::span<const Step>& left = call.task == 0 ? steps_left_ : task_steps_left_;
    const auto next = std::find_if_not(left.begin(), left.end(), &IsOtherStep);
    if (next == left.end() || &*next != &step) return std::nullopt;
    left = {next + 1, left.end()};
    return left;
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

// The first task does nothing between its `start` and its `join`, so the walk follows the other
// task's calls in their place.
bool SequentialJudge::OnStartOrJoin(const Operation& call) {
  if (call.step->op == Op::kStart) {
    task_steps_left_ = std::ranges::find(state_.plan.tasks, call.step->task, &Task::task)->steps;
  }
  return StepsAfter(call).has_value();
}

bool SequentialJudge::OnCall(Operation& operation, Nanos now_ns) {
  const auto steps_after = StepsAfter(operation);
  if (!steps_after) return false;
  Call& call = state_.calls.emplace_back(state_.observations, operation, now_ns);
  call.steps_after = *steps_after;
  if (call.result == kNotOfferedResult) return true;
  RecordStateAtCallBegin(call);
  if (call.step->op == Op::kTrackAdd) callbacks_[call.step->tracker] = 0;
  if (call.step->op != Op::kSigaction) last_call_ = &operation;
  return true;
}

void SequentialJudge::RecordStateAtCallBegin(Call& call) {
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
    if (SendsRequest(step.op)) ++call.connection->use.calls;
  }
  const int32_t epoch = call.connection != nullptr ? call.connection->epoch : service.epoch();
  call.surely_dead = service.SurelyDead(epoch);
  call.perhaps_dead = service.PerhapsDead(epoch);
  if (MaySendRequest(step) && step.op != Op::kIterNext && !call.surely_dead) {
    state_.iterators.NoteRequest(call.connection);
  }
  if (step.op == Op::kDispatch || step.op == Op::kPoll) {
    call.at_begin = state_.delivery.PendingAt(*call.connection, call.begun_ns);
    // A library that reads the connection in a thread of its own may not have seen the end of the
    // connection yet.
    const Nanos rested_since_ns = call.begun_ns - history_.rest_ns;
    if (call.surely_dead && history_.rest_ns > 0 &&
        (rested_since_ns < killed_ns_ || state_.delivery.IsHeldUpAfter(rested_since_ns))) {
      call.surely_dead = false;
      call.died = true;
    }
  }
}

void SequentialJudge::RecordDelaysOfCall(const Call& call, Nanos now_ns) const {
  Hits& hits = call.hits();
  if (call.step->op == Op::kDispatch) {
    const bool waited = now_ns > call.begun_ns && call.callbacks > 0 &&
                        MayWait(call.step->mode, 0) && call.at_begin.due == 0 &&
                        !state_.options.live;
    const bool late = call.at_begin.waiting > call.at_begin.due && has_delayed_events_;
    if (waited || late || call.perhaps_stopped) hits.Add(DispatchRow::kDelay);
  }
  NoteWhetherSlow(*call.step, hits.slow || call.perhaps_stopped || call.begun_ns <= slow_until_ns_,
                  now_ns - call.begun_ns, hits);
}

void SequentialJudge::JudgeReturn(Call& call) {
  if (call.handle_unknown) {
    // A failed cmap_initialize left an unknown handle in the slot. If this call succeeded with that
    // handle, stop judging, because it may have acted on another connection.
    if (call.Ok()) state_.derailed = true;
    return;
  }
  if (call.step->op == Op::kTrackAdd && !call.Ok()) {
    state_.failed_trackers.insert(call.step->tracker);
  }
  if (MakesConnection(call.step->op) && call.Ok()) {
    // The service is up now, even if it was dead when the call began: a library may try again until
    // the service is back.
    state_.service.NoteAnswer();
    call.surely_dead = call.surely_dead && state_.service.SurelyDead();
  }
  if (JudgedByFault(state_, call)) return;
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
    case Page::kSleep:
      return RecordMemoryUse(state_, history_, call);
    default:
      return;
  }
}

void SequentialJudge::OnFault(const Moment& moment) {
  const Fault& fault = *moment.fault;
  const FaultMeaning meaning = MeaningOf(fault.kind);
  const Nanos now_ns = moment.event->at_ns;
  if (meaning == FaultMeaning::kKills || meaning == FaultMeaning::kRestarts) {
    // Apply the other clients' steps first, because the service carried them out before it died.
    if (Call* const call = state_.Running()) {
      for (const Operation* other : std::exchange(call->others, {})) ApplyOtherStep(*other);
    }
    state_.service.NoteAnswer();
    state_.KillService();
    killed_ns_ = now_ns;
  }
  if (history_.rest_ns > 0) HoldUpThreads(fault, now_ns);
  state_.service.Follow(moment);
  if (meaning == FaultMeaning::kStops) DoubtLateEvents(now_ns);
  if (RowOf(fault.kind).Delays(FaultCounts::kRequests)) {
    slow_until_ns_ = std::max(slow_until_ns_, now_ns + fault.delay_ns);
  }
  has_delayed_events_ = has_delayed_events_ || meaning == FaultMeaning::kDelaysEvents;
  state_.injected = state_.injected || fault.kind != FaultKind::kHostSignal;
  Call* const call = state_.Running();
  // If the running call does not ask the service, the closed connection is that of an earlier
  // request that has timed out. No line says which one, so the model cannot follow.
  if (meaning == FaultMeaning::kCuts && (call == nullptr || !AsksService(call->step->op))) {
    state_.derailed = true;
  }
  if (call == nullptr) return;
  // If the call sends a request, the fault hits the service before it replies.
  if (!SendsRequest(call->step->op)) return;
  if (meaning == FaultMeaning::kKills) call->surely_dead = true;
  if (meaning == FaultMeaning::kStops) call->perhaps_stopped = true;
}

// Allows events and replies to be late after a fault. The fault may have hit a thread of the
// library, which may work for any connection.
void SequentialJudge::HoldUpThreads(const Fault& fault, Nanos now_ns) {
  const Nanos held_ns = TimeToRecover(fault);
  if (held_ns == 0) return;
  state_.delivery.HoldUp(now_ns, now_ns + held_ns);
  slow_until_ns_ = std::max(slow_until_ns_, now_ns + held_ns);
  for (Connection& c : state_.connections) c.had_failed_call = c.had_failed_call || IsErrno(fault);
}

// A stopped service does not send the events that it or a fault has delayed.
void SequentialJudge::DoubtLateEvents(Nanos now_ns) {
  if (!has_delayed_events_ && history_.rest_ns == 0) return;
  state_.delivery.Doubt([now_ns](const Event& e) { return e.due_ns > now_ns; });
}

void SequentialJudge::OnReturn() {
  Call call = std::move(state_.calls.back());
  state_.calls.pop_back();
  if (call.step->op == Op::kInitializeMap && !call.Ok()) state_.map_failed = true;
  for (const Operation* other : call.others) {
    const Step& step = *other->step;
    if (step.op == Op::kService && step.action == ServiceAction::kKill) call.died = true;
    // Mark the key as doubtful: after a stop, the service may answer pending requests in any order.
    if (call.perhaps_stopped && step.key && step.key == call.step->key) state_.map.Doubt(*step.key);
  }
  RecordDelaysOfCall(call, call.outputs->at_ns);
  // After a fault, the call's request may have reached the service at any time during the call. So
  // each walk assumes how many of the other clients' steps came before it.
  std::span<const Operation* const> later = call.others;
  if (!later.empty() && (call.hits().kinds != 0 || (call.perhaps_stopped && state_.injected))) {
    for (size_t n = state_.assumed.Choose(later.size() + 1); n > 0; --n) {
      ApplyOtherStep(*later.front());
      later = later.subspan(1);
    }
  }
  const Index<Tracker> next = state_.trackers.next();
  if (call.result != kNotOfferedResult) {
    JudgeReturn(call);
  } else if (call.step->op == Op::kInitialize || call.step->op == Op::kInitializeMap) {
    state_.unknown_handles.insert(call.step->connection);
  }
  // In a live run the order is unknown, so a tracker that this call added is uncertain while the
  // concurrent changes of other clients are applied.
  const bool unsure = state_.options.live && next < state_.trackers.next() &&
                      state_.trackers[next].state == Tracker::State::kLive;
  if (unsure) state_.trackers[next].state = Tracker::State::kUncertain;
  for (const Operation* other : later) ApplyOtherStep(*other);
  if (unsure) state_.trackers[next].state = Tracker::State::kLive;
  BeginAsynchronousSteps(call.steps_after);
}

bool SequentialJudge::OnCallback(const Moment& moment) {
  const Step* const tracked = moment.step;
  Call* const call = state_.Running();
  if (call == nullptr || (tracked == nullptr && moment.event->step >= 0)) return false;
  state_.observations.Of(ObservationTopic::kCallback,
                         [&] { JudgeCallback(state_, *call, *moment.event); });
  call->in_callback = true;
  call->tracked = tracked;
  if (tracked == nullptr) return true;
  const int64_t nth = ++callbacks_[tracked->tracker];
  const auto reaction = std::ranges::find_if(
      tracked->on_callback, [nth](const Reaction& r) { return r.nth == 0 || r.nth == nth; });
  if (reaction != tracked->on_callback.end()) BeginAsynchronousSteps(reaction->steps);
  return true;
}

void SequentialJudge::ApplyOtherStep(const Operation& other) {
  const Step& step = *other.step;
  const Nanos now_ns = other.outputs->at_ns;
  if (EndPendingStep(state_, step, other.Ok(), now_ns) || !other.Ok()) return;
  if (step.op != Op::kService) {
    state_.service.NoteAnswer();
    DoubtKeyIfRaced(state_, step);
    state_.Change(step, now_ns);
    return;
  }
  if (step.action == ServiceAction::kKill) {
    killed_ns_ = now_ns;
    return state_.KillService();
  }
  state_.service.ApplyAction(step.action);
  if (step.action == ServiceAction::kStop) DoubtLateEvents(now_ns);
  if (step.action == ServiceAction::kStart) state_.map.Reset();
}

void SequentialJudge::OnExternalStep(const Operation& operation) {
  if (operation.step->op == Op::kSignal) return;
  Call* const call = state_.Running();
  if (call == nullptr || !AsksService(call->step->op)) return ApplyOtherStep(operation);
  // Defer the step until the call is judged, because the service handled the call's request first.
  call->others.push_back(&operation);
}

bool SequentialJudge::OnEnding() {
  if (!state_.calls.empty()) {
    for (const Operation* other : std::exchange(state_.calls.back().others, {}))
      ApplyOtherStep(*other);
    RecordDelaysOfCall(state_.calls.back(), last_ns_);
  }
  const bool all_made = std::all_of(steps_left_.begin(), steps_left_.end(), &IsOtherStep);
  if (history_.ending == EndingKind::kFinished && !all_made) return false;
  return JudgeEnding(state_, history_, last_call_);
}

}  // namespace judge
}  // namespace cmapsim
