// What a run of a cluster amounts to, as a row of the failure table.
//
//   RowOfFailure("alpha dies", trace, "*").course == "beta fences alpha; vip moves to beta"
#pragma once

#include <string>

#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/cluster/table/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

// What a row asks of its runs, beside the clauses.
struct RowRules {
  enum Kind : uint8_t {
    kUsual,
    // The failure is more than most clusters are built for. A lost node or a stopped resource is
    // then what their files ask, and counts only if a resource stays down.
    kHarsh,
    kBadLink,  // as kHarsh, and the membership must hold between the last two steps
  };
  Kind kind = kUsual;
  bool must_serve = false;   // the row is also down if it is so just before its last step
  std::string own_ban = {};  // the resource whose ban is the row's own doing
};

// Summarises one run as a row. `failure`: the row's kind; empty outside of a table. `glob` selects
// the ids that count.
[[nodiscard]] FailureRow RowOfFailure(const std::string& failure, const ClusterTrace& trace,
                                      const std::string& glob, const RowRules& rules = {});
[[nodiscard]] bool IsFencingOrReset(const ClusterEvent& event);
// Whether, between the last two steps, a node is lost or stays out, or memberships keep forming.
[[nodiscard]] bool IsDisturbed(const ClusterTrace& trace);
// The text of a row's column "outage": "none", "3.2 s", or "lasts" if it has not ended.
[[nodiscard]] std::string FormatOutage(int64_t milliseconds, bool lasts);

// The trace without the events that follow its last step.
[[nodiscard]] ClusterTrace UpToLastStep(ClusterTrace trace);

}  // namespace cluster
}  // namespace cmapsim
