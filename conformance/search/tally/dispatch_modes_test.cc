// Checks the machine's libcmap, simulated, and looks at the error codes of each dispatch mode.

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/fixed_cases/written_cases.h"
#include "conformance/properties/properties.h"
#include "conformance/search/runner.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace search {
namespace {

std::set<std::string> CodesIn(const NamedCounts& counts) {
  std::set<std::string> codes;
  for (const auto& [code, cases] : counts) {
    if (cases > 0) codes.insert(code);
  }
  return codes;
}

std::set<std::string> PossibleCodes(int32_t mode) {
  std::set<std::string> codes;
  for (const std::string_view code : kDispatchErrorCodes) {
    if (WhyImpossible(mode, code).empty()) codes.emplace(code);
  }
  return codes;
}

class DispatchModes : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override { CMAPSIM_NEEDS_LIBCMAP(); }

  static TargetReport Check(uint64_t seed, const std::string& glob, const WrittenCasesFn& written,
                            int64_t cases_of_mode = 1) {
    std::vector<Property> properties = AllProperties();
    std::erase_if(properties,
                  [](const auto& one) { return !one.name.ends_with("/receive-fails"); });
    RunnerOptions options;
    options.open = []() -> ErrorOr<std::unique_ptr<Target>> { return OpenForTest(GetParam()); };
    options.open_simulated = options.open;
    options.generate.transport = GetParam();
    options.threads = 1;
    options.seed = seed;
    options.cases = 4 * cases_of_mode;
    options.clause_glob = glob;
    options.expectations = &CorosyncExpectations();
    options.findings_directory = testing::TempDir();
    options.written_cases = written;
    return CheckTarget(properties, options).value();
  }
};

TEST_P(DispatchModes, GeneratedCasesReachEachPossibleCodeAndNoOther) {
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    const TargetReport report = Check(seed, "*", {}, /*cases_of_mode=*/60);
    EXPECT_FALSE(IsBad(report)) << seed;
    ASSERT_EQ(report.dispatch_modes.size(), 4U);
    int32_t mode = kDispatchOne;
    for (const DispatchModeSummary& met : report.dispatch_modes) {
      const std::set<std::string> possible = PossibleCodes(mode++);
      EXPECT_EQ(CodesIn(met.generated), possible) << met.mode << ", seed " << seed;
      for (const std::string& code : possible) {
        const auto cell = std::ranges::find(met.cells, code, &DispatchCellSummary::row);
        EXPECT_TRUE(cell != met.cells.end() && cell->cases > 0) << met.mode << " " << code;
      }
      EXPECT_TRUE(met.written.empty());
    }
  }
}

TEST_P(DispatchModes, TheErrnoMatrixReachesEachPossibleCodeAndNoOther) {
  const TargetReport report = Check(1, "undocumented.dispatch_errno", &RunWrittenCases);
  ASSERT_EQ(report.dispatch_modes.size(), 4U);
  int32_t mode = kDispatchOne;
  for (const DispatchModeSummary& met : report.dispatch_modes) {
    EXPECT_EQ(CodesIn(met.written), PossibleCodes(mode++)) << met.mode;
    EXPECT_GT(met.errnos, 50);
    EXPECT_EQ(met.errnos_differing, 0);
  }
}

TEST_P(DispatchModes, ThePlanOfOneCodeShowsOnlyItsOwnCell) {
  const TargetReport report = Check(1, "cmap_dispatch.errors.CS_ERR_ACCESS", &RunWrittenCases);
  ASSERT_EQ(report.dispatch_modes.size(), 4U);
  for (const DispatchModeSummary& met : report.dispatch_modes) {
    const NamedCounts own = {{"CS_ERR_ACCESS", 1}};
    EXPECT_EQ(met.written, met.mode == "ONE_NONBLOCKING" ? own : NamedCounts()) << met.mode;
  }
  EXPECT_TRUE(Check(1, "cmap_get.*", &RunWrittenCases).dispatch_modes.empty());
}

INSTANTIATE_TEST_SUITE_P(Transports, DispatchModes, BothTransports());

TEST(DispatchErrorCodes, AreThoseOfTheClauses) {
  std::vector<std::string_view> codes;
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    if (pair.function == "cmap_dispatch") codes.emplace_back(pair.code);
  }
  EXPECT_EQ(codes, std::vector(kDispatchErrorCodes.begin(), kDispatchErrorCodes.end()));
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
