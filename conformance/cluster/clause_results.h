// The result of each clause in one run. The exit status and all reports are computed from these.
//
//   VerdictOfRun(ResultsOfClauses(trace, "members.*")) == Verdict::kPass
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/judge/verdict.h"

namespace cmapsim {
inline namespace cluster {

struct ClauseResult {
  std::string_view clause;
  // kPass, kFail, or kExpectedFail if that is allowed. An Omission gives kNotReached, kInconclusive
  // or kSkipped, in the order of its values.
  Verdict verdict = Verdict::kPass;
  Nanos judged_until = 0;  // after an omission: in the plan's time
  std::string why = {};

  [[nodiscard]] bool is_judged() const {
    return verdict == Verdict::kPass || verdict == Verdict::kFail ||
           verdict == Verdict::kExpectedFail;
  }
};

// `glob`: of the ids that count.
[[nodiscard]] std::vector<ClauseResult> ResultsOfClauses(const ClusterTrace& trace,
                                                         const std::string& glob);
// kFail; kSkipped if an expectation of the plan, or each clause, was not judged; or kPass.
[[nodiscard]] Verdict VerdictOfRun(const std::vector<ClauseResult>& results);
// One line for all clauses with the same result: "members.prompt, members.stable: held".
[[nodiscard]] std::vector<std::string> FormatClauseResults(const std::vector<ClauseResult>& results,
                                                           std::string_view glob = "*");
// What was left out, for a last line: "the end is not judged: ...". `results`: of the trace.
[[nodiscard]] std::string FormatOmissions(const ClusterTrace& trace,
                                          const std::vector<ClauseResult>& results);

}  // namespace cluster
}  // namespace cmapsim
