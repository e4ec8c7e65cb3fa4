#include <array>
#include <cerrno>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/programs/runs/processes.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Fault kLongRefusal = {
    .kind = FaultKind::kServiceAcceptRefuse, .nth = 1, .number = EAGAIN, .delay_ns = 30 * kSecond};

// An attempt takes about 20 us, and the shortest timeout of poll(2) is a millisecond.
constexpr Nanos kWithoutPause = 200 * kMicrosecond;

// Tells whether the program sleeps between these two instants.
bool SleepsBetween(std::string_view trace, Nanos begin_ns, Nanos end_ns) {
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const Nanos at_ns = ParseNumber<Nanos>(line.time).value_or(0);
    if (at_ns > end_ns) break;
    const auto call = line.mark == '|' ? ParseLibcCall(line.Word(0)) : std::nullopt;
    if (at_ns > begin_ns && call && IsSleepCall(*call)) return true;
  }
  return false;
}

// Returns the trace lines at which the attempts of the last thread that tries to connect end, each
// with whether it got CS_ERR_TRY_AGAIN.
std::map<int64_t, bool> AttemptsOfLastThread(const ProgramOutcome& run) {
  std::map<int64_t, bool> attempts;
  std::optional<std::string_view> thread;
  const std::vector<Call>& calls = run.history().calls;
  for (auto call = calls.rbegin(); call != calls.rend(); ++call) {
    if (!MakesConnection(call->op) || thread.value_or(call->thread) != call->thread) continue;
    thread = call->thread;
    attempts[call->end_line] = call->result == "CS_ERR_TRY_AGAIN";
  }
  // The trace has no calls of the other services' libraries, and so does not show their threads.
  const std::string_view counts = SummaryIn(run.trace, "counts");
  if (thread || !NumberIn(counts, "connect") || NumberIn(counts, "pthread_create") ||
      !ClientsIn(run.trace).empty()) {
    return attempts;
  }
  for (const Injection& refusal : run.injections()) attempts[refusal.line] = true;
  return attempts;
}

bool IsWaitingCall(std::string_view call) {
  const auto has = [call](std::string_view part) { return call.find(part) != call.npos; };
  return has("sleep") || has("wait") || has("poll") || has("select");
}

// Tells whether the program has waited if time has moved so much before the line of this call. Time
// moves for each kind of wait, even one that has no line. It also moves for work when the program
// reads a clock, and by a microsecond for sched_yield, which has no line.
//
// syslog reads the clock and has no line either, so each message explains one short step of time.
// `messages` counts those that have not yet explained one. So in a program that logs, a wait below
// kWithoutPause that has no line, such as a direct futex call, may be missed. With the real
// corosync no messages are captured, so a call of syslog counts as a pause.
bool IsPause(std::string_view call, Nanos took_ns, int64_t& messages) {
  if (took_ns == 0 || call == "clock_gettime" || call == "gettimeofday" || call == "time")
    return false;
  if (IsWaitingCall(call) || took_ns >= kWithoutPause) return true;
  return took_ns > kMicrosecond && --messages < 0;
}

// Counts the refused attempts after the last pause. A wait for the service's answer is no pause.
int64_t CountHastyAttempts(const ProgramOutcome& run) {
  const std::map<int64_t, bool> attempts = AttemptsOfLastThread(run);
  if (attempts.contains(INT64_MAX)) return 0;  // it is still trying
  int64_t count = 0;
  int64_t messages = run.log_messages;
  bool has_paused = false;
  bool awaits_answer = false;
  Nanos before_ns = 0;
  Nanos attempt_ns = 0;
  std::string_view trace = run.trace;
  for (int64_t number = 1; !trace.empty(); ++number) {
    const TraceLine line = TakeLine(trace);
    const Nanos now_ns = ParseNumber<Nanos>(line.time).value_or(0);
    const std::string_view call = line.Word(line.Word(0) == "in" ? 2 : 0);
    const Nanos took_ns = now_ns - std::exchange(before_ns, now_ns);
    if (!awaits_answer && IsPause(call, took_ns, messages)) has_paused = true;
    awaits_answer = call == "connect" || (awaits_answer && call != "close" && line.mark != '<');
    if (call == "corosync" && line.Word(1) == "accepts") count = 0;
    const auto attempt = attempts.find(number);
    if (attempt == attempts.end()) continue;
    if (std::exchange(has_paused, false) || now_ns - attempt_ns >= kWithoutPause) count = 0;
    count = attempt->second ? count + 1 : 0;
    attempt_ns = now_ns;
  }
  return count;
}

}  // namespace

void AddLongRefusal(std::vector<Trial>& trials) { trials.push_back({{kLongRefusal}, {}}); }

MaybeFinding JudgeLongRefusal(const Trial& trial, const ProgramOutcome& run) {
  const std::vector<Injection>& refusals = run.injections();
  if (trial != Trial{{kLongRefusal}, {}} || std::ssize(refusals) < kMostRefusals) return {};
  const Nanos begin_ns = refusals.front().at_ns;
  const Nanos end_ns = refusals.back().at_ns;
  if (end_ns - begin_ns >= kMostRefusals * kWithoutPause ||
      SleepsBetween(run.trace, begin_ns, end_ns))
    return {};
  return ProgramFinding{FindingKind::kSpins,
                        "the program tries to connect " + std::to_string(kMostRefusals) +
                            " times without a pause while the service returns CS_ERR_TRY_AGAIN; "
                            "sleep between attempts",
                        "connects"};
}

MaybeFinding JudgeHastyRetries(const Trial& trial, const ProgramOutcome& run) {
  constexpr int64_t kFewestAttempts = 10;
  const int64_t attempts = trial == Trial{{kLongRefusal}, {}} ? CountHastyAttempts(run) : 0;
  if (attempts < kFewestAttempts) return {};
  return ProgramFinding{FindingKind::kHasty,
                        "the program tries to connect " + std::to_string(attempts) +
                            " times without a pause while the service returns CS_ERR_TRY_AGAIN, "
                            "and then gives up; sleep between attempts",
                        "connects"};
}

void AddDeathsAfterReplies(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kMostDeaths = 8;
  constexpr Nanos kHeldUp = 20 * kMillisecond;
  const size_t before = trials.size();
  std::array<int64_t, kLibcCallCount> counts{};
  // Over sockets, the first wait after a request is for the reply, so the event needs a second.
  const int waits_to_event = baseline.plan.transport == Transport::kSocket ? 2 : 1;
  int waits_left = 0;
  Nanos asked_ns = 0;
  for (std::string_view trace = baseline.run.trace;
       !trace.empty() && trials.size() < before + kMostDeaths;) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|') continue;
    const Nanos at_ns = ParseNumber<Nanos>(line.time).value_or(0);
    if (line.Word(0) == "service") {
      waits_left = waits_to_event;
      asked_ns = at_ns;
    }
    const auto call = ParseLibcCall(line.Word(0));
    if (!call || (EffectsOf(*call) & kReportsReadiness) == 0) continue;
    const int64_t nth = ++counts[static_cast<size_t>(*call)];
    // Only a wait that finds an event right after a reply counts; other trials cover idle waits.
    if (--waits_left != 0 || NumberIn(line.rest, "result").value_or(0) <= 0 ||
        at_ns - asked_ns >= kHeldUp / 2) {
      continue;
    }
    trials.push_back(
        {{{.kind = FaultKind::kHostDelay, .call = *call, .nth = nth, .delay_ns = kHeldUp}},
         {ServiceAt(ServiceAction::kKill, at_ns + kHeldUp / 2)}});
  }
}

}  // namespace programs
}  // namespace cmapsim
