#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "conformance/cluster/pacemaker/scheduler_answer.h"
#include "conformance/cluster/table/failure_table.h"
#include "sim/cluster/plan/services.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using enum ResourceChange;

// vip runs on a. db may run on each node, and be promoted once.
class ClusterWithVip : public MadeUpCluster {
 public:
  explicit ClusterWithVip(int nodes, const std::string& of_vip = "",
                          const std::string& primitives = Primitive("vip"))
      : MadeUpCluster(nodes, "",
                      "cib: " + FileWith("judged.xml", CibWith(primitives)) +
                          "\nresources: {vip: {" + of_vip + "}}") {
    Vip(0, "a", kStarted);
  }
  ClusterWithVip& Vip(double at, const char* node, ResourceChange change) {
    Event(at, node, ev::Resource{change, 0, 1, 0, "vip"});
    return *this;
  }
  ClusterWithVip& Db(double at, const char* nodes, ResourceChange change) {
    Event(at, nodes, ev::Resource{change, 0, 3, 1, "db"});
    return *this;
  }
  // `proposal`: the actions that crm_simulate proposes on b.
  std::string AtRest(const std::string& proposal = "", Rest rest = Rest::kAtRest,
                     const std::string& status = "") {
    constexpr int kIndex = static_cast<int>(Service::kSimulation);
    Event(90, "b",
          ev::Output{Source::kService, kIndex,
                     "<r><node name='b' online='true'/>" + proposal + "</r><s>" + status + "</s>"});
    Event(90, "b", ev::Status{Source::kService, kIndex, 0});
    OfAll(90, ev::Rest{rest});
    return Ids("resource.", 90);
  }
};

const std::string kMoves = "<rsc_action action='move' resource='vip'/>";

TEST(ResourceJudge, CountsAnInstanceUntilItsStopHasEnded) {
  EXPECT_EQ(ClusterWithVip(2).Vip(5, "a", kStopping).Vip(6, "b", kStarted).AtRest(),
            "resource.once/running");
  EXPECT_EQ(ClusterWithVip(2).Vip(5, "a", kStopped).Vip(6, "b", kStarted).AtRest(), "");
  EXPECT_EQ(ClusterWithVip(3).Db(1, "abc", kStarted).Db(2, "a", kPromoted).AtRest(), "");
  EXPECT_EQ(ClusterWithVip(3).Db(1, "abc", kStarted).Db(2, "ab", kPromoted).AtRest(),
            "resource.once/promoted");
}

TEST(ResourceJudge, KnowsANodeThatRejoinsWhileItsWatchdogIsAwaited) {
  const auto ids = [](const char* at_wait, const char* at_end, const char* starting = "b") {
    ClusterWithVip cluster(3);
    cluster.Ring(1, "a", false)
        .Ring(2, at_wait, true)
        .Event(6, "b", ev::AwaitsWatchdog{0, 10 * kSecond});
    cluster.Ring(8, at_end, true).Event(16, "b", ev::FenceResult{0, true});
    return cluster.Vip(17, starting, kStarted).AtRest();
  };
  EXPECT_EQ(ids("bc", "abc"), "resource.once/running/rejoined");
  EXPECT_EQ(ids("bc", "bc"), "resource.once/running") << "its watchdog is too slow";
  EXPECT_EQ(ids("abc", "abc"), "resource.once/running");
  EXPECT_EQ(ids("bc", "abc", "bc"), "resource.once/running/rejoined resource.once/running");
}

TEST(ResourceJudge, CountsAFrozenNodeWhenItGoesOn) {
  ClusterWithVip frozen(2);
  frozen.Event(1, "a", ev::Held{50 * kSecond, true});
  frozen.Vip(9, "b", kStarted);
  EXPECT_EQ(FormatDowntimes(frozen.Judged(40)), "downtime: vip 8.0 s");
  EXPECT_EQ(frozen.Ids("resource.", 40), "");
  EXPECT_EQ(frozen.Ids("resource.", 60), "resource.once/running");
}

