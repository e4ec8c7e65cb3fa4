#include <gtest/gtest.h>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/pacemaker/resource_states.h"
#include "sim/plan/cluster/services.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using enum ResourceChange;

// vip runs on a. db may run on each node, and be promoted once.
class Made : public MadeUpCluster {
 public:
  explicit Made(int nodes, const std::string& of_vip = "")
      : MadeUpCluster(nodes, "",
                      "cib: " + FileWith("judged.xml", CibWith(Primitive("vip"))) +
                          "\nresources: {vip: {" + of_vip + "}}") {
    Vip(0, "a", kStarted);
  }
  Made& Vip(double at, const char* node, ResourceChange change) {
    Event(at, node, EventKind::kResource, {static_cast<int>(change), 0, 1, 0}, "vip");
    return *this;
  }
  Made& Db(double at, const char* nodes, ResourceChange change) {
    Event(at, nodes, EventKind::kResource, {static_cast<int>(change), 0, 3, 1}, "db");
    return *this;
  }
  // `proposal`: of crm_simulate on b.
  std::string AtRest(const std::string& proposal = "", Rest rest = Rest::kAtRest) {
    Event(90, "b", EventKind::kOutput,
          {static_cast<int>(Source::kService), static_cast<int>(Service::kSimulation)}, proposal);
    OfAll(90, EventKind::kRest, {static_cast<int>(rest)});
    return Ids("resource.", 90);
  }
};

constexpr char kMoves[] = "  * Move       vip     ( a -> b )";

TEST(ResourceJudge, CountsAnInstanceUntilItsStopHasEnded) {
  EXPECT_EQ(Made(2).Vip(5, "a", kStopping).Vip(6, "b", kStarted).AtRest(), "resource.once/running");
  EXPECT_EQ(Made(2).Vip(5, "a", kStopped).Vip(6, "b", kStarted).AtRest(), "");
  EXPECT_EQ(Made(3).Db(1, "abc", kStarted).Db(2, "a", kPromoted).AtRest(), "");
  EXPECT_EQ(Made(3).Db(1, "abc", kStarted).Db(2, "ab", kPromoted).AtRest(),
            "resource.once/promoted");
}

TEST(ResourceJudge, CountsAFrozenNodeWhenItGoesOn) {
  Made frozen(2);
  frozen.Event(1, "a", EventKind::kHeld, {50 * kSecond, 1});
  frozen.Vip(9, "b", kStarted);
  EXPECT_EQ(FormatTimesAway(frozen.Judged(40)), "downtime: vip 8.0 s");
  EXPECT_EQ(frozen.Ids("resource.", 40), "");
  EXPECT_EQ(frozen.Ids("resource.", 60), "resource.once/running");
}

TEST(ResourceJudge, TellsWhyAResourceRunsNowhere) {
  const auto without_a = [](int nodes, const char* left, bool quorate) {
    Made cluster(nodes);
    cluster.Kill(1, "a").Ring(5, left, quorate);
    if (nodes == 3 && !quorate) cluster.Kill(6, "c");
    return cluster;
  };
  EXPECT_EQ(without_a(2, "b", false).AtRest(kMoves), "resource.nowhere/no-quorum");
  EXPECT_EQ(without_a(3, "b", false).AtRest(kMoves), "");
  EXPECT_EQ(without_a(3, "bc", true).AtRest("  * Start  vip ( b ) due to x (blocked)"), "");
  Made unfenced = without_a(3, "bc", true);
  unfenced.Event(9, "b", EventKind::kFenceResult, {0, 0}, "error");
  unfenced.Event(89, "b", EventKind::kOutput,
                 {static_cast<int>(Source::kService), static_cast<int>(Service::kSimulation)},
                 "  * Fence (reboot) a 'it is gone'");
  EXPECT_EQ(unfenced.AtRest(kMoves), "resource.nowhere/fencing");
  EXPECT_EQ(unfenced.Ids("fencing."), "fencing.fails");
  EXPECT_EQ(Made(2).Vip(5, "a", kCrashed).AtRest(), "resource.nowhere/unnoticed");
}

TEST(ResourceJudge, BlamesAFailedStartOnlyIfItWouldWorkNow) {
  Made failing(2);
  failing.Step(1, "fail: vip, operation: start");
  failing.Vip(2, "a", kStopped).Event(3, "ab", EventKind::kOperationFails, {}, "start vip error");
  EXPECT_EQ(Made(failing).AtRest(), "");
  failing.Step(9, "repair: vip");
  EXPECT_EQ(failing.AtRest(), "resource.nowhere/failed-start");
}

TEST(ResourceJudge, HoldsAResourceToWhatThePlanSays) {
  const auto moved = [](const std::string& fields) {
    return Made(2, fields).Vip(5, "a", kStopping).Vip(6, "a", kStopped).Vip(15, "b", kStarted);
  };
  EXPECT_EQ(moved("runs_on: [a, b], longest_outage: 10s").AtRest(), "");
  EXPECT_EQ(moved("runs_on: a").AtRest(), "resource.place/vip");
  EXPECT_EQ(moved("runs_on: []").AtRest(), "resource.place/vip");
  EXPECT_EQ(moved("longest_outage: 9s").AtRest(), "resource.outage/vip");
  Made busy = moved("runs_on: a");
  EXPECT_EQ(busy.AtRest("", Rest::kBusy), "");
  EXPECT_TRUE(busy.Judged(90).unjudged().at(0).starts_with("where the resources are"));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
