#include "conformance/cluster/run/regressions/expected_defects.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(ExpectedDefects, ExcuseOnlyARareFindingThatDoesNotComeAgain) {
  const auto counts = [](const std::string& id, const std::vector<int64_t>& numbers,
                         RepeatedRuns repeats, bool is_check = true) {
    const ClusterSearch search = {
        .plan_of = {}, .written_plans = {{"a.yaml"}}, .expects_known = is_check};
    ClusterFinding finding;
    finding.id = id;
    finding.runs = std::ssize(numbers);
    if (numbers.front() == 0) finding.written_plans = {"a.yaml"};
    finding.repeats.on_build = repeats;
    ExpectedDefects(search, "3.1.7").MarkIfByChance(finding);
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

TEST(ExpectedDefects, BlameABuildOnlyIfItFailsMoreOftenThanItsReference) {
  const auto counts = [](const std::string& id, RunsOnBoth repeats) {
    const ClusterSearch search = {.plan_of = {}, .expects_known = true};
    ClusterFinding finding = {{.id = id, .runs = 9}};
    finding.repeats = repeats;
    ExpectedDefects(search, "3.1.7").MarkIfByChance(finding);
    return finding.counts();
  };
  EXPECT_TRUE(counts("group.order", {{24, 9}, {24, 0}}));
  EXPECT_FALSE(counts("group.order", {{24, 8}, {24, 0}}));
  EXPECT_TRUE(counts("group.order", {{24, 24}, {24, 9}}));
  EXPECT_FALSE(counts("quorum.split", {{24, 24}, {24, 24}}));
  EXPECT_TRUE(counts("daemon.crash/SIGSEGV", {{24, 24}, {24, 24}}));
  EXPECT_TRUE(counts("group.order", {{24, 24}, {1, 1}}));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