TEST(ResourceJudge, TellsWhyAResourceRunsNowhere) {
  const auto without_a = [](int nodes, const char* left, bool quorate) {
    ClusterWithVip cluster(nodes);
    cluster.Kill(1, "a").Ring(5, left, quorate);
    if (nodes == 3 && !quorate) cluster.Kill(6, "c");
    return cluster;
  };
  EXPECT_EQ(without_a(2, "b", false).AtRest(kMoves), "resource.nowhere/no-quorum");
  EXPECT_EQ(without_a(3, "b", false).AtRest(kMoves), "");
  EXPECT_EQ(
      without_a(3, "bc", true).AtRest("<rsc_action action='start' resource='vip' blocked='true'/>"),
      "");
  ClusterWithVip unfenced = without_a(3, "bc", true);
  unfenced.Event(9, "b", ev::FenceResult{0, false, "error"});
  EXPECT_EQ(unfenced.AtRest(kMoves + "<node_action task='Fence (reboot)' node='a'/>"),
            "resource.nowhere/fencing");
  EXPECT_EQ(unfenced.Ids("fencing."), "fencing.fails");
  EXPECT_EQ(ClusterWithVip(2).Vip(5, "a", kCrashed).AtRest(), "resource.nowhere/unnoticed");
}

TEST(ResourceJudge, BlamesAFailedStopThatHasExpired) {
  const std::string primitives =
      Primitive("vip", SetOf("meta", Pair("failure-timeout", "5s"))) + Primitive("web");
  ClusterWithVip cluster(2, "", primitives);
  cluster.Vip(2, "a", kCrashed);
  cluster.Event(3, "a", ev::OperationFails{"monitor", "vip", "not running"});
  const std::string starts = kMoves + "<rsc_action action='start' resource='web'/>";
  EXPECT_EQ(ClusterWithVip(cluster).AtRest(starts), "resource.nowhere/blocked");
  cluster.Event(3, "a", ev::OperationFails{"stop", "vip", "error"});
  EXPECT_EQ(cluster.AtRest(starts), "resource.nowhere/failed-stop");
}

TEST(ResourceJudge, BlamesAFailedStartOnlyIfItWouldWorkNow) {
  ClusterWithVip failing(2);
  failing.Step(1, "fail: vip, operation: start");
  failing.Vip(2, "a", kStopped).Event(3, "ab", ev::OperationFails{"start", "vip", "error"});
  EXPECT_EQ(ClusterWithVip(failing).AtRest(), "");
  failing.Step(9, "repair: vip");
  EXPECT_EQ(failing.AtRest(), "resource.nowhere/failed-start");
}

TEST(SchedulerAnswer, KnowsThatNothingCanFence) {
  const auto lacks = [](const std::string& enabled, const std::string& more) {
    return SchedulerAnswer(
               "<r><node name='b' online='true'/></r><s><nodes/><cluster_options "
               "stonith-enabled='" +
               enabled + "'/></s><configuration><resources>" + Primitive("vip") + more +
               "</resources></configuration>")
        .LacksFenceDevice();
  };
  EXPECT_TRUE(lacks("true", Pair("have-watchdog", "false")));
  EXPECT_FALSE(lacks("false", ""));
  EXPECT_FALSE(lacks("true", Pair("have-watchdog", "true")));
  EXPECT_FALSE(
      lacks("true", "<template id='t' class='stonith'/>" + Primitive("f", "", "template='t'")));
}

TEST(ResourceJudge, BlamesNoQuorumThatPacemakerIgnores) {
  ClusterWithVip alone(2);
  alone.Kill(1, "a").Ring(5, "b", false).Event(6, "b", ev::OperationFails{"start", "vip", "error"});
  EXPECT_EQ(ClusterWithVip(alone).AtRest(), "");
  EXPECT_EQ(alone.AtRest("", Rest::kAtRest, "<cluster_options no-quorum-policy='ignore'/>"),
            "resource.nowhere/failed-start");
}

