#include "conformance/compare/page_of_files.h"

#include <nlohmann/json.hpp>

#include "conformance/report/page/page.h"
#include "conformance/report/record/report_data.h"

namespace cmapsim {
inline namespace compare {

ErrorOr<void> CheckReportable(const std::vector<ResultFile>& files) {
  size_t targets = 0;
  for (const ResultFile& file : files) {
    if (file.targets.empty() && file.searches.empty()) {
      return Error(file.path + ": contains no results");
    }
    targets += file.targets.size();
    for (const RecordedTarget& target : file.targets) {
      if (target.format > 0) continue;
      return Error(file.path +
                   ": written by an older version of cmapsim, without the data that a report "
                   "needs; rerun the check with this version");
    }
  }
  if (targets <= kMostReportTargets) return {};
  return Error("the results have " + std::to_string(targets) + " targets; a report shows at most " +
               std::to_string(kMostReportTargets));
}

std::string PageOfFiles(const std::vector<ResultFile>& files) {
  std::vector<ShownTarget> targets;
  auto programs = nlohmann::ordered_json::array();
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) targets.push_back({file.path, &target});
    for (const RecordedSearch& search : file.searches) programs.push_back(JsonOfSearch(search));
  }
  return FormatPage(ReportData(targets, programs));
}

}  // namespace compare
}  // namespace cmapsim
