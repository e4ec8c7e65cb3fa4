// Builds made-up results and reports for the unit tests of this directory.
//
//   Report({Of("c.one", "p/a", kFail, kPass, "why")})
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/search/target_report.h"

namespace cmapsim {
inline namespace report {
namespace made_up {

inline constexpr Verdict kPass = Verdict::kPass;
inline constexpr Verdict kFail = Verdict::kFail;
inline constexpr Verdict kKnown = Verdict::kExpectedFail;
inline constexpr Verdict kFlaky = Verdict::kFlaky;
inline constexpr Verdict kNotReached = Verdict::kNotReached;
inline constexpr Verdict kSkipped = Verdict::kSkipped;

// Makes the result of one property for one clause, with 10 cases.
inline Result Of(std::string clause, std::string property, Verdict documented, Verdict compatible,
                 std::string detail = "", std::string plan = "") {
  return {.clause = std::move(clause),
          .property = std::move(property),
          .verdict = documented,
          .compatible = compatible,
          .cases = 10,
          .detail = std::move(detail),
          .plan = std::move(plan)};
}

// Makes the report of a simulated target with these results.
inline TargetReport Report(std::vector<Result> results,
                           std::vector<SituationSummary> situations = {}) {
  TargetReport report;
  report.target.name = "libcmap, simulated, shm";
  report.target.library = "/lib/libcmap.so.4";
  report.target.library_sha256 = "ab12";
  report.target.service = "sim";
  report.results = std::move(results);
  report.situations = std::move(situations);
  return report;
}

// Asserts that `text` contains `part`, and shows both if it does not.
inline testing::AssertionResult Has(const std::string& text, std::string_view part) {
  return testing::AssertionResult(text.find(part) != std::string::npos) << part << "\nin\n" << text;
}

}  // namespace made_up
}  // namespace report
}  // namespace cmapsim
