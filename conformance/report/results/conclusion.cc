#include "conformance/report/results/conclusion.h"

#include "conformance/report/clusters/cluster_layout.h"
#include "conformance/report/clusters/cluster_results.h"
#include "conformance/report/junit.h"
#include "conformance/report/results/program_results.h"

namespace cmapsim {
inline namespace report {

RecordedTarget Concluded(RecordedTarget record) {
  record.identity.shard.unfinished = record.problem.empty() ? record.asking.undone : record.problem;
  if (IsOfClusters(record)) {
    FillClusterLayout(record);
    record.outcome = OutcomeOfClusters(record);
    record.problem = WhyNotComplete(record);
  } else {
    record.outcome = OutcomeOf({static_cast<const TargetReport*>(&record), 1}, record.asking);
  }
  return record;
}

RecordedSearch Concluded(RecordedSearch record) {
  record.identity.shard.unfinished = record.problem;
  record.outcome = OutcomeOf(record);
  return record;
}

std::string FormatJunit(const ResultFile& records, const std::vector<std::string>& skipped) {
  std::string suites;
  for (const RecordedTarget& one : records.targets)
    suites += IsOfClusters(one) ? SuiteOfClusters(one) : SuitesOfCheck(one);
  for (const RecordedSearch& one : records.searches) suites += SuiteOfSearch(one);
  JunitSuite not_done("not done", "cmapsim");
  for (const std::string& line : skipped)
    not_done.AddCase(line.substr(0, line.find(':')), JunitElement("skipped", {{"message", line}}));
  return JunitDocument(suites + not_done.Text());
}

}  // namespace report
}  // namespace cmapsim