TEST(ResourceJudge, HoldsAResourceToWhatThePlanSays) {
  const auto moved = [](const std::string& fields) {
    return ClusterWithVip(2, fields)
        .Vip(5, "a", kStopping)
        .Vip(6, "a", kStopped)
        .Vip(15, "b", kStarted);
  };
  EXPECT_EQ(moved("runs_on: [a, b], longest_outage: 10s").AtRest(), "");
  EXPECT_EQ(moved("runs_on: a").AtRest(), "resource.place/vip");
  EXPECT_EQ(moved("runs_on: []").AtRest(), "resource.place/vip");
  EXPECT_EQ(moved("longest_outage: 9s").AtRest(), "resource.outage/vip");
  ClusterWithVip busy = moved("runs_on: a");
  EXPECT_EQ(busy.AtRest("", Rest::kBusy), "");
  EXPECT_EQ(busy.ResultOf("resource.place"),
            "not judged after 90.0 s: the cluster does not settle");
}

TEST(ResourceJudge, SaysWhatAFenceLoopLeavesUnjudged) {
  ClusterWithVip loop(2);
  loop.AtRest("", Rest::kResetLoop);
  EXPECT_EQ(loop.ResultOf("resource.nowhere"),
            "not judged after 90.0 s: a node is reset repeatedly");
}

TEST(Pacemaker, IsNotBlamedForAPanic) {
  const auto after = [](Service service, int status) {
    const auto index = static_cast<int>(service);
    return ClusterWithVip(3)
        .Event(0, "a", ev::Runs{Source::kService, index})
        .Event(9, "a", ev::Status{Source::kService, index, status})
        .Ids("program.");
  };
  EXPECT_EQ(after(Service::kPacemaker, kPacemakerPanics), "");
  EXPECT_EQ(after(Service::kPacemaker, 1), "program.exit/pacemakerd");
  EXPECT_EQ(after(Service::kSbd, kPacemakerPanics), "program.exit/sbd");
}

FailureRow RowOf(const MadeUpCluster& cluster) {
  return RowOfFailure("x", cluster.Judged(90), "*");
}

TEST(FailureTable, HasTheLongestOutage) {
  EXPECT_EQ(RowOf(ClusterWithVip(2)
                      .Vip(1, "a", kStopped)
                      .Vip(4, "a", kStarted)
                      .Vip(9, "a", kStopped)
                      .Vip(11, "a", kStarted))
                .outage,
            "3.0 s");
  EXPECT_EQ(RowOf(ClusterWithVip(2)).course, "nothing");
}

TEST(FailureTable, CallsARowDownInWhichAllNodesReset) {
  const auto after = [](std::string_view nodes, PowerCause cause, bool boots_at_once) {
    MadeUpCluster cluster(2, "", "allow: fencing.*");
    for (size_t i = 0; i < nodes.size(); ++i) {
      const std::string_view node = nodes.substr(i, 1);
      cluster.Event(9, node, ev::Power{cause}).Event(9, node, ev::Kill());
      if (boots_at_once) cluster.Event(9, node, ev::Start());
    }
    if (!boots_at_once) cluster.Event(69, nodes, ev::Start());
    return RowOfFailure("x", cluster.Ring(70, "ab", true).Judged(900), "fencing.*").verdict();
  };
  EXPECT_EQ(after("a", PowerCause::kWatchdog, false), "ok");
  EXPECT_EQ(after("ab", PowerCause::kFenced, false), "down");
  EXPECT_EQ(after("ab", PowerCause::kWatchdog, true), "down");
}

TEST(FailureTable, CallsNoClusterDownWhoseResourcesRunWithoutQuorum) {
  ClusterWithVip alone(2);
  alone.Event(0, "a", ev::Coordinator{true}).Kill(1, "b").Ring(3, "a", false);
  EXPECT_EQ(RowOfFailure("x", alone.Judged(90), "resource.*").verdict(), "ok");
  EXPECT_EQ(RowOfFailure("x", alone.Vip(4, "a", kStopped).Judged(90), "resource.*").verdict(),
            "down");
}

