#include "conformance/generate/rehearsal.h"

#include <algorithm>
#include <numeric>

#include "conformance/generate/script.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace generate {
namespace {

// The calls that one wait may cost. Few cases have a slow reply, so that may cost more.
constexpr int64_t kCallsOfDispatch = 20'000;
constexpr int64_t kCallsOfRequest = 200'000;

Plan PlanWithWaitingDispatch(int32_t mode, Nanos wait_ns) {
  Plan plan;
  Step track = suite::TrackAdd(0, "test.a", kTrackAdd);
  track.on_callback.push_back({.nth = 0, .steps = {suite::Finalize()}});
  plan.steps = {suite::Initialize(), std::move(track),
                suite::ByPeer(suite::Set("test.a", suite::Small(1)), wait_ns),
                suite::Dispatch(mode)};
  NumberSteps(plan);
  return plan;
}

Plan PlanWithWaitingRequest(Nanos wait_ns) {
  Plan plan;
  plan.faults = {{.kind = FaultKind::kServiceReplyDelay, .delay_ns = wait_ns}};
  plan.steps = {suite::Initialize(), suite::Set("test.a", suite::Small(1))};
  NumberSteps(plan);
  return plan;
}

// Returns the longest wait that costs at most `most` calls, in a round number.
Nanos LongestWait(const RehearseFn& rehearse, const std::function<Plan(Nanos)>& waiting,
                  int64_t most, Nanos enough_ns) {
  const auto calls_of = [&](Nanos wait_ns) -> std::optional<int64_t> {
    const auto ran = rehearse(waiting(wait_ns));
    return ran ? std::optional(ran->Calls()) : std::nullopt;
  };
  const auto without = calls_of(1);
  // Try the short wait first, because the long one costs too much if the library wakes often.
  for (const Nanos wait_ns : {kSecond, 600 * kSecond}) {
    const auto with = without ? calls_of(wait_ns) : std::nullopt;
    if (!with) break;
    const int64_t calls = *with - *without;
    if (calls <= 0 || (wait_ns == kSecond && calls < 100)) continue;
    const Nanos longest_ns = wait_ns / calls * most;
    if (longest_ns >= enough_ns) break;
    for (const Nanos unit_ns : {kDay, kHour, 60 * kSecond, kSecond, kMillisecond}) {
      if (longest_ns >= unit_ns) return longest_ns / unit_ns * unit_ns;
    }
  }
  return WaitLimits::kNone;
}

// Only the returns of sleeps have such a field.
bool MemoryGrew(std::string_view trace) {
  for (const std::string_view unit : {"bytes", "blocks"}) {
    const std::string start = " CS_OK " + std::string(unit) + "=";
    const size_t first = trace.find(start);
    if (first == trace.npos) continue;
    const auto amount_at = [&](size_t at) {
      return NumberIn(trace.substr(at, trace.find('\n', at) - at), unit);
    };
    return amount_at(trace.rfind(start)) > amount_at(first);
  }
  return false;
}

void ShortenSteps(std::vector<Step>& steps, const WaitLimits& limits) {
  for (Step& step : steps) {
    // A request may be waiting while the service is stopped, so the step that continues the
    // service must also keep within `request_ns`.
    const Nanos most_ns = step.op == Op::kService && step.action == ServiceAction::kContinue
                              ? std::min(limits.request_ns, limits.dispatch_ns)
                              : limits.dispatch_ns;
    if (step.after_ns) step.after_ns = std::min(*step.after_ns, most_ns);
    for (Reaction& reaction : step.on_callback) ShortenSteps(reaction.steps, limits);
  }
}

}  // namespace

int64_t Rehearsal::Calls() const {
  return std::accumulate(counts.calls.begin(), counts.calls.end(), int64_t{0});
}

std::optional<Rehearsal> ReadRehearsal(std::string_view trace) {
  const auto ending = EndingOf(trace);
  if (!ending) return std::nullopt;
  Rehearsal ran = {.counts = {},
                   .end_ns = ending->at_ns,
                   .finished = ending->kind == EndingKind::kFinished,
                   .trace_bytes = std::ssize(trace)};
  if (!ran.finished && ending->kind != EndingKind::kDeadlock &&
      ending->kind != EndingKind::kStall) {
    return std::nullopt;
  }
  ran.memory_grew = MemoryGrew(trace);
  ReadOccurrences(SummaryIn(trace, "counts"), ran.counts);
  ReadOccurrences(SummaryIn(trace, "reached"), ran.counts);
  return ran;
}

void WaitLimits::Shorten(Plan& plan) const {
  const Nanos least_ns = std::min(dispatch_ns, request_ns);
  if (least_ns == kNone) return;
  ShortenSteps(plan.steps, *this);
  for (Task& task : plan.tasks) ShortenSteps(task.steps, *this);
  for (Fault& fault : plan.faults) {
    const bool of_events = fault.kind == FaultKind::kServiceEventDelay;
    fault.delay_ns = std::min(fault.delay_ns, of_events ? dispatch_ns : request_ns);
  }
  if (least_ns < kDefaultHorizon) plan.horizon_ns = std::max(least_ns, 10 * kSecond);
}

WaitLimits MeasureWaits(const RehearseFn& rehearse) {
  WaitLimits limits;
  for (const int32_t mode : {kDispatchOne, kDispatchBlocking}) {
    const auto waiting = [mode](Nanos wait_ns) { return PlanWithWaitingDispatch(mode, wait_ns); };
    limits.dispatch_ns = std::min(
        limits.dispatch_ns, LongestWait(rehearse, waiting, kCallsOfDispatch, suite::kLongestDelay));
  }
  limits.request_ns = LongestWait(rehearse, &PlanWithWaitingRequest, kCallsOfRequest, kDay);
  return limits;
}

}  // namespace generate
}  // namespace cmapsim
