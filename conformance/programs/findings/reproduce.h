// Runs a finding again, and removes the faults and steps that it does not need.
//
//   Confirm(cause, baseline, {runner, options, given_plan});
//   cause.repeated;     // a second run showed it
//   cause.plan;         // the smallest plan that was found
#pragma once

#include <string>

#include "conformance/programs/findings/causes.h"
#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

// The runner and the settings with which a finding is run again.
struct Reproduction {
  ProgramRunner& runner;
  const BaselineOptions& options;
  const Plan& given;    // the user's plan, without the steps that the baseline adds
  bool smaller = true;  // also look for a smaller plan, which takes up to a hundred runs
};

// Runs the cause's trial again, sets `cause.repeated`, and shrinks its plan if `how.smaller`.
void Confirm(ProgramCause& cause, const Baseline& baseline, const Reproduction& how);
// Makes the run with the fault in the cause's id its example, if that run shows the same finding.
void PreferFaultInId(ProgramCause& cause, const Baseline& baseline, const Reproduction& how);

// Returns the note that a cause is left out because a second run did not show it.
[[nodiscard]] std::string NoteOnUnrepeatedCause(const ProgramCause& cause);

}  // namespace programs
}  // namespace cmapsim
