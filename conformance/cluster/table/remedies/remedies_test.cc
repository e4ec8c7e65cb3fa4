#include "conformance/cluster/table/remedies/remedies.h"

#include <gtest/gtest.h>

#include "conformance/cluster/table/table_for_test.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kPairOfNodes[] = "nodes: [a, b]";

ClusterEvent FindingEvent(const std::string& id) { return At(99, kNoNode, ev::Finding{0, id, ""}); }
ClusterEvent Fences(int node) { return At(9, node, ev::Fence{1 - node, FenceEffect::kReboot}); }

std::string CibWithProperties(const std::string& pairs, const std::string& devices) {
  return "<cib><configuration><crm_config><cluster_property_set id='cib-bootstrap-options'>" +
         pairs + "</cluster_property_set></crm_config><resources>" + devices + Monitored("vip") +
         "</resources></configuration></cib>";
}

// The ids, with the commands of pcs and the lines. vip has run on b, and a is quorate.
std::string Advice(const UserFiles& files, const std::vector<ClusterEvent>& events) {
  std::vector<ClusterEvent> before;
  before.push_back(At(0, 0, ev::Quorum{true, 1}));
  before.push_back(Runs("vip", 1));
  const ClusterTrace trace = TraceOf(files, before, events);
  std::string text;
  for (const Changes& changes : Diagnose(files, files.plan, trace)) {
    const Remedy remedy = changes.AsRemedy();
    AddListed(text, remedy.id, "\n");
    for (const auto* const lines : {&remedy.pcs, &remedy.lines}) {
      for (const std::string& line : *lines) text += "\n" + line;
    }
  }
  return text;
}

TEST(Remedies, LetTheNodeWithTheResourcesWinARace) {
  std::vector<ClusterEvent> race;
  for (const int node : {0, 1}) race.push_back(Fences(node));
  race.push_back(FindingEvent("fencing.all-off/race"));
  const UserFiles files = FilesWith(kPairOfNodes, CibWith(Boards() + Monitored("vip")));
  EXPECT_EQ(Advice(files, race),
            "remedy.fence-race\npcs stonith update ipmi-b pcmk_delay_base=10s\npcs stonith update "
            "ipmi-b pcmk_delay_max=");
  EXPECT_EQ(Advice(FilesWith(kPairOfNodes, CibWith(Board("all", "") + Monitored("vip"))), race),
            "remedy.fence-race\npcs stonith update all pcmk_delay_base=b:10s");
  EXPECT_EQ(Advice(files, {Fences(0), FindingEvent("fencing.all-off")}), "");
}

TEST(Remedies, RemoveStaleNodesBeforeFencingBegins) {
  const auto advice = [](const std::string& pairs) {
    std::string cib = CibWithProperties(Pair("stonith-enabled", "false") + pairs, Boards());
    cib.insert(cib.find("<resources>"),
               "<nodes><node uname='node1'/><node uname='a'/><node uname='B'/></nodes>");
    return Advice(FilesWith(kPairOfNodes, cib), {FindingEvent("resource.once/running")});
  };
  EXPECT_EQ(
      advice(""),
      "remedy.no-fencing\npcs cluster node clear node1\npcs property set stonith-enabled=true");
  EXPECT_EQ(advice(Pair("startup-fencing", "false")),
            "remedy.no-fencing\npcs property set stonith-enabled=true");
}

TEST(Remedies, BlameNoRaceForNodesThatFenceEachOtherInTurn) {
  const UserFiles files = FilesWith(kPairOfNodes, CibWith(Boards() + Monitored("vip")));
  EXPECT_EQ(Advice(files,
                   {Fences(0), At(70, 1, ev::Start()), Fences(1), FindingEvent("fencing.all-off")}),
            "");
}

TEST(Remedies, RaiseTimeoutsOfPacemakerAboveThoseOfSbd) {
  const auto with = [](const std::string& sbd, const std::string& property,
                       const std::string& devices) {
    return FilesWith("nodes: [a, b, c]\nsbd: " + sbd, CibWithProperties(property, devices));
  };
  const ClusterEvent ends =
      At(1, 0,
         ev::Status{Source::kService, static_cast<int>(Service::kPacemaker), kPacemakerStaysDown});
  const UserFiles diskless =
      with("{SBD_WATCHDOG_TIMEOUT: 35}", Pair("stonith-watchdog-timeout", "30"), "");
  EXPECT_EQ(Advice(diskless, {ends}),
            "remedy.watchdog-timeout\ncrm_attribute --name=stonith-watchdog-timeout --update=70s");
  EXPECT_EQ(Advice(diskless, {}), "");
  const std::string device = Primitive("disk", "", "class='stonith' type='fence_sbd'");
  const ClusterEvent fails = At(99, 0, ev::FenceResult{1, false});
  EXPECT_EQ(Advice(with("{msgwait: 120}", "", device), {fails}),
            "remedy.fence-timeout\npcs property set stonith-timeout=149s");
  EXPECT_EQ(Advice(with("{msgwait: 120}", "", device), {}), "");
  EXPECT_EQ(Advice(with("{msgwait: 120}", Pair("stonith-timeout", "3min"), device), {fails}), "");
}

