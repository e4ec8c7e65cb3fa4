// Collects what all properties of a check saw of each situation of each clause.
//
//   for (const SituationSummary& met : SituationsMet(jobs, written, observation_judge, info)) ...
#pragma once

#include <vector>

#include "conformance/fixed_cases/written_case.h"
#include "conformance/search/search.h"
#include "conformance/search/target_report.h"
#include "conformance/targets/target.h"

namespace cmapsim {
inline namespace search {

// Returns the verdicts of a written case that has an observation.
[[nodiscard]] Judgement JudgementOf(const WrittenCase& written,
                                    const ObservationJudge& observation_judge);

// Tells whether CS_DISPATCH_ONE has blocked after a poll found the descriptor ready. Such a build
// skips the events of deleted trackers, which is not reported as a fix of corosync's departure.
[[nodiscard]] bool BlocksAfterReadyPoll(const std::vector<SituationSummary>& situations);

// Returns a summary of each situation in which a clause was judged, sorted by clause in the
// register's order, then by situation id. Written cases without an observation are left out.
[[nodiscard]] std::vector<SituationSummary> SituationsMet(const std::vector<SearchJob>& jobs,
                                                          const std::vector<WrittenCase>& written,
                                                          const ObservationJudge& observation_judge,
                                                          const TargetInfo& target);

}  // namespace search
}  // namespace cmapsim
