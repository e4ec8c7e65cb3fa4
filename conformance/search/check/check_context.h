// What the search, the findings and the results of one check share: its options, its open targets,
// and the judge of their observations.
#pragma once

#include <cstdint>
#include <memory>
#include <string_view>
#include <vector>

#include "conformance/search/runner.h"
#include "conformance/spec/clause_filter.h"

namespace cmapsim {
inline namespace search {

// A finding of a live target is run again with a new daemon. This many are, even if time is up.
inline constexpr int kFindingsRunAlone = 3;
// Why the plan of a finding does not show it.
inline constexpr std::string_view kNeedsEarlierCases =
    "the failure depends on earlier cases: the plan does not reproduce it in a new process";

struct CheckContext {
  CheckContext(const RunnerOptions& given, std::vector<std::unique_ptr<Target>>& open)
      : options(given),
        asked(given.clause_glob),
        targets(open),
        info(target().info()),
        judge(*given.expectations, {info.version, info.libqb}, real_time()) {}

  // The target for everything that runs on one thread.
  [[nodiscard]] Target& target() const { return *targets[0]; }
  [[nodiscard]] bool live() const { return options.generate.live; }
  [[nodiscard]] bool real_time() const { return live() && !options.generate.in_world; }
  [[nodiscard]] bool IsFirstShard() const { return options.shard.index == 0; }

  // Returns how many of the job's cases belong to this shard.
  [[nodiscard]] int64_t CasesOfShard(const SearchJob& job) const {
    return options.shard.Count(job.first, job.cases);
  }

  [[nodiscard]] Plan CaseOf(const SearchJob& job, int64_t index) const {
    return CaseOfJob(job, options, index);
  }

  const RunnerOptions& options;
  const ClauseFilter asked;
  std::vector<std::unique_ptr<Target>>& targets;  // one for each thread, until cases are repeated
  const TargetInfo info;
  const ObservationJudge judge;
};

}  // namespace search
}  // namespace cmapsim
