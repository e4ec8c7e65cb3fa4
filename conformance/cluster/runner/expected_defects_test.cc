#include "conformance/cluster/runner/expected_defects.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(ExpectedDefects, ExcuseOnlyARareFindingThatDoesNotComeAgain) {
  const auto counts = [](const std::string& id, const std::vector<int64_t>& numbers,
                         RepeatedRuns repeats, bool is_check = true) {
    const ClusterSearch search = {
        .plan_of = {}, .fixed_plans = {"a.yaml"}, .expects_known = is_check};
    ClusterFinding finding;
    finding.id = id;
    finding.runs = std::ssize(numbers);
    if (numbers.front() == 0) finding.fixed_plans = search.fixed_plans;
    finding.repeats = repeats;
    ExpectedDefects(search, "3.1.7").MarkChance(finding);
    return finding.counts();
  };
  EXPECT_FALSE(counts("group.order", {7, 9}, {8, 0}));
  EXPECT_TRUE(counts("group.order", {7}, {8, 1}));
  EXPECT_TRUE(counts("group.order", {7}, {0, 0}));
  EXPECT_TRUE(counts("group.order", {7, 8, 9}, {8, 0}));
  EXPECT_TRUE(counts("group.order", {0}, {8, 0}));
  EXPECT_TRUE(counts("daemon.crash/SIGSEGV", {7}, {8, 0}));
  EXPECT_TRUE(counts("group.order", {7}, {8, 0}, /*is_check=*/false));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
