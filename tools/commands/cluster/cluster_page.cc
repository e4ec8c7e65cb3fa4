#include "tools/commands/cluster/cluster_page.h"

#include <fmt/format.h>

#include <utility>

#include "conformance/cluster/report/cluster_results.h"
#include "sim/core/text.h"
#include "tools/commands/cluster/table_page.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<std::string> PageOfClusters(const std::vector<ResultFile>& files,
                                    std::vector<RunOnPage> traces) {
  std::vector<std::string> remarks;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& report : file.targets) {
      const std::vector<FailureRow>& rows = report.clusters.table.rows;
      if (!rows.empty() && files.size() == 1 && file.targets.size() == 1 && traces.empty())
        return FormatTablePage(report);
      const TargetInfo& target = report.target;
      remarks.push_back(
          fmt::format("corosync {}, {}: {}", target.version, target.library, report.outcome.line));
      for (const FailureRow& row : rows) {
        remarks.push_back(fmt::format("{}: {}; outage: {}; verdict: {}", row.title(), row.course,
                                      row.outage, row.CountedVerdict()));
      }
      for (const ClusterFinding& finding : report.clusters.findings) {
        if (!finding.numbers.empty() && rows.empty()) {
          remarks.push_back(fmt::format("{}: in {} of {}, first in run {}", finding.id,
                                        finding.runs, Count(report.cases, "run"),
                                        finding.numbers.front()));
        }
        if (!finding.written_plan.empty() && finding.counts())
          remarks.push_back(finding.id + ": " + PromiseOf(finding));
        if (finding.plan.empty() && finding.trace.empty()) continue;
        auto trace = ParseClusterTrace(fmt::format("{}\n", fmt::join(finding.trace, "\n")));
        if (!trace) {
          return Error(file.path +
                       ": is damaged; expected what `check --cluster --format=json` writes");
        }
        traces.push_back(
            {finding.id + ", corosync " + target.version, finding.replay, std::move(*trace)});
      }
    }
  }
  return FormatClusterPage(remarks, traces);
}

}  // namespace tools
}  // namespace cmapsim
