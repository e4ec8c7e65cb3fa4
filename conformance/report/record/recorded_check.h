// The record of one target of a check: what its JSON, its JUnit XML and its page are made of.
//
//   const std::vector<RecordedCheck> records = RecordChecks(check, read);
//   JsonOfChecks(records);
//
// A search of clusters adds to this record, and conformance/compare reads the files of all kinds.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/report/identity.h"
#include "conformance/report/outcome.h"
#include "conformance/report/record/example_plans.h"
#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {

// The format number grows only for changes that would mislead a reader of the earlier format. New
// keys do not change it.
inline constexpr int64_t kResultFormat = 1;

// The report of one target, with all else that a result file stores: identity, outcome and plans.
struct RecordedCheck : TargetReport {
  // 0: the file is of an earlier version. Only its target, results, situations and traces are read.
  int64_t format = kResultFormat;
  bool has_situations = true;  // files of still earlier versions have none
  Identity identity = {};
  Outcome outcome = {};
  std::vector<ExamplePlan> plans = {};
  CheckScope scope = {};

  // Null: the file has no trace of the plan.
  [[nodiscard]] const std::vector<std::string>* TraceOf(const ExamplePlan& plan) const;
  // Why the shard has not done all its work. Empty: it has.
  [[nodiscard]] const std::string& unfinished() const {
    return problem.empty() ? scope.undone : problem;
  }
};

// Returns the record with its outcome and exit status, computed from its counts, findings and
// problem. Call it once per record, at the end of a search or a merge.
[[nodiscard]] RecordedCheck Concluded(RecordedCheck record);

// Returns the record of each target, with its outcome. `read` reads the plans of findings.
[[nodiscard]] std::vector<RecordedCheck> RecordChecks(const CheckResults& check,
                                                      const ReadTextFn& read = {});

[[nodiscard]] std::string JsonOfChecks(const std::vector<RecordedCheck>& records);

}  // namespace report
}  // namespace cmapsim
