#include "conformance/programs/trials/daemon_trials.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <iterator>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/programs/runs/daemon_life.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr Nanos kGone = 20 * kSecond;
constexpr Nanos kSynchronises = 2 * kSecond;

Step SyncStepAt(Nanos at_ns) {
  Step step = StepAt(Op::kSync, at_ns);
  step.duration_ns = kSynchronises;
  return step;
}

// Another client connects and ends. The last node of the cluster dies and comes back.
void AddOtherMembers(const Baseline& baseline, Nanos calm_ns, std::vector<Trial>& trials) {
  Step comes = StepAt(Op::kInitialize, calm_ns);
  Step goes = StepAt(Op::kFinalize, calm_ns + 5 * kSecond);
  comes.by = goes.by = Actor::kPeer;
  comes.peer = goes.peer = 1;
  trials.push_back({{}, {comes, goes}});
  Step leaves = StepAt(Op::kMember, calm_ns);
  for (const std::string& line : SplitLines(baseline.run.keys)) {
    std::string_view rest = line;
    const std::string_view key = TakeWord(rest);
    if (key.starts_with("nodelist.node.") && key.ends_with(".nodeid") &&
        key != "nodelist.node.0.nodeid") {
      leaves.node = ParseNumber<uint32_t>(rest.substr(rest.find(':') + 1)).value_or(0);
    }
  }
  if (leaves.node == 0) return;
  Step joins = leaves;
  leaves.joined = false;
  joins.after_ns = calm_ns + kGone;
  trials.push_back({{}, {leaves, joins}});
}

Fault FaultThatKills(std::string_view program, LibcCall call, int64_t nth) {
  Fault death = {.kind = FaultKind::kHostSignal, .call = call, .nth = nth, .number = SIGKILL};
  program.copy(death.process.data(), death.process.size() - 1);
  return death;
}

// Adds trials that kill each other long-lived program: in its last wait before `calm_ns`, and at
// each of its first messages.
void AddKillsOfOtherPrograms(const Baseline& baseline, Nanos calm_ns, std::vector<Trial>& trials) {
  using enum LibcCall;
  constexpr int64_t kMostMessages = 6;  // for each function in kMessages
  constexpr std::array kMessages = {accept, connect, recv, recvmsg, send, sendmsg};
  const auto waits = [](LibcCall call) {
    constexpr std::array kSleeps = {nanosleep, clock_nanosleep, usleep,       sleep,
                                    pause,     sigsuspend,      sigtimedwait, sigwaitinfo};
    return (EffectsOf(call) & kReportsReadiness) != 0 || std::ranges::count(kSleeps, call) > 0;
  };
  const ProcessSample census = baseline.daemon->CensusAt(baseline.signal_ns);
  const auto stays = [&census](std::string_view name) {
    constexpr size_t kNameOfProcess = 15;  // Linux truncates a process's name to this length
    return census.alive.contains(std::string(name.substr(0, kNameOfProcess)));
  };
  std::map<std::pair<std::string_view, LibcCall>, int64_t> counts;
  std::map<std::string_view, Fault> last;
  std::vector<Trial> early;
  for (std::string_view trace = baseline.run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    const std::string_view name = line.Word(1);
    if (line.Word(0) == "program" && line.Word(2) == "first") last.erase(name);
    // A wait that never ends has no line in the trace, so take it from the program's summary.
    if (line.Word(0) == "program" && line.Word(2) == "later" && stays(name)) {
      for (std::string_view fields = line.rest; !fields.empty();) {
        const LibcCall call = ParseLibcCall(TakeField(fields).name).value_or(kCount);
        if (call != kCount && waits(call)) last.emplace(name, FaultThatKills(name, call, 1));
      }
    }
    if (line.Word(0) != "in" || ParseNumber<Nanos>(line.time).value_or(0) >= calm_ns) continue;
    const LibcCall call = ParseLibcCall(line.Word(2)).value_or(kCount);
    if (call == kCount || !stays(name)) continue;
    const Fault death = FaultThatKills(name, call, ++counts[{name, call}]);
    if (waits(call)) last[name] = death;
    if (death.nth <= kMostMessages && std::ranges::count(kMessages, call) > 0) {
      early.push_back({{death}, {}});
    }
  }
  for (const auto& [name, death] : last) trials.push_back({{death}, {}});
  // Keep only the programs in `last`. That leaves out the program of the first process: a fault
  // selects processes by their program, so it would kill the first process itself.
  std::ranges::copy_if(early, std::back_inserter(trials), [&last](const Trial& trial) {
    return last.contains(trial.faults.front().process.data());
  });
}

}  // namespace

Nanos EndSignalOf(const Plan& plan) {
  return LastTime(plan.steps, [](const Step& step) {
    return IsSignal(step) && (step.signal == SIGTERM || step.signal == SIGINT);
  });
}

void PostponeDaemonEndTo(Plan& plan, Nanos at_ns) {
  const Nanos signal_ns = EndSignalOf(plan);
  if (signal_ns < 0 || at_ns <= signal_ns) return;
  for (Step& step : plan.steps) {
    const bool is_last = IsChange(step) && TimeOf(step) >= signal_ns - kLastChanges;
    if (is_last || TimeOf(step) >= signal_ns) step.after_ns = TimeOf(step) + at_ns - signal_ns;
  }
  plan.horizon_ns += at_ns - signal_ns;
}

std::vector<Trial> OutagesOfDaemon(const Baseline& baseline) {
  using enum ServiceAction;
  const Nanos calm_ns = std::min(baseline.signal_ns, kDaemonsTime) / 2;
  const auto outage = [calm_ns](int number, Nanos gone_ns) {
    const Nanos begin_ns = calm_ns + 2 * kGone * number;
    return std::vector<Step>{ServiceAt(kKill, begin_ns), ServiceAt(kStart, begin_ns + gone_ns)};
  };
  Trial thrice;
  for (int number = 0; number < 3; ++number) {
    for (Step& step : outage(number, kGone)) thrice.steps.push_back(std::move(step));
  }
  std::vector<Trial> trials = {
      {{}, outage(0, kGone)},
      {{}, outage(0, kMillisecond)},
      thrice,
      {{}, {ServiceAt(kKill, calm_ns)}},
      {{}, {ServiceAt(kStop, calm_ns), ServiceAt(kContinue, calm_ns + kDaemonsTime)}},
      {{}, {SyncStepAt(0)}},
      {{},
       {ServiceAt(kKill, calm_ns), ServiceAt(kStart, calm_ns + kMillisecond),
        SyncStepAt(calm_ns + kSecond / 2)}},
      {{}, {ServiceAt(kKill, 0), ServiceAt(kStart, kGone)}}};
  AddOtherMembers(baseline, calm_ns, trials);
  AddKillsOfOtherPrograms(baseline, calm_ns, trials);
  return trials;
}

}  // namespace programs
}  // namespace cmapsim