TEST(Remedies, BelieveACibThatHasSeenNoSbd) {
  std::vector<ClusterEvent> ends = {At(1, 1, ev::Kill()), At(1, 0, ev::Quorum())};
  for (const int node : {0, 1})
    ends.push_back(At(
        1, node,
        ev::Status{Source::kService, static_cast<int>(Service::kPacemaker), kPacemakerStaysDown}));
  for (const char* const timeout : {"10", "-1"}) {
    const std::string cib = CibWithProperties(
        Pair("have-watchdog", "false") + Pair("stonith-watchdog-timeout", timeout), Boards());
    EXPECT_EQ(Advice(FilesWith(kPairOfNodes, cib, ""), ends),
              "remedy.watchdog-timeout\ncrm_attribute --name=stonith-watchdog-timeout --update=0");
    EXPECT_NE(FilesWith("nodes: [a, b]\nsbd: true", cib).missing.notes.at(0).find("have-watchdog"),
              std::string::npos);
  }
}

TEST(Remedies, GuessTheNodeThatAHostListMeans) {
  const UserFiles files = FilesWith(
      "nodes: [north, south]",
      CibWith(Board("one", Pair("pcmk_host_map", "south.example:1; far:2")) + Monitored("vip")));
  EXPECT_EQ(Advice(files, {At(9, 0, ev::FenceResult{1, false})}),
            "remedy.host-list\npcs stonith update one pcmk_host_map='south:1; north:2'");
  EXPECT_EQ(Advice(files, {}), "");
}

TEST(Remedies, BlameABanOnlyIfItKeepsAResourceDown) {
  const auto with = [](const std::string& id, const std::string& node) {
    return FilesWith(kPairOfNodes,
                     CibWith(Boards() + Monitored("vip"),
                             "<constraints><rsc_location id='" + id + "' node='" + node +
                                 "' rsc='vip' score='-INFINITY'/><rsc_location id='cli-ban-other' "
                                 "node='a' rsc='ipmi-a'/></constraints>"));
  };
  const ClusterEvent death = At(1, 1, ev::Kill());
  EXPECT_EQ(Advice(with("cli-ban-$x", "a"), {death}),
            "remedy.leftover-ban\npcs constraint delete 'cli-ban-$x'");
  EXPECT_EQ(Advice(with("cli-ban-x", "a"), {}), "");
  EXPECT_EQ(Advice(with("cli-ban-x", "b"), {death}), "");
  EXPECT_EQ(Advice(with("on-purpose", "a"), {death}), "");
}

TEST(Remedies, GiveEachRoleAMonitorWithItsOwnInterval) {
  const ClusterEvent crash = At(1, 1, ev::Resource{ResourceChange::kCrashed, 0, 0, 0, "vip"});
  const UserFiles files = FilesWith(
      kPairOfNodes,
      CibWith(Boards() + Primitive("vip") + "<master id='m'>" + Monitored("db") + "</master>"));
  EXPECT_EQ(Advice(files, {crash}),
            "remedy.no-monitor\npcs resource op add vip monitor interval=10s");
  const Changes changes =
      Diagnose(files, files.plan, TraceOf(files, {Runs("vip", 1)}, {crash}), {"db"}).back();
  EXPECT_EQ(changes.cib.pcs().back(), "pcs resource op add db monitor interval=11s role=Promoted");
  EXPECT_EQ(
      ChangedFiles(changes, files.plan).AppliedTo(files.plan).value().FindResource("vip")->monitor,
      30 * kSecond);
}

