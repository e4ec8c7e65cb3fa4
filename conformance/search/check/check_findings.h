// The findings of one check: announces them, shrinks their plans, and writes their files.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/search/check/check_context.h"
#include "conformance/search/findings/finding_directory.h"
#include "conformance/search/findings/shrink_findings.h"

namespace cmapsim {
inline namespace search {

class CheckFindings {
 public:
  explicit CheckFindings(const CheckContext& check)
      : check_(check),
        directory_(check.options.findings_directory, check.info, check.options.seed) {}

  // Announces a finding at once, before anything else can fail. A defect breaks a clause in many
  // properties, so only the first one's plan is written, a few more are named, and the others are
  // counted.
  void Announce(const SearchJob& job, std::string_view clause);
  // Announces the findings that had to be seen again first, and how many were only counted.
  void AnnounceRemainingFindings(const std::vector<SearchJob>& jobs);
  // Announces a failing written case, and returns the path of its plan.
  [[nodiscard]] std::string Announce(const WrittenCase& written);

  // Shrinks a plan for each of the report's causes and for each other failing clause.
  void Shrink(const std::vector<SearchJob>& jobs, const TargetReport& report,
              std::chrono::steady_clock::time_point deadline);

  [[nodiscard]] bool CanShrink() const { return !first_findings_.empty(); }
  // Returns the finding whose plan was written, or null. Only a shrunk one has a rank, which is its
  // number of steps.
  [[nodiscard]] const CaseFinding* ExampleOf(const SearchJob& job, std::string_view clause) const;
  [[nodiscard]] const CaseFinding* ExampleAt(const std::string& path) const;
  // The error of the first file that could not be written. The check then counts as not complete.
  [[nodiscard]] const std::string& unwritten() const { return unwritten_; }

 private:
  // Prints the error if a file could not be written, and then returns false.
  bool ReportIfUnwritten(const ErrorOr<void>& written);
  void AnnounceFlaky(const SearchJob& job, std::string_view clause, const FailingCase& failing);
  // Returns a typical finding for each shown cause, and then the first of each other clause.
  [[nodiscard]] std::vector<FindingToShrink> ChooseFindings(const std::vector<SearchJob>& jobs,
                                                            const TargetReport& report) const;
  // Runs a shrunk plan as `replay` would, and writes it.
  void Reproduce(const ShrunkFinding& shrunk);
  [[nodiscard]] std::optional<Observation> FailsInNewProcess(const Plan& plan,
                                                             const Observation& seen);
  [[nodiscard]] std::optional<Observation> FailsAgain(const Plan& plan, const Observation& seen);
  // Writes the trace beside the finding's plan. False: the plan could not be run.
  bool WriteTrace(const Finding& finding, const Plan& plan);
  void WriteTraceAndProgram(const CaseFinding& small, const Plan& plan);

  const CheckContext& check_;
  FindingDirectory directory_;
  std::vector<FindingToShrink> first_findings_;  // of each clause
  std::map<std::pair<const Property*, std::string_view>, CaseFinding> examples_;
  // The last plan and its trace. A case that breaks many clauses is a finding for each of them.
  std::optional<std::pair<Plan, std::string>> last_run_;
  std::map<std::string_view, int> announced_;  // by clause, of the register or of the judge
  int unannounced_ = 0;
  int reproduced_ = 0;
  std::string unwritten_;
};

}  // namespace search
}  // namespace cmapsim
