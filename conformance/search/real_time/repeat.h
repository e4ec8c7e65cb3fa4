// Runs findings of a check in real time again, after the search and before shrinking, so that no
// target is blamed by mistake. In a world and on the virtual host no clock decides, and each
// finding counts at once.
//
//   auto done = RepeatFindings(jobs, rerun, asked);   // changes the jobs' tallies
//
// Evidence that rests on time alone (evidence_kind.h) is a failure only if it is seen again. The
// cases that showed it are run again in turn, up to 24 times, because a defect may show in one run
// of three. One case that fails is enough. If none does, the clause is flaky. Hard evidence is a
// failure at once, and the report says how often it was seen again.
//
// Only the failures and their counts decide how often a case is run again, never the time.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/search/search.h"
#include "conformance/spec/clause_filter.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

// What a case showed when it was run once more.
struct Rerun {
  std::vector<Observation> failing;  // those that no expectation accepts
  bool costly = false;               // it took seconds
};
// Runs one case of a job again. An error means that the case could not be run.
using RerunFn = std::function<ErrorOr<Rerun>(const SearchJob& job, int64_t case_index)>;

// Runs the failing cases of the clauses that the user asked for again, and updates the tallies.
[[nodiscard]] ErrorOr<void> RepeatFindings(std::vector<SearchJob>& jobs, const RerunFn& rerun,
                                           const ClauseFilter& asked);
// Marks each finding as flaky that still had to be repeated, for a check that can run no more.
void MarkUnrepeatedAsFlaky(std::vector<SearchJob>& jobs);

// Runs a failing written case by itself, and tells whether it fails again.
[[nodiscard]] ErrorOr<bool> FailsOnceMore(const WrittenCase& one, Target& target,
                                          const WrittenCasesFn& run, WrittenCaseOptions options,
                                          const ObservationJudge& observation_judge);

// Repeats the failing written cases that rest on time, up to three times.
// Returns the flaky ones, which did not fail again, and notes that in
// their details. An error means that they could not be run.
[[nodiscard]] ErrorOr<std::set<const WrittenCase*>> RepeatWrittenCases(
    std::vector<WrittenCase>& cases, Target& target, const WrittenCasesFn& run,
    const WrittenCaseOptions& options, const ObservationJudge& observation_judge);

}  // namespace search
}  // namespace cmapsim