TEST(Remedies, NameRolesAsTheClustersPcsDoes) {
  const auto commands = [](const std::string& attributes) {
    CibEdits edits(ParseXml("<cib " + attributes +
                                "><primitive id='db'><operations><op name='monitor' role='Slave'/>"
                                "</operations></primitive></cib>",
                            {})
                       .value());
    edits.AddMonitor("db", "Promoted", 9);
    return edits.pcs().at(0).substr(edits.pcs().at(0).rfind(' ') + 1) + ", " +
           edits.root().All("op").back()->Get("role");
  };
  EXPECT_EQ(commands("validate-with='pacemaker-3.9'"), "role=Promoted, Promoted");
  EXPECT_EQ(commands("validate-with='pacemaker-3.2' crm_feature_set='3.20.0'"),
            "role=Promoted, Master");
  EXPECT_EQ(commands("validate-with='pacemaker-3.2' crm_feature_set='3.2.0'"),
            "role=Master, Master");
}

TEST(Remedies, LeaveAloneWhatNeverRan) {
  const UserFiles files = FilesWith("nodes: [a, b]\nsteps: [{kill: a}]",
                                    CibWith(Boards() + Monitored("vip") + Monitored("idle")), "");
  const ClusterEvent loss = At(5, 0, ev::Quorum());
  EXPECT_EQ(Advice(files, {loss}), "");
  EXPECT_TRUE(Advice(files, {loss, At(6, 1, ev::Kill())}).starts_with("remedy.two-nodes"));
}

TEST(Remedies, ReadTheDelayOfSbdAsSbdDoes) {
  for (const std::string delay : {"yes", "120", "2min"}) {
    const UserFiles files =
        FilesWith("nodes: [a, b]\nsbd: {SBD_WATCHDOG_TIMEOUT: 60, SBD_DELAY_START: " + delay + "}",
                  CibWith(Monitored("vip")));
    EXPECT_TRUE(Advice(files, {At(99, 0, ev::SbdTimesOut{90 * kSecond})}).ends_with("Sec=149"))
        << delay;
  }
}

TEST(Remedies, DelaySbdBeyondTheFencingAndSystemdBeyondThat) {
  const UserFiles files =
      FilesWith("nodes: [a, b]\nsbd: true", CibWith(Boards() + Monitored("vip")));
  EXPECT_EQ(
      Advice(files, {At(1, 1, ev::Kill()), At(61, 1, ev::Start()), Runs("vip", 0),
                     At(90, 0, ev::FenceResult{1, true}), FindingEvent("program.exit/pacemakerd")}),
      "remedy.early-boot\nin sbd's settings on each node, set SBD_DELAY_START=\"100\"\nin "
      "/etc/systemd/system/sbd.service.d/timeout.conf, under [Service], set TimeoutStartSec=125");
}

TEST(Remedies, AdviseTwoNodeOnlyWithFencing) {
  const auto with = [](const std::string& devices) {
    return Advice(
        FilesWith("nodes: [a, b]\nsteps: [{kill: a}]", CibWith(devices + Monitored("vip")), ""),
        {At(5, 0, ev::Quorum()), At(6, 1, ev::Kill())});
  };
  EXPECT_TRUE(with(Boards()).ends_with("two_node: 1"));
  EXPECT_TRUE(with("").starts_with("remedy.two-nodes\npcs quorum device add"));
}

TEST(Remedies, ChangeWhatCorosyncRefusesBesideAQuorumDevice) {
  const std::pair<std::string, std::string> cases[] = {
      {"expected_votes: 1", "expected_votes: 3"},
      {"expected_votes: 2", "expected_votes: 3"},
      {"last_man_standing: 1", "last_man_standing: 0"},
      {"allow_downscale: 1", "allow_downscale: 0"}};
  for (const auto& [given, advised] : cases) {
    UserFiles files = FilesWith(kPairOfNodes, CibWith(Monitored("vip")), given);
    for (const bool is_proxmox : {false, true}) {
      files.is_proxmox = is_proxmox;
      const std::string advice = Advice(files, {At(5, 0, ev::Quorum()), At(6, 1, ev::Kill())});
      EXPECT_NE(advice.find(advised), std::string::npos) << advice;
    }
  }
}

TEST(Remedies, NameAnEditThatAReferenceWouldCarryElsewhere) {
  const UserFiles files = FilesWith(
      kPairOfNodes,
      CibWith(Boards() + Primitive("vip", SetOf("instance", "<nvpair id-ref='pcmk_delay_max'/>"))));
  EXPECT_TRUE(Advice(files, {Fences(0), Fences(1), FindingEvent("fencing.all-off")})
                  .ends_with("=10s\nin the CIB, remove pcmk_delay_max from ipmi-b"));
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
