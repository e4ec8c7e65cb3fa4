#include "conformance/programs/runs/subject.h"

#include <algorithm>
#include <csignal>
#include <string_view>

#include "conformance/programs/judges/expected.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/call_site.h"
#include "conformance/programs/runs/vocabulary.h"
#include "conformance/programs/trials/uninjectable.h"
#include "conformance/search/findings/finding.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Monitoring checks report their failures on standard output.
std::string LastLine(const ProgramOutcome& run) {
  for (const std::string& text : {run.errors, run.output}) {
    const auto lines = SplitLines(Trimmed(text, " \t\r\n"));
    if (!lines.empty()) return " after printing \"" + lines.back() + "\"";
  }
  return {};
}

// A program that looks for systemd may not need it, so this only follows other advice.
std::string AdviceOnSystemd(const ProgramOutcome& run) {
  if (!run.seeks_systemd) return {};
  return ". The program also looks for systemd, which does not run in the sandbox. If it needs "
         "systemd, put a systemctl stub in its PATH; see \"Scripts that ask systemd\" in "
         "docs/guides/programs.md";
}

// Continues the sentence that says with which unexpected status the program exits.
std::string AdviceOnExit(const ProgramOutcome& run, const std::vector<int>& exits) {
  if (Vocabulary().Says(Topic::kTerminal, run.errors + "\n" + run.output)) {
    return "; it needs a terminal, which the sandbox does not have. Run it non-interactively, and "
           "pass its input as steps in a --plan";
  }
  // A script that stops at systemd has not asked for any key.
  const bool may_need_keys = !run.seeks_systemd || HasServiceRequest(run.trace);
  if (run.errors.empty() && run.output.empty()) {
    return std::string(" without a message; it may need arguments") +
           (may_need_keys ? ", a --plan with its keys, or a terminal (the sandbox has none)"
                          : " or a terminal (the sandbox has none)") +
           ". If this status is correct, use --expect-exit=N";
  }
  return "; expected " + ExitsText(exits) + ". Give it " +
         (may_need_keys ? "a --plan with the keys" : "the arguments") +
         " that it needs, or use --expect-exit=N";
}

}  // namespace

bool HasServiceRequest(std::string_view trace) {
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' && ParseOp(line.Word(1))) return true;
    if (line.mark == '|' && line.Word(0) == "service") return true;
  }
  return false;
}

std::string HowItEnds(const Plan& plan, const ProgramOutcome& run) {
  const auto has_ended_it = [&run](const Step& step) {
    return step.op == Op::kSignal && step.signal == run.ending.signal &&
           step.after_ns.value_or(0) <= run.end_ns;
  };
  if (run.ending.status) return "exits with status " + std::to_string(*run.ending.status);
  if (std::ranges::none_of(plan.steps, has_ended_it))
    return "ends with \"" + run.ending.text + "\"";
  return "is terminated by the " + SignalName(*run.ending.signal) + " that cmapsim sends";
}

bool EndsItself(const ProgramOutcome& run) {
  const auto kind = run.ending.kind;
  return kind != EndingKind::kDeadlock && kind != EndingKind::kStall && kind != EndingKind::kUntil;
}

std::string WhyUnfit(const ProgramOutcome& run, const std::vector<int>& exits) {
  if (!run.corosync_failed.empty()) {
    constexpr size_t kMostShown = 8000;
    return "corosync itself fails even without faults:\n" + WithoutMiddle(run.errors, kMostShown);
  }
  if (const std::string function = HangingFunctionIn(run); !function.empty()) {
    return "the program hangs even without faults: " + function +
           " does not return; `cmapsim run --trace=FILE` shows what it waits for";
  }
  if (IsListed(run.ending.status, exits)) return {};
  const SanitizerReport* const report = SanitizerErrorOf(run);
  if (report != nullptr && run.ending.kind == EndingKind::kExit)
    return "the program fails even without faults: a sanitizer reports " + report->summary;
  std::string fails =
      "the program fails even without faults: it " + HowItEnds({}, run) + LastLine(run);
  if (!run.lacking_call.empty()) {
    fails += "; the sandbox does not support the system call " + run.lacking_call +
             ", which returned ENOSYS";
  }
  if (run.lacks_votequorum && EndsItself(run)) return fails + "; " + std::string(kWhyNoVotequorum);
  if (run.ending.kind == EndingKind::kExit)
    return fails + AdviceOnExit(run, exits) + AdviceOnSystemd(run);
  if (run.ending.signal == SIGTERM) return {};  // the program has no handler
  return EndsItself(run) ? fails : "";
}

