#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

class Growth : public testing::Test {
 protected:
  // A round for each value, which is added to the usual size.
  void AddRounds(const std::vector<int64_t>& values,
                 int64_t ev::Size::*field = &ev::Size::descriptors, int64_t unit = 1,
                 const std::string& step = "cut: b") {
    for (const int64_t value : values) {
      ev::Size size = {20, 1 << 20, 1 << 20};
      size.*field += value * unit;
      ++now_;
      cluster_.Step(now_, step).Step(now_, "measure: all").Event(now_, "a", size);
    }
  }
  [[nodiscard]] std::string Result() const { return cluster_.ResultOf("daemon.growth"); }

  const std::vector<int64_t> rising_ = {0, 1, 2, 3, 4, 5, 6, 7};
  MadeUpCluster cluster_{2, ""};
  double now_ = 0;
};

TEST_F(Growth, NamesWhatGrowsInEachSeries) {
  AddRounds({0, 0, 1, 1, 2, 2, 3, 3});
  AddRounds(rising_, &ev::Size::shared, 4096, "down: b");
  AddRounds({0, 90, 2, 3, 4, 5, 6, 7}, &ev::Size::memory, 64 << 10, "heal: b");
  EXPECT_EQ(cluster_.Ids("daemon.growth"),
            "daemon.growth/descriptors/cut daemon.growth/mappings/down daemon.growth/memory/heal");
}

TEST_F(Growth, IsNeitherAPoolThatFillsNorAPeakNorNoise) {
  AddRounds({0, 1, 2, 3, 4, 4, 4, 4});
  AddRounds({0, 1, 0, 2, 0, 3, 0, 4}, &ev::Size::shared, 4096, "down: b");
  AddRounds(rising_, &ev::Size::memory, 100, "heal: b");
  EXPECT_EQ(Result(), "held");
}

TEST_F(Growth, NeedsEightRoundsOfOneDaemon) {
  EXPECT_EQ(Result(), "not judged: no `measure` step ran");
  AddRounds({0, 1, 2, 3});
  EXPECT_TRUE(Result().ends_with("needs at least eight rounds of the same steps")) << Result();
  cluster_.Event(now_, "a", ev::Start());
  AddRounds({4, 5, 6, 7});
  EXPECT_TRUE(Result().ends_with("eight times after the cluster had recovered")) << Result();
}

TEST_F(Growth, OfAHeapThatCannotBeReadIsNotJudged) {
  AddRounds(std::vector<int64_t>(8, -1), &ev::Size::memory, 1 << 20);
  EXPECT_TRUE(Result().ends_with("heap is unreadable")) << Result();
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
