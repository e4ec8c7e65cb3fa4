// Records the plan, the steps and the faults of a test's body, so that a report can show them as
// one plan. The record is a note, which survives a crash of the body.
//
//   reports.Note(CMAPSIM_NOTE_STEPS, RecordOf(step));                // in the body
//   PlanOfRecord(notes[CMAPSIM_NOTE_STEPS], trace).plan              // in the test program
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace runtime {

// The plan that the body has loaded. It must come first.
[[nodiscard]] std::string RecordOf(const Plan& plan);
// `after_ns` is the time at which the body has requested the step.
[[nodiscard]] std::string RecordOf(Step step, Nanos after_ns);
[[nodiscard]] std::string RecordOf(const Fault& fault);

struct RecordedPlan {
  Plan plan;
  std::vector<std::string> beyond_plan;  // for FailureReport
};

// Of the faults that the body has added, the result has those that `trace` shows as injected. They
// count their occurrences from the start of the run, as the faults of a plan do.
[[nodiscard]] RecordedPlan PlanOfRecord(std::string_view record, std::string_view trace);

}  // namespace runtime
}  // namespace cmapsim