std::string HangingFunctionIn(const ProgramOutcome& run) {
  constexpr Nanos kLong = 30 * kSecond;
  // A program that has exited does not hang, even if one of its requests got no answer.
  if (run.ending.kind == EndingKind::kExit) return {};
  const bool is_deadlock = run.ending.kind == EndingKind::kDeadlock;
  for (const Call& call : run.history().calls) {
    if (call.end_ns != INT64_MAX || call.op == Op::kDispatch) continue;
    if (is_deadlock || run.end_ns - call.begin_ns >= kLong) {
      return FunctionOf(call.op);
    }
  }
  // For services other than CMAP a trace shows only requests, so the call stack names the function.
  const std::string function = SiteOf(run.where).function;
  if (EndsItself(run) || function.empty() || function.ends_with("_dispatch")) return {};
  Nanos asked_ns = 0;
  for (std::string_view trace = run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (line.Word(0) == "service" || line.Word(0) == "connect") {
      asked_ns = ParseNumber<Nanos>(line.time).value_or(0);
    }
  }
  return is_deadlock || run.end_ns - asked_ns >= kLong ? function : "";
}

bool HangsInCallback(const ProgramOutcome& run) {
  constexpr Nanos kLong = 30 * kSecond;
  int open = 0;
  Nanos last_call_ns = 0;
  for (std::string_view trace = run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    open += line.mark == '!' ? 1 : line.mark == '~' ? -1 : 0;
    if (line.mark == '!' || (line.mark == '|' && ParseLibcCall(line.Word(0))))
      last_call_ns = ParseNumber<Nanos>(line.time).value_or(0);
  }
  return open > 0 && run.end_ns - last_call_ns >= kLong;
}

std::string TracebackIn(const ProgramOutcome& run) {
  for (const std::string& line : SplitLines(run.errors)) {
    if (Vocabulary().Says(Topic::kTraceback, line)) return line;
  }
  return {};
}

std::string AdviceForServers() {
  return "it waits for requests on a socket, but receives none. To test a server, run the sweep on "
         "a script that starts and queries it (see \"Servers\" in docs/guides/programs.md). For "
         "example: sh -c 'PROGRAM & trap \"kill $!\" EXIT; sleep 1; curl -fsS "
         "localhost:PORT/metrics'";
}

std::string WhyUnused(const ProgramOutcome& run) {
  if (HasServiceRequest(run.trace)) return {};
  if (run.lacks_votequorum) return std::string(kWhyNoVotequorum);
  if (run.listens) return "the program never calls libcmap: " + AdviceForServers();
  return "the program never calls libcmap, so no CMAP fault can affect it; check its arguments and "
         "the --plan. If it is a daemon, run it in the foreground" +
         AdviceOnSystemd(run);
}

std::vector<std::string> NotesAbout(const ProgramOutcome& run) {
  std::vector<std::string> notes;
  if (!run.leaks.empty()) {
    const std::string place = PlaceOf(run.leaks.front().stack);
    notes.push_back(
        "LeakSanitizer reports " + Count(run.leaks.size(), "leak") + " even without faults" +
        (place.empty() ? "" : ", the first in " + place) +
        "; only additional leaks count as findings. Use `cmapsim run` to see the full report");
  }
  if (run.lacks_votequorum) {
    notes.push_back(std::string(kWhyNoVotequorum));
  } else if (!HasServiceRequest(run.trace)) {
    notes.push_back(WhyUnused(run));
  }
  if (const UninjectableFaults untested = UninjectableFaultsOf(run); !untested.faults.empty())
    notes.push_back(untested.names + " faults were not tested, because " + untested.reason);
  return notes;
}

}  // namespace programs
}  // namespace cmapsim
