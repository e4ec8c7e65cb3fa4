#include <array>
#include <cerrno>
#include <string>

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

}  // namespace

void AddLongRefusal(std::vector<Trial>& trials) { trials.push_back({{kLongRefusal}, {}}); }

MaybeFinding JudgeLongRefusal(const Trial& trial, const ProgramOutcome& run) {
  // An attempt takes about 20 us, and the shortest timeout of poll(2) is a millisecond.
  constexpr Nanos kWithoutPause = 200 * kMicrosecond;
  const std::vector<Injection>& refusals = run.injections();
  if (trial != Trial{{kLongRefusal}, {}} || std::ssize(refusals) < kMostRefusals) return {};
  const Nanos begin_ns = refusals.front().at_ns;
  const Nanos end_ns = refusals.back().at_ns;
  if (end_ns - begin_ns >= kMostRefusals * kWithoutPause ||
      SleepsBetween(run.trace, begin_ns, end_ns))
    return {};
  return ProgramFinding{FindingKind::kSpins,
                        "it tries to connect " + std::to_string(kMostRefusals) +
                            " times without a pause while the service answers CS_ERR_TRY_AGAIN: "
                            "sleep between the attempts",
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
