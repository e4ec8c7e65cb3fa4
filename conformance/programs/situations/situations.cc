#include "conformance/programs/situations/situations.h"

#include <string_view>
#include <utility>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {

MaybeFinding JudgeHandlesWithoutFault(const ProgramOutcome& run) {
  if (run.misuses.empty()) return {};
  const HandleMisuse& first = run.misuses.front();
  ProgramFinding finding = {first.is_closed ? FindingKind::kMisuses : FindingKind::kUnknownHandle,
                            "even without faults, " + first.sentence, "without a fault"};
  std::string_view trace = run.trace;
  for (int64_t number = 1; !trace.empty() && finding.line == 0; ++number) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>' && line.Word(0) == first.call) finding.line = number;
  }
  return finding;
}

// The id of a finding can depend on this order, so a new situation goes to the end.
std::vector<Trial> TrialsOfSituations(const Baseline& baseline) {
  std::vector<Trial> trials;
  if (!baseline.daemon) {
    AddRepetitions(baseline, trials);
    AddChanges(baseline, trials);
    AddNewKeys(baseline, trials);
    AddBursts(baseline, trials);
    AddLostSignals(baseline, trials);
    AddSilence(baseline, trials);
    AddServiceGone(baseline, trials);
    AddStream(baseline, trials);
  }
  for (const Step& change : baseline.harmful) trials.push_back({{}, {change}});
  AddLongRefusal(trials);
  AddDeathsAfterReplies(baseline, trials);
  AddSlowCallbacks(baseline, trials);
  AddOtherStarts(baseline, trials);
  AddRemakes(baseline, trials);
  AddOptionalKeys(baseline, trials);
  AddDegradedClusters(baseline, trials);
  AddLargeNodelist(baseline, trials);
  RemoveImpossible(baseline.possible_changes(), trials);
  return trials;
}

std::vector<ProgramFinding> FindingsOfBaseline(const Baseline& baseline) {
  std::vector<ProgramFinding> findings;
  if (baseline.waits) {
    findings.push_back({FindingKind::kNoEnd, "the program keeps running after " +
                                                 LastSignalName(baseline.plan) +
                                                 ", even without faults"});
  }
  if (SanitizerErrorOf(baseline.run) != nullptr) {
    if (auto report = JudgeProgram(baseline, {}, baseline.run)) findings.push_back(*report);
  }
  if (auto uncaught = JudgeUncaught({}, baseline.run, " even without faults"))
    findings.push_back(std::move(*uncaught));
  if (auto misuse = JudgeHandlesWithoutFault(baseline.run)) findings.push_back(std::move(*misuse));
  if (auto pile = JudgePiledUpHandles(baseline.run)) findings.push_back(std::move(*pile));
  if (baseline.daemon) return findings;
  if (auto wrong = JudgeShownValues(baseline)) findings.push_back(std::move(*wrong));
  return findings;
}

}  // namespace programs
}  // namespace cmapsim
