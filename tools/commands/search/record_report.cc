#include "tools/commands/search/record_report.h"

#include <algorithm>
#include <utility>

#include "conformance/programs/report/program_results.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/interrupt.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<void> WriteReportOfRecords(const SearchOptions& options, SearchReport report,
                                   const ResultFile& records) {
  report.json = [&records] { return FormatJson(records.targets, records.searches); };
  report.junit = [&records] { return FormatJunit(records); };
  return WriteSearchReport(options, report);
}

int ConcludeAndReportSearch(const SearchOptions& options, RecordedSearch record,
                            const std::string& text) {
  if (Interrupted() && record.problem.empty()) record.problem = kInterrupted;
  record = Concluded(std::move(record));
  if (Interrupted()) record.outcome.status = kInterruptedStatus;
  const std::string line = OutcomeOf(record, /*with_problem=*/false).line;
  const auto told = WriteReportOfRecords(options, {text + line + "\n", line}, {"", {}, {record}});
  if (!record.problem.empty()) {
    const std::string name = record.search == "sweep" ? "sweep" : "search";
    static_cast<void>(FailWith("the " + name + " is not complete: " + record.problem));
  }
  return told ? record.outcome.status : std::max(FailWith(told.error()), record.outcome.status);
}

}  // namespace tools
}  // namespace cmapsim
