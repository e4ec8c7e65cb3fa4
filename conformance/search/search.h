// Runs all cases on several threads, and sums up the observations in the order of the cases.
//
//   auto done = RunSearch(jobs, targets, options, weighing, on_finding);   // a thread a target
//
// Threads take short runs of cases. Their tallies are merged in the order of the cases, so the
// result does not depend on timing.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/suite.h"
#include "conformance/search/tally/tally.h"
#include "conformance/targets/interruption.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

// Selects a part of the cases. The cases of all jobs are numbered in order, and a shard runs case i
// if i % total == index. All shards together run each case once. Their shares differ by at most one
// case.
struct Shard {
  int64_t index = 0;
  int64_t total = 1;

  // Returns the first number from `number` on that belongs to this shard.
  [[nodiscard]] int64_t From(int64_t number) const {
    return number + ((index - number) % total + total) % total;
  }
  // Counts the numbers of this shard among `count` numbers from `first` on.
  [[nodiscard]] int64_t Count(int64_t first, int64_t count) const {
    return (first + count - From(first) + total - 1) / total;
  }
};

// The cases of one property.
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
};

using JudgeFn =
    std::function<std::vector<Observation>(const Plan&, std::string_view, const JudgeOptions&)>;

struct SearchOptions {
  uint64_t seed = 1;
  Shard shard;
  GenerateOptions generate;
  JudgeFn judge = &Judge;
  // Called from time to time by any thread, but only by one at a time.
  std::function<void(int64_t done, int64_t total)> progress;
  // Tells whether the check must end. Any thread calls it before each case.
  std::function<bool()> interrupted = [] { return false; };
};

// Called when a clause fails for the first time in a job, in the order of the cases, one at a time.
using FindingFn = std::function<void(const SearchJob& job, std::string_view clause)>;

// Fills the tallies of `jobs`. An error means that a target could not be run. The tallies then have
// the findings until that point.
[[nodiscard]] ErrorOr<void> RunSearch(std::vector<SearchJob>& jobs,
                                      const std::vector<std::unique_ptr<Target>>& targets,
                                      const SearchOptions& options, const Weighing& weighing,
                                      const FindingFn& on_finding);

}  // namespace search
}  // namespace cmapsim
