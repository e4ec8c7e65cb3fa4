#include "conformance/programs/subject.h"

#include <algorithm>
#include <string_view>

#include "conformance/programs/judges/expected.h"
#include "conformance/programs/lines.h"
#include "sim/core/match/pattern.h"
#include "sim/trace/ending.h"
#include "sim/trace/line.h"

namespace cmapsim::inline programs {
namespace {

std::string LastLine(std::string_view text) {
  const auto lines = SplitLines(text);
  return lines.empty() ? std::string() : ": " + lines.back();
}

bool AsksService(std::string_view trace) {
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' || (line.mark == '|' && line.Word(0) == "service")) return true;
  }
  return false;
}

std::string Refused(const ProgramOutcome& run) {
  return "it was refused corosync's " + run.refused +
         ": only cmap is simulated; --corosync gives it all services";
}

bool AsksForTerminal(const ProgramOutcome& run) {
  static const Pattern terminal =
      *Pattern::Parse("[Tt]erminal|\\<(tty|TTY|TERM)\\>|Inappropriate ioctl");
  return terminal.IsIn(run.errors) || terminal.IsIn(run.output);
}

}  // namespace

bool EndsItself(const ProgramOutcome& run) {
  const auto kind = ParseEnding(run.ending);
  return kind != EndingKind::kDeadlock && kind != EndingKind::kStall && kind != EndingKind::kUntil;
}

std::string WhyUnfit(const ProgramOutcome& run, const std::vector<int>& exits) {
  if (!run.corosync_failed.empty()) {
    return "corosync itself fails without any fault:\n" +
           run.errors.substr(std::min(run.errors.find("cmapsim: corosync on "), run.errors.size()));
  }
  if (IsExpectedExit(exits, run.ending)) return {};
  const std::string fails = "it fails without any fault: " + run.ending + LastLine(run.errors);
  if (!run.refused.empty() && EndsItself(run)) return fails + "; " + Refused(run);
  if (ParseEnding(run.ending) == EndingKind::kExit) {
    if (AsksForTerminal(run)) {
      return fails +
             "; it needs a terminal, and has none here: give it options for scripts, and "
             "its input as steps of a --plan";
    }
    if (run.errors.empty() && run.output.empty()) {
      return fails +
             " without a word; it may need arguments, a terminal, which is not there, or a "
             "--plan with its keys; if this is right, say --expect-exit=N";
    }
    return fails + "; expected " + ExitsText(exits) +
           ". Give it a --plan with the keys that it needs, or say --expect-exit=N";
  }
  if (run.ending == "crash SIGTERM") return {};  // the program has no handler
  return EndsItself(run) ? fails : "";
}

std::vector<std::string> NotesAbout(const ProgramOutcome& run) {
  if (!run.refused.empty()) return {Refused(run)};
  if (AsksService(run.trace)) return {};
  return {
      "it never calls libcmap, so that only faults of the machine strike it: give it the arguments "
      "with which it does, and keep a daemon in the foreground"};
}

}  // namespace cmapsim::programs
