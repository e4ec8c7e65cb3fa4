// What a search of clusters has found, and its text. Its JSON: runner/records.h.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "conformance/cluster/clause_results.h"
#include "conformance/search/findings/failure_rows.h"
#include "conformance/search/findings/finding.h"

namespace cmapsim {
inline namespace cluster {

// All runs with one id.
struct ClusterCause : Finding {
  std::string plan;  // its text
  std::string trace;
  std::vector<std::string> report;       // lines of the daemon
  std::string replay;                    // a command
  std::string debug;                     // the same in gdb
  std::string real_time;                 // and on the real kernel and clock
  std::vector<int64_t> numbers;          // of the runs, from 0, among those of all shards
  int64_t example = 0;                   // the number of the run that its plan comes from
  std::vector<std::string> fixed_plans;  // among them
  bool is_expected = false;              // it is known, and does not count
  RepeatedRuns repeats;
  RepeatedRuns on_baseline;
  bool is_by_chance = false;  // it has not come again, and does not count

  [[nodiscard]] bool counts() const { return !is_expected && !is_by_chance; }
};

struct ClauseRuns {
  int64_t judged = 0;
  int64_t failing = 0;
  std::string why = {};  // of the last run that has not judged it
};

struct ClusterResults {
  uint64_t seed = 1;
  std::string glob = "*";  // of the ids that count
  int64_t runs = 0;
  bool is_real = false;  // they are of one plan, in real time
  std::map<std::string_view, ClauseRuns> clauses = {};
  std::vector<ClusterCause> causes = {};            // by id
  int64_t partial = 0;                              // runs whose end was not judged
  int64_t skipped = 0;                              // runs whose verdict is kSkipped
  std::string omitted = {};                         // by the last run
  std::string problem = {};                         // why some runs were not made, or not judged
  FailureTable table = {};                          // without rows: it is another search
  std::vector<std::string> fixed_plans = {};        // that have run
  std::map<std::string, RepeatedRuns> absent = {};  // ids that only the baseline has
  std::string baseline_sha256 = {};                 // of the daemon of `on_baseline`

  // Returns the results of the clauses that count.
  std::vector<ClauseResult> AddRun(const ClusterTrace& trace);
  [[nodiscard]] ClauseRuns RunsOf(std::string_view clause) const;
  // The causes that count.
  [[nodiscard]] int64_t findings() const;
  // Empty: it is complete.
  [[nodiscard]] std::string WhyNotComplete() const;
  // A table promises a verdict for each of its rows.
  [[nodiscard]] bool lacks_rows() const;
  [[nodiscard]] int status() const;
  [[nodiscard]] std::string LastLine() const;
};

// One for each id of a run that the glob matches.
[[nodiscard]] std::vector<ClusterCause> CausesOfRun(const ClusterTrace& trace,
                                                    const std::string& glob,
                                                    const std::string& plan,
                                                    const std::string& replay);

// With --clause, a line for each clause: "members.prompt: broken in 0 of 9 runs".
[[nodiscard]] std::vector<std::string> FormatSelectedClauses(const ClusterResults& results);
[[nodiscard]] std::string FormatClusterCauses(const ClusterResults& results);

}  // namespace cluster
}  // namespace cmapsim
