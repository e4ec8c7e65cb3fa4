#include "tools/commands/cluster/cluster_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cmapsim {
inline namespace tools {

ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                    std::vector<ShownRun> traces) {
  std::vector<std::string> remarks;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& report : file.targets) {
      const TargetInfo& target = report.target;
      remarks.push_back(
          fmt::format("corosync {}, {}: {}", target.version, target.library, report.outcome.line));
      for (const RecordedRow& row : report.rows) {
        remarks.push_back(fmt::format("{}: {}; outage: {}; verdict: {}", row.failure, row.course,
                                      row.outage, row.verdict));
      }
      for (const RecordedId& id : report.ids) {
        const auto cause = std::ranges::find(report.causes, id.id, &Cause::situation);
        if (cause == report.causes.end() || id.runs.empty() || !report.rows.empty()) continue;
        remarks.push_back(fmt::format("{}: in {} of {} runs, first in run {}", id.id, cause->cases,
                                      report.cases, id.runs.front()));
      }
      for (const ShownPlan& plan : report.plans) {
        auto trace = ParseClusterTrace(fmt::format("{}\n", fmt::join(plan.trace, "\n")));
        if (!trace || plan.clauses.empty()) {
          return Error(file.path +
                       ": is damaged; expected what `check --cluster --format=json` writes");
        }
        traces.push_back(
            {plan.clauses[0] + ", corosync " + target.version, plan.replay, std::move(*trace)});
      }
    }
  }
  return FormatClusterPage(remarks, traces);
}

}  // namespace tools
}  // namespace cmapsim
