// The results of a search of clusters as a record (recorded_target.h), and what follows from it:
// its text, its outcome and its suite of JUnit.
//
//   RecordedTarget results = NewClusterRecord(seed, "*");
//   AddClusterRun(trace, results);                 // each one
//   results.clusters.Add(finding);
//   Concluded(results).outcome.line                // "1 finding in 48 runs"
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/cluster/report/recorded_target.h"

namespace cmapsim {
inline namespace report {

// The empty record with which a search begins. `glob` selects the ids that count.
[[nodiscard]] RecordedTarget NewClusterRecord(uint64_t seed, const std::string& glob);
// Counts the run and the results of its clauses, but not its findings.
void AddClusterRun(const ClusterTrace& trace, RecordedTarget& results);
// Records what the run of a plan that cmapsim ships has left unjudged, as no other run replaces it.
// Returns false if that keeps the search from being complete.
bool AddOmissionsOfWrittenPlan(const std::string& name, const ClusterTrace& trace,
                               RecordedTarget& results);
// Returns a finding for each id of a run that the glob matches.
[[nodiscard]] std::vector<ClusterFinding> FindingsOfRun(const ClusterTrace& trace,
                                                        const std::string& glob,
                                                        const std::string& plan,
                                                        const std::string& replay);

// In how many runs of the search the clause was judged, and in how many it was broken.
[[nodiscard]] ClauseRuns RunsOfClause(const RecordedTarget& results, std::string_view clause);
// Why the search is incomplete: its problem, or what the runs have left out. Empty: it is complete.
[[nodiscard]] std::string WhyNotComplete(const RecordedTarget& results);
// The exit status of the search, and the last line of its output.
[[nodiscard]] Outcome OutcomeOfClusters(const RecordedTarget& results);
// The JUnit XML of the search, with a test case for each clause. `results` must be Concluded.
[[nodiscard]] std::string SuiteOfClusters(const RecordedTarget& results);

// With --clause, a line for each clause: "members.prompt: violated in 0 of 9 runs".
[[nodiscard]] std::vector<std::string> FormatSelectedClauses(const RecordedTarget& results);
// Names the written plan that is the finding's example, and what it promises.
[[nodiscard]] std::string PromiseOf(const ClusterFinding& finding);
// The findings as text. A known defect that does not count has its details only with `verbose`.
[[nodiscard]] std::string FormatClusterFindings(const RecordedTarget& results,
                                                bool verbose = false);

}  // namespace report
}  // namespace cmapsim
