// What the runs of a search of clusters amount to, as it is counted, recorded and compared.
// A search adds its runs by the same functions by which a merge adds shards.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "conformance/search/findings/failure_rows.h"
#include "conformance/search/findings/finding.h"

namespace cmapsim {
inline namespace search {

// Further runs of a finding's plan, with other delays.
struct RepeatedRuns {
  int64_t runs = 0;
  int64_t showing = 0;

  [[nodiscard]] bool are_clean() const { return runs > 0 && showing == 0; }
};

// An id that so many runs show is not rare.
inline constexpr int64_t kCommonRuns = 3;

// All runs with one id. The texts are those of its example.
struct ClusterFinding : Finding {
  std::string plan = {};
  std::vector<std::string> trace = {};
  std::vector<std::string> report = {};  // lines of the daemon
  std::string replay = {};               // a command
  std::string debug = {};                // the same in gdb
  std::string real_time = {};            // and on the real kernel and clock
  std::vector<int64_t> numbers = {};     // of its first runs, from 1, among those of all shards
  int64_t example = 0;                   // the number of the run that its plan comes from
  std::vector<std::string> fixed_plans = {};  // that have shown it
  bool is_expected = false;                   // it is known, and does not count
  RepeatedRuns repeats = {};
  RepeatedRuns on_old_build = {};
  bool is_by_chance = false;  // it is rare and has not come again, so it does not count

  // Only such a finding can be a matter of chance.
  [[nodiscard]] bool is_rare() const { return runs < kCommonRuns && fixed_plans.empty(); }
  [[nodiscard]] bool counts() const { return !is_expected && !is_by_chance; }
};

struct ClauseRuns {
  int64_t judged = 0;
  int64_t failing = 0;
  std::string why = {};  // of the last run that has not judged it
};

struct ClusterTally {
  bool is_real = false;  // the runs are of one plan, in real time
  std::map<std::string, ClauseRuns> clauses = {};
  std::vector<ClusterFinding> findings = {};
  int64_t partial = 0;                              // runs whose end was not judged
  int64_t skipped = 0;                              // runs that left out what was asked for
  std::string omitted = {};                         // by the last run
  FailureTable table = {};                          // without rows: it is another search
  std::vector<std::string> fixed_plans = {};        // that have run
  std::map<std::string, RepeatedRuns> absent = {};  // ids that only the old results have
  std::string old_build_sha256 = {};                // of the daemon of `on_old_build`

  void Add(const std::string& clause, const ClauseRuns& more);
  // Returns the sum for its id. The example is the run with the lowest rank, and of those the
  // first. Findings that are added so are sorted by id.
  ClusterFinding& Add(const ClusterFinding& more);
};

}  // namespace search
}  // namespace cmapsim
