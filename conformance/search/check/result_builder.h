// The results of one check: gives the report a result for each clause and property, and explains
// the causes of the failures.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/search/check/check_findings.h"
#include "conformance/search/check/check_search.h"

namespace cmapsim {
inline namespace search {

class ResultBuilder {
 public:
  // The search has ended. This judges its written cases, and announces those that fail.
  ResultBuilder(const CheckContext& check, const CheckSearch& search, CheckFindings& findings);

  // Sets the report's situations, its modes of cmap_dispatch, and the evidence that it lacks.
  void WriteCoverage(TargetReport& report) const;
  // Replaces the results and the causes of the report, which has its situations.
  void WriteResults(TargetReport& report) const;
  // Explains and prints the first causes. Crashes at the same place become one cause.
  void ExplainCauses(TargetReport& report) const;

 private:
  [[nodiscard]] Result ResultOf(const SearchJob& job, std::string_view clause,
                                const ClauseTally& tally) const;
  [[nodiscard]] Result ResultOf(const WrittenCase& written);
  [[nodiscard]] std::string WhyNotSeen(const SearchJob& job) const;
  // Returns what the cause's plan shows if it is that of a written case, or null.
  [[nodiscard]] const Observation* WrittenObservationOf(const CheckCause& cause) const;
  // Runs the cause's plan once more, to show what happens in it.
  void Explain(CheckCause& cause) const;
  void PrintCause(const CheckCause& cause) const;

  const CheckContext& check_;
  const CheckSearch& search_;
  CheckFindings& findings_;
  std::vector<Result> written_results_;  // in the order of the written cases
};

}  // namespace search
}  // namespace cmapsim
