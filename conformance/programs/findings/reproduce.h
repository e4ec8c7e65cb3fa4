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

struct Reproduction {
  ProgramRunner& runner;
  const BaselineOptions& options;
  const Plan& given;    // the user's plan, without the steps that the baseline adds
  bool smaller = true;  // also look for a smaller plan, which takes up to a hundred runs
};

void Confirm(ProgramCause& cause, const Baseline& baseline, const Reproduction& how);
// Takes the run with the fault that the id names as the example, if it shows the same.
void PreferFaultInId(ProgramCause& cause, const Baseline& baseline, const Reproduction& how);

// A note about a finding that a second run did not show.
[[nodiscard]] std::string NotRepeated(const ProgramCause& cause);

}  // namespace programs
}  // namespace cmapsim
