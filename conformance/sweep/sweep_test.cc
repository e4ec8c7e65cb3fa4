// Sweeps the scenarios over both transports, with every fault at every point. All faults must be
// injected, and all findings in the installed library must be known.
#include "conformance/sweep/sweep.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "conformance/generate/scenarios.h"
#include "conformance/sweep/known.h"
#include "conformance/sweep/report.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// Takes every fault at every point, and expects no new finding.
ErrorOr<LibrarySweepReport> SweepResult(const std::vector<Scenario>& scenarios) {
  const OpenTarget open = [](Transport transport) -> ErrorOr<std::unique_ptr<Target>> {
    return std::unique_ptr<Target>(OpenForTest(transport));
  };
  auto report = SweepAll(scenarios, {Transport::kShm, Transport::kSocket}, open, {}, 2,
                         [](int64_t, int64_t) {});
  if (!report) return report;
  MarkKnown(*report, CorosyncKnownFindings());
  testing::Test::RecordProperty("runs", std::to_string(report->singles.runs));
  EXPECT_GT(report->singles.runs, 4'000 * static_cast<int64_t>(scenarios.size()));
  EXPECT_EQ(report->problem, "");
  const auto is_new = [](const auto& one) { return one.second.known.empty(); };
  EXPECT_TRUE(report->singles.Complete() && std::ranges::none_of(report->found, is_new))
      << FormatSweep(*report);
  return report;
}

TEST(Sweep, EverySixteenthScenarioHasNothingNew) {
  CMAPSIM_NEEDS_LIBCMAP();
  const auto all = SweepScenarios();
  EXPECT_GE(all.size(), 40U);
  std::vector<Scenario> some;
  for (size_t i = 0; i < all.size(); i += 16) some.push_back(all[i]);
  const auto report = SweepResult(some);
  EXPECT_TRUE(report) << report.error();
}

TEST(Sweep, AllScenariosHaveTheKnownFindingsAndNothingNew) {
  CMAPSIM_NEEDS_LIBCMAP();
  const auto report = SweepResult(SweepScenarios());
  ASSERT_TRUE(report) << report.error();
  // No entry may be wider than needed. Each must match a finding, and one with a glob must match
  // several signatures.
  std::map<std::string, int> met;
  for (const auto& [id, found] : report->found) ++met[found.known_as];
  for (const KnownFinding& entry : CorosyncKnownFindings().list) {
    const int least = entry.id.text().find('*') == std::string::npos ? 1 : 2;
    EXPECT_GE(met[entry.id.text()], least) << entry.id.text();
  }
}

}  // namespace
}  // namespace sweep
}  // namespace cmapsim
