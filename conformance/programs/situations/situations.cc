#include "conformance/programs/situations/situations.h"

#include <utility>

#include "conformance/programs/judges/judges.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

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
  RemoveImpossible(baseline.possible_changes(), trials);
  return trials;
}

std::vector<ProgramFinding> FindingsOfBaseline(const Baseline& baseline) {
  std::vector<ProgramFinding> findings;
  if (baseline.waits) {
    findings.push_back({FindingKind::kNoEnd,
                        "it survives " + LastSignalName(baseline.plan) + ", without any fault"});
  }
  if (auto uncaught = JudgeUncaught({}, baseline.run, " without any fault"))
    findings.push_back(std::move(*uncaught));
  if (auto pile = JudgePiledUpHandles(baseline.run)) findings.push_back(std::move(*pile));
  if (baseline.daemon) return findings;
  if (auto wrong = JudgeShownValues(baseline)) findings.push_back(std::move(*wrong));
  return findings;
}

}  // namespace programs
}  // namespace cmapsim
