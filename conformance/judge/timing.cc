#include "conformance/judge/timing.h"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <span>

#include "conformance/judge/concurrent/relations.h"
#include "conformance/judge/function_clauses.h"

namespace cmapsim {
inline namespace judge {
namespace {

bool StopsProcess(int32_t signal) { return signal >= SIGSTOP && signal <= SIGTTOU; }

// Tells whether the rule says nothing from this line on. After a failed call of the host, for
// example, a library may have lost a reply for good.
bool EndsTimingChecks(const Moment& moment) {
  if (moment.kind == Moment::Kind::kMisfit || moment.has_issued_handle) return true;
  if (const Fault* const fault = moment.fault) {
    if (fault->kind == FaultKind::kHostSignal) return StopsProcess(fault->number);
    return !IsInContract(*fault) ||
           (RowOf(fault->kind).OfHost() && fault->kind != FaultKind::kHostDelay);
  }
  return moment.kind == Moment::Kind::kOther &&
         (IsOnlySimulated(*moment.step) ||
          (moment.step->op == Op::kSignal && StopsProcess(moment.step->signal)));
}

bool SharesConnection(const Operation& a, const Operation& b) {
  return &a != &b && !a.ByOther() && !b.ByOther() && a.step->connection == b.step->connection;
}

// Follows the lines up to the return of one call, and adds up the time that the call itself took.
class CallTimer {
 public:
  CallTimer(const History& history, const Operation& call, bool live)
      : history_(history), call_(call), live_(live) {}

  // Returns false if the rule says nothing about the call.
  [[nodiscard]] bool Measure() {
    for (const Moment& moment :
         std::span(history_.moments).first(static_cast<size_t>(call_.returned) + 1)) {
      if (EndsTimingChecks(moment)) return false;
      Advance(moment.event->at_ns);
      Follow(moment);
    }
    return true;
  }

  // The time in which the service was dead, and that in which it could have answered.
  [[nodiscard]] Nanos after_death_ns() const { return after_death_ns_; }
  [[nodiscard]] Nanos unhindered_ns() const { return unhindered_ns_; }

 private:
  void Advance(Nanos now_ns) {
    const Nanos from_ns =
        std::max({std::exchange(now_ns_, now_ns), call_.begun_ns, host_until_ns_});
    if (in_callbacks_ > 0 || now_ns <= from_ns) return;
    after_death_ns_ += std::clamp(dead_until_ns_, from_ns, now_ns) - from_ns;
    const Nanos served_ns = is_stopped_ ? now_ns : std::max(slow_until_ns_, dead_until_ns_);
    unhindered_ns_ +=
        now_ns - (AsksService(call_.step->op) ? std::clamp(served_ns, from_ns, now_ns) : from_ns);
  }

  void Follow(const Moment& moment) {
    using Kind = Moment::Kind;
    if (moment.fault != nullptr) return OnFault(*moment.fault);
    if (moment.kind == Kind::kOther && moment.step->op == Op::kService)
      return OnService(moment.step->action);
    // For a call that frees data, count the callbacks of other threads too: it may wait for them.
    const bool frees = call_.step->op == Op::kTrackDelete || call_.step->op == Op::kFinalize;
    if (moment.operation != call_.index && !frees) return;
    if (moment.kind == Kind::kCallback || moment.kind == Kind::kHandler) ++in_callbacks_;
    if (moment.kind == Kind::kBack) --in_callbacks_;
  }

  void OnService(ServiceAction action) {
    if (action == ServiceAction::kKill) dead_until_ns_ = kNoEnd;
    if (action == ServiceAction::kStart) dead_until_ns_ = 0;
    if (action == ServiceAction::kStart) return;
    is_stopped_ = action == ServiceAction::kStop;
    // Delays that were injected before or during a stop may only start when the service continues.
    slow_until_ns_ = std::max(slow_until_ns_, ExtendDeadline(now_ns_, all_delays_ns_));
  }

  void OnFault(const Fault& fault) {
    const FaultMeaning meaning = MeaningOf(fault.kind);
    // A host delay excuses any call, because the delayed thread may hold any lock.
    if (fault.kind == FaultKind::kHostDelay)
      host_until_ns_ = ExtendDeadline(host_until_ns_, fault.delay_ns);
    if (meaning == FaultMeaning::kKills) OnService(ServiceAction::kKill);
    if (meaning == FaultMeaning::kRestarts)
      dead_until_ns_ = ExtendDeadline(now_ns_, fault.delay_ns);
    if (meaning == FaultMeaning::kStops) is_stopped_ = true;
    if (!HoldsUpService(fault)) return;
    all_delays_ns_ = std::min(all_delays_ns_ + std::min(fault.delay_ns, kNoEnd), kNoEnd);
    slow_until_ns_ = ExtendDeadline(slow_until_ns_, fault.delay_ns);
  }

  [[nodiscard]] bool HoldsUpService(const Fault& fault) const {
    // A real daemon does nothing else while it delays a connection, so any live call is held up.
    if (RowOf(fault.kind).Delays(FaultCounts::kConnections))
      return live_ || MakesConnection(call_.step->op);
    if (!RowOf(fault.kind).Delays(FaultCounts::kRequests))
      return MeaningOf(fault.kind) == FaultMeaning::kPauses;
    // The delayed reply may belong to any earlier request of the connection, even a timed-out one.
    const auto is_late = [&](const Operation& other) {
      return SharesConnection(other, call_) && AsksService(other.step->op) &&
             other.called < call_.called && (other.returned > call_.called || !other.Ok());
    };
    return std::ranges::any_of(history_.operations, is_late);
  }

  [[nodiscard]] Nanos ExtendDeadline(Nanos since_ns, Nanos duration_ns) const {
    return std::min(std::max(since_ns, now_ns_) + std::min(duration_ns, kNoEnd), kNoEnd);
  }

  static constexpr Nanos kNoEnd = INT64_MAX / 4;

  const History& history_;
  const Operation& call_;
  const bool live_;
  Nanos now_ns_ = 0;
  int32_t in_callbacks_ = 0;
  bool is_stopped_ = false;
  Nanos dead_until_ns_ = 0;
  Nanos slow_until_ns_ = 0;  // of the service, for this call
  Nanos all_delays_ns_ = 0;
  Nanos host_until_ns_ = 0;
  Nanos after_death_ns_ = 0;
  Nanos unhindered_ns_ = 0;
};

// Tells whether a defect that is known of corosync may have kept the reply from a request.
bool MayLackReply(const History& history, const Operation& request, bool live) {
  constexpr uint32_t kLongestReply = 1 << 20;
  if (request.step->buffer_size.value_or(0) >= kLongestReply) return true;
  bool tracks = false;
  for (const Operation& other : history.operations) {
    if (other.called > request.returned) break;
    // Two concurrent requests over one handle can receive each other's reply.
    if (SharesConnection(other, request) && AsksService(other.step->op) &&
        other.returned > request.called) {
      return true;
    }
    // Over sockets, the daemon tries for a second to send each event to a closed connection.
    tracks = tracks || other.step->op == Op::kTrackAdd;
    if (live && tracks && other.step->op == Op::kFinalize &&
        history.plan->transport == Transport::kSocket) {
      return true;
    }
  }
  return false;
}

bool MustReturnPromptly(const Operation& call) {
  const Step& step = *call.step;
  const auto is_signal = [](const Hit& hit) { return hit.fault->kind == FaultKind::kHostSignal; };
  if (!std::ranges::all_of(call.hits.faults, is_signal)) return false;
  if (step.op != Op::kDispatch) return AsksService(step.op);
  return IsDispatchType(step.mode) && !MayWait(step.mode, /*callbacks=*/0);
}

std::optional<Observation> JudgeTime(const History& history, const Operation& call, bool live) {
  const Step& step = *call.step;
  CallTimer timer(history, call, live);
  if (step.raw_handle || !timer.Measure()) return std::nullopt;
  Observation seen = {.clause = ClauseOf(step),
                      .situation = {},
                      .outcome = "waited",
                      .conformity = Conformity::kDeparts,
                      .step = step.id,
                      .detail = {},
                      .operation = static_cast<int32_t>(call.index.number())};
  if (timer.after_death_ns() > kLongestCall) {
    if (const std::string_view dead = FunctionClauses(step.op).dead; !dead.empty())
      seen.clause = dead;
    seen.detail =
        fmt::format("the call continued for {} after the service died; expected at most {}",
                    FormatDuration(timer.after_death_ns()), FormatDuration(kLongestCall));
    // If another thread dispatches on the same connection, use the situation and the outcome of a
    // dispatch that never notices the service's death, so that one expectation covers both.
    const auto is_rival = [&](const Operation& other) {
      return SharesConnection(other, call) && other.step->op == Op::kDispatch &&
             other.task != call.task && other.returned > call.called;
    };
    if (step.op == Op::kDispatch && std::ranges::any_of(history.operations, is_rival)) {
      seen.situation = SituationId::kSeveralTasks;
      seen.outcome = "blocked";
    }
    return seen;
  }
  if (!MustReturnPromptly(call) || timer.unhindered_ns() <= kLongestCall) return std::nullopt;
  if (AsksService(step.op) && MayLackReply(history, call, live)) return std::nullopt;
  seen.detail = fmt::format("the call took {}, not counting injected delays; expected at most {}",
                            FormatDuration(timer.unhindered_ns()), FormatDuration(kLongestCall));
  return seen;
}

}  // namespace

void JudgeTimes(const History& history, const JudgeOptions& options,
                std::vector<Observation>& observations) {
  if (options.live && !options.in_world) return;
  const auto first_death = std::ranges::find_if(history.moments, &IsKill) - history.moments.begin();
  for (const Operation& call : history.operations) {
    if (call.Took() <= kLongestCall || call.ByOther() || !IsLibraryCall(call.step->op)) continue;
    if (call.returned < first_death && !MustReturnPromptly(call)) continue;
    const auto has_departed = [&call](const Observation& seen) {
      return seen.conformity == Conformity::kDeparts && seen.aspect == ObservationTopic::kResult &&
             seen.step == call.step->id;
    };
    auto seen = JudgeTime(history, call, options.live);
    if (seen && std::ranges::none_of(observations, has_departed))
      observations.push_back(*std::move(seen));
  }
}

}  // namespace judge
}  // namespace cmapsim
