#include "conformance/cluster/runner/records.h"

#include <gtest/gtest.h>

#include <vector>

namespace cmapsim {
inline namespace cluster {
namespace {

// A shard of ten runs, which calls its finding rare.
RecordedTarget ShardWith(const std::vector<int64_t>& numbers, size_t rank) {
  ClusterCause cause;
  cause.id = "group.order";
  cause.plan = "of run " + std::to_string(numbers.front());
  cause.runs = std::ssize(numbers);
  cause.rank = rank;
  cause.numbers = numbers;
  cause.example = numbers.front();
  cause.repeats = {8, 0};
  cause.is_by_chance = true;
  return RecordOfClusters({.runs = 10, .causes = {cause}}, {});
}

TEST(MergeClusters, DecidesOverAllShardsWhatIsRare) {
  const RecordedTarget twice = MergeClusters({ShardWith({4}, 9), ShardWith({7}, 2)}, "");
  EXPECT_EQ(twice.outcome.status, 0) << twice.outcome.line;
  EXPECT_EQ(twice.plans.at(0).text, "of run 7");
  const RecordedTarget often = MergeClusters({ShardWith({4, 8}, 2), ShardWith({7}, 2)}, "");
  EXPECT_EQ(often.outcome.line, "1 finding in 20 runs");
  EXPECT_EQ(often.ids.at(0).runs, (std::vector<int64_t>{5, 8, 9}));
  EXPECT_EQ(often.plans.at(0).text, "of run 4");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