TEST(FailureTable, CountsAResourceAsDownWhileItsClientsAreCutOff) {
  ClusterWithVip cluster(2, "reached_from: b, longest_outage: 5s");
  cluster.Reach(1, "a").Reach(1, "b").Reach(8, "ab");
  EXPECT_EQ(RowOf(cluster).outage, "7.0 s");
  EXPECT_EQ(cluster.AtRest(), "resource.outage/vip");
}

TEST(FailureTable, CallsARowDownThatServesOnlyAfterItsRepair) {
  ClusterWithVip cluster(2);
  cluster.Kill(1, "a").Step(20, "start: a");
  cluster.Vip(30, "a", kStarted);
  EXPECT_EQ(RowOfFailure("x", cluster.Judged(90), "resource.*").verdict(), "ok");
  EXPECT_EQ(RowOfFailure("x", cluster.Judged(90), "resource.*", {.must_serve = true}).verdict(),
            "down");
}

TEST(FailureTable, CountsAResourceAgainWhenItsNodeIsUnfenced) {
  ClusterWithVip cluster(2);
  cluster.Event(1, "b", ev::Fence{0, FenceEffect::kStorageOff});
  ClusterWithVip replaced = cluster;
  EXPECT_EQ(RowOf(cluster.Event(3, "a", ev::Fence{0, FenceEffect::kStorageOn})).outage, "2.0 s");
  replaced.Vip(2, "b", kStarted).Event(3, "a", ev::Fence{0, FenceEffect::kStorageOn});
  EXPECT_EQ(RowOf(replaced).course, "b fences a; vip moves to b");
}

TEST(FailureTable, TellsOneFencingOnce) {
  ClusterWithVip cluster(2);
  cluster.Event(5, "a", ev::Fence{1, FenceEffect::kOff, false, "left"})
      .Event(6, "a", ev::Fence{1, FenceEffect::kOff, false, "right"})
      .Event(7, "a", ev::FenceResult{1, true});
  EXPECT_EQ(RowOf(cluster).course, "a fences b");
  EXPECT_EQ(RowOf(cluster.Event(9, "a", ev::Fence{1, FenceEffect::kOff})).course,
            "a fences b 2 times");
  ClusterWithVip three(3);
  three.Event(5, "a", ev::Fence{2, FenceEffect::kOff})
      .Event(6, "b", ev::Fence{2, FenceEffect::kOff});
  EXPECT_EQ(RowOf(three).course, "a fences c");
}

TEST(FailureTable, TellsWhatFollowsAWantedFencing) {
  MadeUpCluster wants = ClusterWithVip(2).Event(5, "a", ev::FenceWanted{1});
  EXPECT_EQ(RowOf(MadeUpCluster(wants).Event(5, "a", ev::FenceDeclined{"so"})).course,
            "a does not fence b: so");
  MadeUpCluster twice = MadeUpCluster(wants).Event(5, "a", ev::FenceDeclined{"so"});
  twice.Event(9, "b", ev::Start()).Event(20, "a", ev::FenceWanted{1});
  EXPECT_EQ(RowOf(twice.Event(20, "a", ev::FenceDeclined{"so"})).course,
            "a does not fence b: so 2 times");
  EXPECT_EQ(RowOf(MadeUpCluster(wants).OfAll(80, ev::Rest())).course,
            "a does not fence b: pacemaker has dropped the request, and b is in the cluster");
  EXPECT_EQ(RowOf(wants.Ring(6, "a", true).OfAll(80, ev::Rest())).course,
            "a does not fence b: the run ended first, and pacemaker logged no reason");
}

TEST(FailureTable, CallsASecondInstanceNoMove) {
  ClusterWithVip cluster(2);
  cluster.Vip(0, "a", kStarted).Vip(5, "b", kStarted);
  EXPECT_EQ(RowOf(cluster).course, "vip also starts on b");
}

TEST(FailureTable, NamesAnInstanceThatStopsOrRestarts) {
  ClusterWithVip cluster(2);
  cluster.Db(0, "ab", kStarted).Db(0, "a", kPromoted).Db(5, "b", kStopped);
  EXPECT_EQ(RowOf(cluster).course, "db is stopped on b");
  EXPECT_EQ(RowOf(cluster.Db(6, "b", kStarted)).course, "db stops on b; db starts on b");
}

