#include "conformance/cluster/table/rows.h"

#include <gtest/gtest.h>

#include <numeric>

#include "conformance/cluster/table/advice.h"
#include "conformance/cluster/table/failure_rows.h"
#include "conformance/cluster/table/table_for_test.h"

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

TEST(TableRows, ExpectAllNodesToResetHoweverTheCibSpellsThat) {
  for (const std::string policy : {"suicide", "Suicide", "FENCE", "stop"}) {
    std::string cib = CibWith(Boards() + Monitored("vip"));
    cib.replace(cib.find("<crm_config/>"), 13,
                "<crm_config><cluster_property_set>" + Pair("no-quorum-policy", policy) +
                    "</cluster_property_set></crm_config>");
    const UserFiles files = FilesWith("nodes: [a, b, c]", cib, "");
    const auto allows = [](const PlannedRow& row) {
      return row.kind.starts_with("the switch") && std::ranges::count(row.allow, "fencing.all-off");
    };
    EXPECT_EQ(std::ranges::any_of(RowsOfTable(files, TraceOf(files, {})), allows), policy != "stop")
        << policy;
  }
}

TEST(TableRows, BlameNoSingleSwitchForSeveralLinks) {
  for (const int rings : {1, 2}) {
    const UserFiles files =
        FilesWith("nodes: [a, b]\nrings: " + std::to_string(rings), CibWith(Monitored("vip")));
    const std::vector<PlannedRow> rows = RowsOfTable(files, TraceOf(files, {}));
    EXPECT_EQ(std::ranges::count(rows, "the switch fails and returns", &PlannedRow::kind),
              2 - rings);
    EXPECT_EQ(std::ranges::count(rows, "the switch fails and returns", &PlannedRow::other_id),
              rings - 1);
  }
}

TEST(TableRows, SayWhoseDefectAFindingOnAPartialLinkIs) {
  const auto blames = [](const std::string& id, const std::string& program) {
    const FailureRow row = {.severity = Severity::kFinding, .needs_strict = true};
    return AdviceOn(row, {}, {id}).find("a defect in " + program) != std::string::npos;
  };
  EXPECT_TRUE(blames("resource.once/running", "pacemaker"));
  EXPECT_TRUE(blames("resource.nowhere/unstable", "corosync"));
  for (const char* const own : {"resource.outage/vip", "program.exit/mine", "fencing.fails"})
    EXPECT_FALSE(blames(own, "")) << own;
}

TEST(TableRows, ExcuseTheKnownDefectOfPacemakerOnAnyLink) {
  EXPECT_TRUE(PlannedRow().Excuses("resource.once/promoted/rejoined"));
  EXPECT_TRUE(PlannedRow().Excuses("fencing.healthy/rejoined"));
  EXPECT_FALSE(PlannedRow().Excuses("resource.once/promoted"));
  EXPECT_FALSE(PlannedRow().Excuses("resource.place/rejoined"));
  EXPECT_TRUE(WhoseDefect("resource.once/running/rejoined", {}).starts_with("this is a known"));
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
  EXPECT_EQ(shop.PlanOfRow("the stop of k fails"), "");  // k has no monitor to cause a stop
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

TEST(TableRows, FailAStartOnTheNodeThatPacemakerChooses) {
  const Shop shop;
  const PlannedRow row =
      *std::ranges::find(shop.rows, "the next start of g fails", &PlannedRow::kind);
  EXPECT_EQ(row.steps[0].nodes, Only(1));
  const ClusterEvent moves = At(9, 2, ev::Resource{ResourceChange::kStarted, 0, 1, 0, "vip"});
  const ClusterEvent fails = At(5, 1, ev::OperationFails{"start", "vip", "error", "vip"});
  EXPECT_FALSE(AimedAtActualStart(row, TraceOf(shop.files, {}, {fails, moves})));
  EXPECT_EQ(AimedAtActualStart(row, TraceOf(shop.files, {}, {moves})).value_or(row).steps[0].nodes,
            Only(2));
  EXPECT_TRUE(shop.PlanOfRow("the monitor of g hangs")
                  .ends_with("operation: monitor}\n  - {wait: 31s, repair: vip}\n"));
}

TEST(TableRows, BlameAWatchdogOnlyForFencingAndForWhatFollowsItsReset) {
  const Shop shop;
  const ClusterEvent reset = At(60, 1, ev::Power{PowerCause::kWatchdog});
  const auto need = [&](const std::string& id, bool follows) {
    const ClusterEvent found = At(follows ? 60 : 59, 0, ev::Finding{0, id, ""});
    return DependsOnWatchdog(id, TraceOf(shop.files, {}, {reset, found}));
  };
  EXPECT_EQ(need("fencing.all-off", true), NeedsWatchdog::kYes);
  EXPECT_EQ(need("quorum.split/unfenced", false), NeedsWatchdog::kYes);
  EXPECT_EQ(need("quorum.split", true), NeedsWatchdog::kPerhaps);
  EXPECT_EQ(need("quorum.split", false), NeedsWatchdog::kNo);
  EXPECT_EQ(need("run.ends", true), NeedsWatchdog::kNo);
  EXPECT_EQ(need("daemon.crash/SIGSEGV", true), NeedsWatchdog::kNo);
}

TEST(TableRows, OutlastAWatchdogAndCongestEachLink) {
  const auto rows_with = [](const std::string& fields, const std::string& word) {
    const UserFiles files = FilesWith("nodes: [a, b]\n" + fields, CibWith(Monitored("vip")));
    std::vector<PlannedRow> rows = RowsOfTable(files, TraceOf(files, {}));
    std::erase_if(rows, [&](auto& row) { return row.kind.find(word) == std::string::npos; });
    return rows;
  };
  EXPECT_TRUE(rows_with("", "watchdog").empty());
  EXPECT_GT(rows_with("watchdog: 200s", "watchdog").at(0).duration, 220 * kSecond);
  EXPECT_GT(rows_with("sbd: {SBD_WATCHDOG_TIMEOUT: 90}", "watchdog").at(0).duration, 110 * kSecond);
  EXPECT_EQ(rows_with("rings: 2", "congested").at(1).steps[0].ring, 1);
}

TEST(TableRows, KeepTheReturnOfANodeThatMayRaceWithItsFencing) {
  const Shop shop;
  const auto if_fenced_at = [&](int seconds) {
    return ReturnsAfterRace(
        TraceOf(shop.files, {}, {At(seconds, 0, ev::FenceResult{1, true}), At(70, 1, ev::Boot())}));
  };
  EXPECT_TRUE(if_fenced_at(10));
  EXPECT_FALSE(if_fenced_at(60));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
