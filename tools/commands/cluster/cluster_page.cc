#include "tools/commands/cluster/cluster_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "tools/commands/cluster/table_page.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                    std::vector<ShownRun> traces) {
  std::vector<std::string> remarks;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& report : file.targets) {
      const std::vector<FailureRow>& rows = report.table.rows;
      if (!rows.empty() && files.size() == 1 && file.targets.size() == 1 && traces.empty())
        return FormatTablePage(report);
      const TargetInfo& target = report.target;
      remarks.push_back(
          fmt::format("corosync {}, {}: {}", target.version, target.library, report.outcome.line));
      for (const FailureRow& row : rows) {
        remarks.push_back(fmt::format("{}: {}; outage: {}; verdict: {}", row.failure(), row.course,
                                      row.outage, row.CountedVerdict()));
      }
      for (const RecordedId& id : report.ids) {
        const auto cause = std::ranges::find(report.causes, id.id, &Cause::situation);
        if (cause == report.causes.end() || id.runs.empty() || !rows.empty()) continue;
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
