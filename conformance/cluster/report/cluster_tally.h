// What the runs of a search of clusters amount to, as it is counted, recorded and compared.
// A search adds its runs by the same functions by which a merge adds shards.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "conformance/cluster/table/failure_rows.h"
#include "conformance/search/findings/finding.h"

namespace cmapsim {
inline namespace report {

// Two builds differ if equal ones would give their counts less often than this.
inline constexpr double kSignificance = 0.001;

// How many variations of a finding's plans have run on one build, and how many have shown it.
struct RepeatedRuns {
  int64_t runs = 0;
  int64_t showing = 0;

  // For a comparison: half of the variations.
  [[nodiscard]] bool are_enough() const { return runs >= 12; }
  [[nodiscard]] bool are_clean() const { return runs > 0 && showing == 0; }
  // The p-value of Fisher's exact test, one-sided: of showing so much more often than `other`.
  [[nodiscard]] double ChanceBeside(const RepeatedRuns& other) const;
  [[nodiscard]] bool Exceed(const RepeatedRuns& other) const {
    return ChanceBeside(other) < kSignificance;
  }
};

// How often a finding has recurred on the tested build, and on the reference build.
struct RunsOnBoth {
  RepeatedRuns on_build = {};
  RepeatedRuns on_reference = {};

  [[nodiscard]] bool are_compared() const {
    return on_build.are_enough() && on_reference.are_enough();
  }
};

// An id that so many runs show is not rare.
inline constexpr int64_t kCommonRuns = 3;

// A finding, summed over all runs that show its id. The texts are those of one run, its example.
struct ClusterFinding : Finding {
  std::string plan = {};
  std::vector<std::string> trace = {};
  std::vector<std::string> report = {};  // lines of the daemon
  std::string replay = {};               // a command
  std::string debug = {};                // the same in gdb
  std::string real_time = {};            // and on the real kernel and clock
  std::vector<int64_t> numbers = {};     // of its first runs, from 1, among those of all shards
  int64_t example = 0;                   // the number of the run that its plan comes from
  std::vector<std::string> written_plans = {};  // that have shown it
  bool is_expected = false;                     // it is known, and does not count
  std::string written_plan = {};                // the one of those that is the example
  std::string promise = {};                     // of that plan
  RunsOnBoth repeats = {};
  bool is_by_chance = false;  // its repeats do not blame this build, so it does not count
  bool is_guessed = false;    // it needs a guess about the cluster, so it does not count
  bool needs_strict = false;  // as in FailureRow, and the table is not strict

  // Without a reference, only such a finding can be a matter of chance.
  [[nodiscard]] bool is_rare() const { return runs < kCommonRuns && written_plans.empty(); }
  [[nodiscard]] bool counts() const {
    return !is_expected && !is_by_chance && !counts_only_if_strict();
  }
  // Whether only a table with --strict would count it.
  [[nodiscard]] bool counts_only_if_strict() const { return is_guessed || needs_strict; }
  [[nodiscard]] bool is_excused_by_reference() const {
    return is_by_chance && repeats.are_compared();
  }
};

// In how many runs a clause was judged, and in how many it was broken.
struct ClauseRuns {
  int64_t judged = 0;
  int64_t failing = 0;
  std::string why = {};  // of the last run that has not judged it
};

// The totals of one search: the counts of each clause, the findings, and any failure table.
struct ClusterTally {
  bool is_real = false;  // the runs are of one plan, in real time
  std::map<std::string, ClauseRuns> clauses = {};
  std::vector<ClusterFinding> findings = {};
  int64_t partial = 0;                            // runs whose end was not judged
  int64_t skipped = 0;                            // runs that left out what was asked for
  std::string omitted = {};                       // by the last run
  FailureTable table = {};                        // without rows: it is another search
  std::vector<std::string> written_plans = {};    // that have run
  std::vector<std::string> skipped_plans = {};    // written ones, each with its reason
  std::map<std::string, RunsOnBoth> absent = {};  // ids of only the reference or old results
  std::string reference = {};                     // the path of its daemon
  bool lacks_reference = false;                   // a check had none, or one that cannot run a plan
  bool lacks_memory = false;          // a written plan could not measure that of the daemons
  std::string old_build_sha256 = {};  // of the reference, if it is the daemon of the old results

  void Add(const std::string& clause, const ClauseRuns& more);
  // Returns the sum for its id. The example is the run with the lowest rank, and of those the
  // first, unless the reference has excused it. Findings that are added so are sorted by id.
  ClusterFinding& Add(const ClusterFinding& more);
};

}  // namespace report
}  // namespace cmapsim
