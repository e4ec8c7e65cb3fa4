#include <algorithm>
#include <climits>
#include <string>
#include <vector>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Counts how often the program turns to the map, with a pause before each time.
int CountRoundsOfCalls(const ProgramOutcome& run) {
  // The trace lacks the calls of some programs, so the length of the run decides.
  if (run.history().calls.empty()) return run.end_ns < kSecond ? 1 : INT_MAX;
  int rounds = 0;
  Nanos last_ns = -kHour;
  for (const Call& call : run.history().calls) {
    if (call.op == Op::kFinalize) continue;
    if (call.begin_ns - last_ns >= 100 * kMillisecond) ++rounds;
    last_ns = call.begin_ns;
  }
  return rounds;
}

// Tells whether a line is an error message for people, and not an answer that a program reads.
bool IsErrorMessage(const Vocabulary& words, const std::string& line) {
  if (words.Says(Topic::kMessage, line)) return true;
  return words.Says(Topic::kError, line) && line.find_first_of("{}=\"#") == line.npos &&
         line.find(": ") != line.npos;
}

bool ChangesMap(const ProgramOutcome& run) {
  return std::ranges::any_of(run.history().calls,
                             [](const Call& call) { return call.Changes() && call.IsOk(); });
}

// Says what the program should have done. Empty: nothing is missing. `hears`: the disturbance does
// not keep changes from it.
std::string MissingAnswer(const Baseline& baseline, const ProgramOutcome& run, bool hears) {
  const LineCounts shown = baseline.OutputLines(run);
  std::vector<std::string> lacking;
  for (const auto& [line, count] : baseline.lines) {
    const std::string masked = baseline.ignored_in_responses.counters.Masked(line);
    const auto is_for = [&masked](const Response& one) { return one.lines.contains(masked); };
    if (!hears && std::ranges::any_of(baseline.responses, is_for)) continue;
    if (!shown.contains(line) && (shown.empty() || baseline.statements.DependsOnMap(line))) {
      lacking.push_back(line);
    }
  }
  return lacking.empty() ? std::string() : TextOfOmission(baseline, lacking);
}

// Tells whether the program's work is to change the map, and it has not.
bool ChangesNothing(const Baseline& baseline, const ProgramOutcome& run) {
  const bool only_sets = std::ranges::none_of(
      baseline.lines, [&](const auto& one) { return baseline.statements.DependsOnMap(one.first); });
  // Check the keys too, because the service may have executed a request that got no reply.
  const bool is_undone = !run.keys.empty() && run.keys != baseline.run.keys;
  return only_sets && is_undone && ChangesMap(baseline.run) && !ChangesMap(run);
}

}  // namespace

MaybeFinding JudgeStatus(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  if (run.ending.status != 0 || baseline.run.ending.status != 0 || !EndsWithoutSignal(baseline))
    return {};
  const DisturbanceMeaning meaning = MeaningOf(trial);
  if (meaning.surprises || meaning.signals) return {};
  const int rounds = CountRoundsOfCalls(baseline.run);
  const bool gives_up = run.end_ns + kSecond < baseline.run.end_ns;
  if (rounds > 2 && !gives_up) return {};

  // Accept a new line that is no error message: it reports the failure as data ("corosync_up 0").
  const auto added = MissingLines(baseline.OutputLines(run), baseline.OutputLines(baseline.run));
  const auto is_message = [&](const std::string& line) {
    return IsErrorMessage(baseline.words, line);
  };
  if (!added.empty() && (rounds > 1 || !std::ranges::all_of(added, is_message))) return {};
  const bool hears = gives_up || (!meaning.service_goes && !meaning.takes_time);
  std::string missing = MissingAnswer(baseline, run, hears);
  if (missing.empty() && (gives_up || baseline.run.end_ns < kSecond) &&
      ChangesNothing(baseline, run)) {
    missing = "does not change any key";
  }
  return missing.empty() ? MaybeFinding() : FindingOfStatusZero(baseline, run, missing);
}

MaybeFinding FindingOfStatusZero(const Baseline& baseline, const ProgramOutcome& run,
                                 const std::string& missing) {
  auto said = MissingLines(CountLines(OwnErrorOutputOf(run), baseline.ignored), baseline.errors);
  const auto added = MissingLines(baseline.OutputLines(run), baseline.OutputLines(baseline.run));
  said.insert(said.end(), added.begin(), added.end());
  // Accept a message that the user has declared as expected output.
  const auto is_expected = [&baseline](const std::string& line) {
    return std::ranges::any_of(baseline.expected.output,
                               [&line](const ExpectedLine& one) { return one.pattern.IsIn(line); });
  };
  if (said.empty() || run.ending.status != 0 || std::ranges::any_of(said, is_expected)) return {};
  return WrongAnswer("the program reports " + QuotedLine(said.front()) + " and " + missing +
                         ", but exits with status 0, which indicates success",
                     kStatusZero, said.front());
}

bool ExitsEarly(const Baseline& baseline, const Trial& trial, const ProgramOutcome& run) {
  const Nanos usual_ns =
      baseline.signal_ns < 0 ? baseline.run.end_ns : LastSignal(PlanOf(baseline, trial));
  return run.ending.kind == EndingKind::kExit && run.end_ns + kSecond < usual_ns;
}

MaybeFinding JudgeLostMulticast(const Baseline& baseline, const Trial& trial,
                                const ProgramOutcome& run) {
  if (trial.size() != 1 || trial.faults.empty() || run.ending != baseline.run.ending) return {};
  const Fault& fault = trial.faults.front();
  if (fault.kind != FaultKind::kServiceMulticastRefuse) return {};
  const auto record = ReadRun(run.trace);
  if (!record || record->counts.kinds[static_cast<size_t>(fault.kind)] != fault.nth) return {};
  const auto said = [&](const ProgramOutcome& one) {
    return CountLines(AllTextOf(one), baseline.ignored);
  };
  if (!LinesNotIn(said(run), said(baseline.run)).empty()) return {};
  return ProgramFinding{FindingKind::kGivesUp,
                        "cpg_mcast_joined returns CS_ERR_TRY_AGAIN, and the program neither "
                        "resends the message nor prints an error"};
}

}  // namespace programs
}  // namespace cmapsim
