// Finds programs that show a state which is not the map's: they read it rightly when they start,
// and wrongly when it changes.
#pragma once

#include <optional>
#include <vector>

#include "conformance/programs/baseline.h"
#include "conformance/programs/judge_program.h"
#include "conformance/programs/outcome.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {

// Adds changes that a program may not expect after the last one of the plan: a text gets longer
// than its buffer, or is no number; a key is deleted and made again; all keys change at once.
void AddChanges(const Baseline& baseline, std::vector<Trial>& trials);

// Returns the plan in which all changes come before the program starts. Nothing: the trial has
// other trouble than changes by others.
[[nodiscard]] std::optional<Plan> FromStart(const Plan& plan, const Trial& trial);

// Runs in which all changes come before the program starts.
struct FreshRuns {
  const ProgramOutcome& usual;  // those of the baseline
  const ProgramOutcome& last;   // also those of the trial
  const ProgramOutcome* none;   // without the key that the trial changes; null: see WithoutText
};

// Returns the trial that deletes the key, if the trial gives it a longer text. A name or an address
// may be too long to be right, but not a text with several words. Nothing: it is none.
[[nodiscard]] std::optional<Trial> WithoutText(const Baseline& baseline, const Trial& trial);

[[nodiscard]] MaybeFinding JudgeFinalState(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run, const FreshRuns& fresh);

}  // namespace programs
}  // namespace cmapsim