TEST(FailureTable, CallsNoFencingFailedThatSucceeds) {
  MadeUpCluster cluster = ClusterWithVip(2).Event(5, "a", ev::FenceResult{1, false});
  EXPECT_EQ(RowOf(cluster).course, "fencing of b fails");
  cluster.Event(6, "a", ev::FenceResult{1, true});
  EXPECT_EQ(RowOf(cluster).course, "fencing of b takes several attempts");
  cluster.Event(20, "a", ev::FenceWanted{1}).Event(21, "a", ev::FenceResult{1, false});
  EXPECT_TRUE(RowOf(cluster).course.ends_with("; fencing of b fails"));
}

TEST(FailureTable, LetsOnlyWhatHasStoppedComeBack) {
  EXPECT_EQ(RowOf(ClusterWithVip(2).Event(1, "a", ev::Held{3 * kSecond, true})).course,
            "vip stays on a");
  EXPECT_EQ(RowOf(ClusterWithVip(2).Vip(1, "a", kStopped).Vip(2, "a", kStarted)).course,
            "vip comes back on a");
}

FailureRow RowWithoutCib(const MadeUpCluster& cluster) {
  ClusterTrace trace = cluster.Judged(90);
  std::erase_if(trace.events, [](auto& event) { return event.kind == EventKind::kCoordinator; });
  return RowOfFailure("x", trace, "quorum.split");
}

TEST(FailureTable, CountsTheTimeWithoutAWorkingMembership) {
  EXPECT_EQ(RowWithoutCib(MadeUpCluster(3, "")).outage, "none");
  EXPECT_EQ(RowWithoutCib(MadeUpCluster(3, "").Kill(1, "c").Ring(9, "ab", true)).outage, "8.0 s");
  EXPECT_EQ(RowWithoutCib(MadeUpCluster(3, "").Event(1, "c", ev::Held{3 * kSecond, true})).outage,
            "2.0 s");
}

TEST(FailureTable, CallsARowDegradedIfABanLasts) {
  const auto row = [](int failures, const std::string& meta, const std::string& more = "") {
    ClusterWithVip cluster(2);
    cluster.AtRest(
        "", Rest::kAtRest,
        "<nodes/><node name='b'><resource_history id='vip' migration-threshold='2' fail-count='" +
            std::to_string(failures) + "'/></node>" + more + "</s><configuration>" +
            Primitive("vip", SetOf("meta", meta)) + "</configuration><s>");
    const FailureRow result = RowOfFailure("x", cluster.Judged(90), "resource.*");
    return result.verdict() + ": " + result.course;
  };
  const std::string degraded = "degraded: vip needs a cleanup on b";
  const std::string expires = Pair("failure-timeout", "60s");
  EXPECT_EQ(row(1, ""), "ok: nothing");
  EXPECT_EQ(row(2, ""), degraded);
  EXPECT_EQ(row(2, expires), "ok: nothing");
  EXPECT_EQ(row(2, "", "<ban node='b' resource='vip' weight='-1000000'/>"), "ok: nothing");
  EXPECT_EQ(row(1, "", "<failure node='b' op_key='vip_start_0' task='start' exitcode='5'/>"),
            degraded);
  EXPECT_EQ(row(1, expires,
                "<resource id='vip' failed='true' managed='false'><node name='b'/></resource>"),
            degraded);
}

TEST(FailureTable, JudgesNoRowWithoutTheListOfFailures) {
  const auto verdict = [](const std::string& status, const std::string& configuration) {
    ClusterWithVip cluster(2);
    cluster.AtRest("", Rest::kAtRest,
                   status + "</s><configuration>" + configuration + "</configuration><s>");
    return RowOfFailure("x", cluster.Judged(90), "resource.*").verdict();
  };
  EXPECT_EQ(verdict("<nodes/>", Primitive("vip")), "ok");
  EXPECT_EQ(verdict("", Primitive("vip")), "not judged");
  EXPECT_EQ(verdict("<nodes/>", ""), "not judged");
  EXPECT_FALSE(
      SchedulerAnswer("<r><node online='true'/></r><configuration><nodes/></configuration>")
          .is_whole());
}

