#include "conformance/cluster/table/rows.h"

#include <gtest/gtest.h>

#include <numeric>

#include "conformance/cluster/table/table_for_test.h"
#include "conformance/search/findings/failure_rows.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// c is the DC, the group runs on b, and db is promoted on a.
struct Shop {
  UserFiles files =
      FilesWith("nodes: [a, b, c]\nallow: [a dies, quorum.split]",
                CibWith(Boards() + "<group id='g'>" + Monitored("fs") + Monitored("vip") +
                        "</group>" + "<master id='m'>" + Monitored("db") +
                        "</master><clone id='k'>" + Primitive("ping") + "</clone>"));
  std::vector<PlannedRow> rows = RowsOfTable(
      files, TraceOf(files, {At(0, 2, ev::Coordinator{true}), Runs("fs", 1), Runs("vip", 1),
                             Runs("ping", 0, 3), Runs("db", 0, 3, 1), Runs("db", 2, 3, 1),
                             At(0, 0, ev::Resource{ResourceChange::kPromoted, 0, 3, 1, "db"})}));

  // Empty: there is no such row.
  [[nodiscard]] std::string PlanOfRow(const std::string& name) const {
    const auto row = std::ranges::find(rows, name, [&](const PlannedRow& one) {
      return NameOfFailure(one.kind, one.node == kNoNode ? "" : files.plan.NameOf(one.node));
    });
    if (row == rows.end()) return {};
    const std::string text = FormatClusterPlan(row->PlanOf(files.plan));
    return text.substr(text.find('\n', text.find("cib:")) + 1);
  }
};

TEST(TableRows, AreForTheDcAndForTheBusiestOtherNode) {
  const Shop shop;
  EXPECT_EQ(shop.PlanOfRow("c dies and returns"),
            "allow: [quorum.split]\nsteps:\n  - {after: 1s, kill: c}\n"
            "  - {settled: true, start: c}\n");
  EXPECT_EQ(shop.PlanOfRow("b pauses for 2 s"), "");
  EXPECT_NE(shop.PlanOfRow("a pauses for 2 s"), "");
  EXPECT_EQ(shop.PlanOfRow("c loses power and IPMI"), "");
  EXPECT_EQ(shop.PlanOfRow("sbd is killed on c"), "");
  EXPECT_EQ(shop.PlanOfRow("a loses power and IPMI"),
            "resources:\n  ipmi-a: {host: a}\n"
            "allow: [quorum.split, fencing.fails, resource.nowhere/fencing, resource.outage]\n"
            "steps:\n  - {after: 1s, kill: a}\n");
}

TEST(TableRows, AreOnceForEachGroupOrClone) {
  const Shop shop;
  const auto has = [&](const std::string& row, const std::string& words) {
    return shop.PlanOfRow(row).find(words) != std::string::npos;
  };
  EXPECT_TRUE(has("the stop of g fails", "fail: vip, on: b, operation: stop"));
  EXPECT_TRUE(has("m is moved and cleared", "--resource=m --node=a --promoted"));
  EXPECT_TRUE(has("m fails where unpromoted", "fail: db, on: c"));
  EXPECT_EQ(shop.PlanOfRow("the stop of fs fails"), "");
  EXPECT_EQ(shop.PlanOfRow("k is moved and cleared"), "");
  EXPECT_EQ(shop.PlanOfRow("the stop of k fails"), "");  // no monitor would ask for it
}

TEST(TableRows, RepeatAtMostAHundredRunsUnlessAsked) {
  std::vector<PlannedRow> rows = Shop().rows;
  for (int times = 0; times < 4; ++times) {
    const std::vector<int64_t> repeats = RepeatsOfRows(rows, 0);
    EXPECT_EQ(std::accumulate(repeats.begin(), repeats.end(), int64_t{0}), kMostRepeats);
    EXPECT_GE(repeats[2], 3) << rows[2].kind;
    const std::vector<PlannedRow> more = rows;
    rows.insert(rows.end(), more.begin(), more.end());
  }
  EXPECT_EQ(RepeatsOfRows(rows, 1), std::vector<int64_t>(rows.size(), 0));
  EXPECT_EQ(RepeatsOfRows(rows, 7), std::vector<int64_t>(rows.size(), 6));
}

TEST(TableRows, MayRaceIfANodeIsFencedWhileItCanAct) {
  const Shop shop;
  const auto after = [&](const ClusterEvent& event) {
    const ClusterEvent fence = At(9, 0, ev::Fence{1, FenceEffect::kReboot});
    return MayRace(shop.rows[0], TraceOf(shop.files, {}, {event, fence}));
  };
  EXPECT_FALSE(after(At(1, 1, ev::Kill())));
  EXPECT_FALSE(after(At(1, 1, ev::Held{180 * kSecond, true})));
  EXPECT_TRUE(after(At(1, 1, ev::Held{11 * kSecond, true})));
  EXPECT_TRUE(after(At(1, 1, ev::End())));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
