// The search of one check: runs its generated and written cases, and repeats those that fail in
// real time. It writes no file, and prints no finding.
#pragma once

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/search/check/check_context.h"
#include "conformance/search/real_time/repeat.h"
#include "conformance/search/search_jobs.h"

namespace cmapsim {
inline namespace search {

class CheckSearch {
 public:
  CheckSearch(const CheckContext& check, FindingFn on_finding)
      : check_(check), on_finding_(std::move(on_finding)) {}

  // Runs the generated and the enumerated cases, steers, and repeats what has failed.
  void RunProperties(const std::function<ChosenJobs()>& choose);
  // Adds the counts of those cases to the report.
  void CountCases(TargetReport& report) const;
  // Runs the written cases, and gives the report their counts, tables and traces.
  void RunWrittenCases(TargetReport& report);

  [[nodiscard]] const std::vector<SearchJob>& jobs() const { return chosen_.jobs; }
  // The properties that cannot run on this target, each with the reason.
  [[nodiscard]] const auto& skipped() const { return chosen_.skipped; }
  [[nodiscard]] const WrittenCases& written() const { return written_; }
  [[nodiscard]] bool IsFlaky(const WrittenCase& one) const { return flaky_written_.contains(&one); }
  // Why the search ended early; empty: it did not.
  [[nodiscard]] const std::string& problem() const { return problem_; }

 private:
  // Runs the phase, unless the check is interrupted or an earlier phase could not be completed.
  void AttemptPhase(const std::function<ErrorOr<void>()>& phase);
  ErrorOr<void> RunJobs(ChosenJobs chosen);
  // Runs more cases in rounds, until each clause has its evidence or the bound is reached.
  ErrorOr<void> GenerateCasesForMissingEvidence();
  // Tells whether to stop generating live cases: some were left out because they cost too much, and
  // there is a failure already. More cases would show nothing new.
  [[nodiscard]] bool MoreCasesAreUseless() const;
  [[nodiscard]] bool AnythingFails() const;
  ErrorOr<void> RepeatFailures();
  [[nodiscard]] ErrorOr<Rerun> RunAgain(const SearchJob& job, int64_t index) const;
  [[nodiscard]] WrittenCaseOptions OptionsOfWritten() const;
  ErrorOr<void> RunAndRepeatWrittenCases(TargetReport& report);
  // Runs the first failing case of each clause again in a new process, as `replay` would, and notes
  // if it passes there. In a world each needs a new daemon, so only a few run; in real time none.
  ErrorOr<void> ReproduceWrittenCases();

  const CheckContext& check_;
  const FindingFn on_finding_;
  ChosenJobs chosen_;
  int64_t cases_steered_ = 0;
  WrittenCases written_;
  std::set<const WrittenCase*> flaky_written_;
  std::string problem_;
};

}  // namespace search
}  // namespace cmapsim
