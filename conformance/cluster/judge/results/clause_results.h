// The result of each clause in one run. The exit status and all reports are computed from these.
//
//   VerdictOfRun(ResultsOfClauses(trace, "members.*")) == Verdict::kPass
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/judge/verdict.h"

namespace cmapsim {
inline namespace cluster {

// Whether one clause has held in a run, or why it was not judged.
struct ClauseResult {
  std::string_view clause;
  // kPass, kFail, or kExpectedFail if the plan allows the finding. A NotJudgedReason gives
  // kNotReached (kInapplicable), kInconclusive (kPartial) or kSkipped (kAsked).
  Verdict verdict = Verdict::kPass;
  Nanos judged_until = 0;  // when an omission began, in the plan's time
  std::string why = {};

  [[nodiscard]] bool is_judged() const {
    return verdict == Verdict::kPass || verdict == Verdict::kFail ||
           verdict == Verdict::kExpectedFail;
  }
};

// The results of the clauses in this run. `glob` selects the ids that count.
[[nodiscard]] std::vector<ClauseResult> ResultsOfClauses(const ClusterTrace& trace,
                                                         const std::string& glob);
// Returns kFail if a clause is broken. Otherwise kSkipped if an expectation of the plan was not
// judged, or no clause was. Otherwise kPass.
[[nodiscard]] Verdict VerdictOfRun(const std::vector<ClauseResult>& results);
// One line for all clauses with the same result: "members.prompt, members.stable: held".
[[nodiscard]] std::vector<std::string> FormatClauseResults(const std::vector<ClauseResult>& results,
                                                           std::string_view glob = "*");
// Says what was not judged, for the run's last line: "the end is not judged: ...".
[[nodiscard]] std::string FormatOmissions(const ClusterTrace& trace,
                                          const std::vector<ClauseResult>& results);

}  // namespace cluster
}  // namespace cmapsim
