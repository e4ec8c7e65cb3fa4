#include "conformance/programs/trials/possible_changes.h"

#include <algorithm>

#include "conformance/programs/runs/history.h"

namespace cmapsim {
inline namespace programs {

PossibleChanges PossibleChangesIn(const Plan& plan, const ProgramOutcome& run, bool real_corosync) {
  std::vector<FirstKey> seen = KeysAtEnd(run);
  for (const Call& call : run.history().calls) {
    if (call.Reads() && call.IsOk() && call.value) seen.push_back({call.key, *call.value});
  }
  return {plan, seen, real_corosync};
}

void RemoveImpossible(const PossibleChanges& possible, std::vector<Trial>& trials) {
  std::erase_if(trials, [&possible](const Trial& trial) {
    return !std::ranges::all_of(trial.steps,
                                [&possible](const Step& step) { return possible.Allows(step); });
  });
}

}  // namespace programs
}  // namespace cmapsim