TEST(FailureTable, CallsARowDegradedIfAStandbyIsLostUnnoticed) {
  ClusterWithVip cluster(2);
  cluster.Db(0, "ab", kStarted).Db(0, "a", kPromoted);
  EXPECT_EQ(RowOf(cluster).verdict(), "ok");
  EXPECT_EQ(RowOf(ClusterWithVip(cluster).Db(5, "b", kCrashed)).verdict(), "degraded");
  EXPECT_EQ(RowOf(cluster.Event(5, "b", ev::SbdStaysOut())).verdict(), "degraded");
}

TEST(FailureTable, CallsNoLastingSplitBrainOk) {
  const auto verdict = [](const std::string& fields, FenceEffect effect = FenceEffect::kNothing) {
    MadeUpCluster cluster(2, "quorum.two_node: 1", fields);
    cluster.Reach(1, "a").Reach(1, "b").Ring(8, "a", true).Ring(8, "b", true);
    return RowWithoutCib(
               cluster.Event(9, "a", ev::Fence{1, effect}).OfAll(80, ev::Rest{Rest::kAtRest}))
        .verdict();
  };
  EXPECT_EQ(verdict(""), "degraded");
  EXPECT_EQ(verdict("watchdog: 60s"), "quorum.split");
  EXPECT_EQ(verdict("watchdog: 60s", FenceEffect::kStorageOff), "degraded");
}

TEST(FailureTable, CountsAHarshRowOnlyIfAResourceStaysDown) {
  const auto verdict = [](const MadeUpCluster& cluster, const ClusterEvent& last) {
    ClusterTrace trace = cluster.Judged(90);
    trace.events.push_back(last);
    const FailureRow row =
        RowOfFailure("x", trace, "resource.*", {.kind = RowRules::kHarsh, .own_ban = "vip"});
    return row.verdict() + (row.fails_if_strict() ? ", counts" : "");
  };
  const TimeAndNode end = {100 * kSecond};
  const ClusterEvent own_ban(end, ev::NeedsCleanup{1, true, "vip"});
  EXPECT_EQ(verdict(ClusterWithVip(2), own_ban), "ok");
  EXPECT_EQ(verdict(ClusterWithVip(2), {end, ev::NeedsCleanup{1, false, "vip"}}), "degraded");
  EXPECT_EQ(verdict(ClusterWithVip(2), {end, ev::NeedsCleanup{1, true, "db"}}), "degraded");
  EXPECT_EQ(verdict(ClusterWithVip(2), {end, ev::Allowed{"fencing.all-off", ""}}), "down");
  EXPECT_EQ(verdict(ClusterWithVip(2).Vip(5, "a", kStopped), own_ban), "down, counts");
}

TEST(FailureTable, AsksTheMembershipToHoldOnABadLink) {
  const auto lossy = [] { return MadeUpCluster(3, "").Step(1, "loss: 9%"); };
  const auto is_disturbed = [](MadeUpCluster cluster) {
    return IsDisturbed(cluster.Step(60, "heal: all").Judged(90));
  };
  EXPECT_FALSE(is_disturbed(lossy().Ring(5, "abc", true)));
  EXPECT_TRUE(is_disturbed(lossy().Ring(5, "ab", true).Ring(9, "abc", true)));
  EXPECT_TRUE(is_disturbed(lossy().Enter(5, "abc", Phase::kGather)));
  MadeUpCluster returns =
      MadeUpCluster(3, "").Kill(1, "c").Step(2, "start: c").Event(2, "c", ev::Start());
  EXPECT_FALSE(is_disturbed(returns.Ring(3, "c", false).Ring(4, "ab", true).Ring(5, "abc", true)));
  MadeUpCluster restless = lossy();
  for (int second = 5; second < 10; ++second) restless.Ring(second, "abc", true);
  EXPECT_TRUE(is_disturbed(restless));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
