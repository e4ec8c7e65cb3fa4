#include "tools/commands/cluster/cluster_page.h"

#include <filesystem>
#include <utility>

#include "conformance/cluster/shown/picture.h"
#include "conformance/fixed/read_file.h"
#include "conformance/report/results/result_file.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Returns whether the file is about clusters.
bool AddShown(const std::string& path, std::vector<std::string>& remarks,
              std::vector<ShownRun>& runs) {
  // Others may want to read a pipe after this.
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return false;
  const std::string text = ReadFile(path).value_or("");
  if (auto trace = ParseClusterTrace(text)) {
    runs.push_back({std::filesystem::path(path).filename(), {}, std::move(*trace)});
    return true;
  }
  const auto targets = ReadResults(text, path);
  if (!targets || targets->size() != 1) return false;
  const RecordedTarget& report = targets->front();
  const TargetInfo& target = report.target;
  if (target.service != "cluster") return false;
  remarks.push_back("corosync " + target.version + ", " + target.library + ": " +
                    report.outcome.line);
  for (const ShownPlan& plan : report.plans) {
    std::string lines;
    for (const std::string& line : plan.trace) lines += line + "\n";
    auto trace = ParseClusterTrace(lines);
    if (!trace || plan.clauses.empty()) return false;
    runs.push_back(
        {plan.clauses[0] + ", corosync " + target.version, plan.replay, std::move(*trace)});
  }
  return true;
}

}  // namespace

std::optional<ErrorOr<std::string>> PageOfClusters(const std::vector<std::string>& paths) {
  std::vector<std::string> remarks;
  std::vector<ShownRun> runs;
  for (const std::string& path : paths) {
    if (AddShown(path, remarks, runs)) continue;
    if (&path == &paths.front() && !path.ends_with(".trace")) return std::nullopt;
    return Error(path +
                 ": is not about clusters, or is damaged; expected what `cluster --trace` or "
                 "`check --cluster --format=json` writes");
  }
  return FormatClusterPage(remarks, runs);
}

}  // namespace tools
}  // namespace cmapsim
