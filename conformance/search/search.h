// Runs all cases on several threads, and sums up the observations in the order of the cases.
//
//   auto done = RunSearch(jobs, targets, options, judge, on_finding);   // a thread for each target
//
// The jobs take turns, and threads take short runs of cases. Their tallies are merged in that
// order, so the result does not depend on timing.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/faults/enumeration.h"
#include "conformance/generate/suite.h"
#include "conformance/search/limits.h"
#include "conformance/search/tally/tally.h"
#include "conformance/targets/interruption.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

// The cases of one property that a search must run, and their results.
struct SearchJob {
  const Property* property = nullptr;
  int64_t first = 0;  // the number of its first case, counted over all jobs
  int64_t cases = 0;
  int64_t begin = 0;   // the index of the first case in the property
  int64_t spread = 0;  // the number of cases over which sizes are spread; 0: `cases`
  // The result. Fewer cases ran if too many crashed, hung or cost a new daemon (case_budget.h).
  int64_t cases_run = 0;
  int64_t lost_daemons = 0;     // daemons that were lost between cases, which no trace shows
  std::string unprepared = {};  // a case that could not be prepared, and why; empty: none
  Tally tally;
  std::string not_offered = {};  // a function that its cases call and the target lacks, if any
  std::shared_ptr<const Enumeration> enumeration = {};  // null: the cases are generated
  std::vector<int64_t> chosen = {};  // the indices of its cases, if they are not consecutive
  // False: the property is written for other clauses than those that were asked for. Its cases may
  // still break one, but it owes no evidence.
  bool is_asked = true;

  [[nodiscard]] int64_t Spread() const { return spread == 0 ? cases : spread; }
  // The index in the property of its nth case, from 0.
  [[nodiscard]] int64_t IndexOf(int64_t nth) const {
    return chosen.empty() ? begin + nth : chosen[static_cast<size_t>(nth)];
  }
};

// Judges a plan's trace, as Judge does.
using JudgeFn =
    std::function<std::vector<Observation>(const Plan&, std::string_view, const JudgeOptions&)>;

// How a search generates, selects and judges its cases.
struct CaseOptions {
  uint64_t seed = 1;
  Shard shard;  // of the cases of all jobs, numbered in order
  GenerateOptions generate;
  JudgeFn judge = &Judge;
  // Called from time to time by any thread, but only by one at a time.
  std::function<void(int64_t done, int64_t total)> progress;
  // Tells whether the check must end. Any thread calls it before each case.
  std::function<bool()> interrupted = [] { return false; };
  // Tells whether the search may end. It is asked in the order of the cases, so the result does not
  // depend on the timing of threads.
  std::function<bool()> has_enough = [] { return false; };
};

// Returns the job's case with this index in its property.
[[nodiscard]] Plan CaseOfJob(const SearchJob& job, const CaseOptions& options, int64_t index);

// Called when a clause fails for the first time in a job, in the order of the cases, one at a time.
using FindingFn = std::function<void(const SearchJob& job, std::string_view clause)>;

// Runs the cases of `jobs`, and fills their tallies. An error means that a target could not be run.
// The tallies then have the findings until that point.
[[nodiscard]] ErrorOr<void> RunSearch(std::vector<SearchJob>& jobs,
                                      const std::vector<std::unique_ptr<Target>>& targets,
                                      const CaseOptions& options,
                                      const ObservationJudge& observation_judge,
                                      const FindingFn& on_finding);

}  // namespace search
}  // namespace cmapsim
