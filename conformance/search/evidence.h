// Decides how much evidence a clause needs before a report says "conforms". Finds clauses that have
// less, and generates more cases for them, so that evidence does not depend on luck.
//
//   auto lacking = [&] { return FindClausesLackingEvidence(jobs, asked, info, /*live=*/false); };
//   auto more = Steer(jobs, /*most=*/2000, /*batch=*/8, lacking, run, found);
//
// A clause that a property of the check exercises needs cases that tell something about it. Each
// part of the clause (parts.h) needs observations of its own. A case tells nothing if several
// outcomes are right. One plan that is written down (written_case.h) is enough, because it was
// written for the clause.
//
// No evidence is owed for
//   clauses that promise nothing (undocumented);
//   clauses that no run can judge;
//   functions that the target lacks;
//   what no case has shown, if each property that exercises it calls such a function;
//   clauses that need faults, in live runs.
// Their results say so.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/search/search.h"
#include "conformance/search/target_report.h"
#include "conformance/spec/clause_filter.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace search {

inline constexpr int64_t kCasesWanted = 3;  // cases that tell something about the clause
inline constexpr int64_t kShownWanted = 2;  // observations of each of its parts

// Returns the clauses with too little evidence, in the register's order. It looks at those that the
// user asked for, and those that they are judged as. `live`: the target runs beside a real daemon.
// `includes_not_offered`: also return clauses and parts that no case has shown and whose properties
// all call a function that the target lacks.
[[nodiscard]] std::vector<ClauseLackingEvidence> FindClausesLackingEvidence(
    const std::vector<SearchJob>& jobs, const ClauseFilter& asked, const TargetInfo& target,
    bool live, const std::vector<WrittenCase>& written = {}, bool includes_not_offered = false);

// Lets `run` search rounds of further cases, until nothing is lacking or `most` were generated.
// Adds their tallies to those of `jobs`, and returns the number of cases that ran.
//
// For each clause or part that lacks evidence, a round generates `batch` cases of the property that
// showed it most often. If none has, the properties that are meant to exercise it take turns.
// The clause or part that was shown least comes first. A round depends only on the seed, the target
// and all earlier cases, never on threads or on time.
[[nodiscard]] ErrorOr<int64_t> Steer(
    std::vector<SearchJob>& jobs, int64_t most, int64_t batch,
    const std::function<std::vector<ClauseLackingEvidence>()>& lacking,
    const std::function<ErrorOr<void>(std::vector<SearchJob>& round)>& run, const FindingFn& found);

}  // namespace search
}  // namespace cmapsim
