// Makes the plans of a check's findings smaller, with one deadline for all of them.
//
//   ShrinkFindings(findings, {.generate = ..., .fails = ..., .interrupted = ...}, deadline,
//                  [&](const ShrunkFinding& shrunk) { Write(shrunk.plan); });
//
// One defect may break a hundred clauses. The causes get most of the time, in even shares; the
// others share what is left.
#pragma once

#include <rapidcheck.h>

#include <chrono>
#include <functional>
#include <vector>

#include "conformance/search/findings/shrink.h"
#include "conformance/search/search.h"

namespace cmapsim {
inline namespace search {

// Tells whether both break the same clause in the same way.
[[nodiscard]] bool FailsInTheSameWay(const Observation& a, const Observation& b);

// A finding whose plan is to be shrunk: the failing case, and the job that ran it.
struct FindingToShrink {
  const SearchJob* job;
  const FailingCase* failing;  // in the job's tally
  bool is_cause = false;       // a report shows it
};

// A finding with its plan after shrinking.
struct ShrunkFinding {
  FindingToShrink finding;
  ShrunkPlan plan;
  std::chrono::steady_clock::time_point deadline;  // its share of the time ends there
};

// The callbacks by which ShrinkFindings generates a finding's plan again, runs plans, and stops.
struct ShrinkCallbacks {
  std::function<rc::Shrinkable<Plan>(const FindingToShrink& finding)> generate;
  std::function<bool(const Plan& plan, const Observation& seen)> fails;  // runs the plan
  std::function<bool()> interrupted;
};

// Shrinks the plan of each finding, and passes each result to `done`.
void ShrinkFindings(const std::vector<FindingToShrink>& findings, const ShrinkCallbacks& shrinking,
                    std::chrono::steady_clock::time_point deadline,
                    const std::function<void(const ShrunkFinding& shrunk)>& done);

}  // namespace search
}  // namespace cmapsim
