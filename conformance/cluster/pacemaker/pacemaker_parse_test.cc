#include "conformance/cluster/pacemaker/pacemaker_parse.h"

#include <gtest/gtest.h>

#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/pacemaker/failures.h"
#include "conformance/cluster/plan/plan_text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

ErrorOr<ClusterPlan> Parse(const std::string& fields) {
  const std::string cib = FileWith(
      "parse.xml", CibWith("<group id='g'>" + Primitive("vip") +
                           Primitive("web", "", "class='systemd' type='w'") + "</group>" +
                           Primitive("sbd", SetOf("instance", Pair("devices", "/dev/sdb,/dev/sdc")),
                                     "class='stonith' type='fence_sbd'")));
  return ParseClusterPlan("cmapsim: 1\nnodes: [a, b]\ncib: " + cib + "\n" + fields, "p.yaml", {});
}

constexpr char kDevice[] = "corosync: {quorum.device: {model: net, net: {host: 10.1.1.1}}}\n";

TEST(PacemakerParse, ReadsWhatItWritesAlsoWithGeneratedFailures) {
  const auto plan = Parse(std::string(kDevice) + R"(boot: never
resources: {g: {runs_on: [], longest_outage: 3s}, vip: {agent: real}, sbd: {host: qnetd}}
steps: [{slow: g, operation: stop, by: 9s, on: b}, {hang: /dev/sdc}, {reset: a}])");
  ASSERT_TRUE(plan) << plan.error();
  EXPECT_EQ(plan->nodes.at(static_cast<size_t>(plan->qnetd)).address, "10.1.1.1");
  EXPECT_EQ(plan->FindResource("web")->longest_outage, 3 * kSecond);
  EXPECT_EQ(plan->OfSbd("SBD_DEVICE"), "/dev/sdb;/dev/sdc");
  for (uint64_t seed = 0; seed < 50; ++seed) {
    const ClusterPlan generated = WithGeneratedFailures(*plan, seed);
    EXPECT_GE(generated.steps.size(), plan->steps.size() + 2);
    const auto again = ParseClusterPlan(FormatClusterPlan(generated), "p.yaml", {});
    ASSERT_TRUE(again) << again.error();
    ASSERT_TRUE(*again == generated) << FormatClusterPlan(generated);
  }
}

TEST(PacemakerParse, TakesAMissingNameFromTheCib) {
  std::string cib = CibWith("");
  cib.insert(cib.find("<resources>"),
             "<nodes><node id='1' uname='old'/><node id='1' uname='a'/><node id='2' uname='b'/>"
             "</nodes>");
  const std::string configuration =
      FileWith("half.conf",
               "nodelist {\nnode {\nname: a\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n"
               "node {\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n}\n");
  const auto plan = ParseClusterPlan(
      "cmapsim: 1\nconfiguration: " + configuration + "\ncib: " + FileWith("half.xml", cib),
      "p.yaml", [](const std::string&) -> ErrorOr<std::vector<std::string>> {
        return std::vector<std::string>{"a", "node2"};
      });
  ASSERT_TRUE(plan) << plan.error();
  EXPECT_EQ(plan->NameOf(0) + " " + plan->NameOf(1), "a b");
}

TEST(PacemakerParse, TakesTheSettingsOfSbdAsPeopleSaveThem) {
  const std::string file = FileWith("sbd",
                                    "## Type: x\r\nSBD_DEVICE=\"/dev/a;/dev/b\" # "
                                    "two\r\n\r\nSBD_WATCHDOG_TIMEOUT=15\r\nSBD_OPTS=\r\n");
  const auto plan = Parse("sbd: {SBD_DELAY_START: 71, file: " + file + "}");
  ASSERT_TRUE(plan) << plan.error();
  EXPECT_EQ(plan->OfSbd("SBD_DEVICE") + " " + plan->OfSbd("msgwait") + " " +
                plan->OfSbd("SBD_DELAY_START"),
            "/dev/a;/dev/b 30 71");
  EXPECT_TRUE(Parse("sbd: false")->sbd.empty());
  EXPECT_EQ(*Parse("sbd: No"), *Parse("sbd: false"));
  EXPECT_TRUE(Parse("programs: sbd -d /dev/sdb watch")->sbd.empty());
}

TEST(PacemakerParse, LeavesTheQuorumDeviceToAPlanThatStartsIt) {
  EXPECT_EQ(Parse(std::string(kDevice) + "programs: /usr/sbin/corosync-qdevice -f")->qnetd, -1);
  EXPECT_EQ(Parse(std::string(kDevice) + "steps: [{run: pkill -9 corosync-qnetd}]")->qnetd, 2);
}

TEST(PacemakerParse, TakesANodelistWithoutItsFirstRing) {
  const auto parses = [](const std::string& text) {
    return ParseClusterPlan("cmapsim: 1\nconfiguration: " + FileWith("rings.conf", text), "p.yaml",
                            [](const std::string&) { return std::vector<std::string>{"a"}; })
        .has_value();
  };
  EXPECT_TRUE(parses("nodelist {\nnode {\nname: a\nring1_addr: 10.0.1.1\n}\n}\n"));
  EXPECT_FALSE(parses("totem {\nversion: 2\n}\n"));
}

TEST(PacemakerParse, SaysWhatIsWrong) {
  const std::pair<const char*, const char*> cases[] = {
      {"steps: [{fail: vp}]", R"(did you mean "vip"?)"},
      {"steps: [{fail: sbd, operation: promote}]", "unknown operation"},
      {"steps: [{slow: vip}]", "by"},
      {"resources: {web: {agent: real}}", "needs a service manager"},
      {"resources: {vip: {promoted_on: a}}", "is not in a promotable clone"},
      {"disks: /etc/passwd", "is not a valid disk path"},
      {"watchdog: 60s", "`watchdog` cannot be combined with sbd"},
      {"sbd: {timeout: 5}", "an sbd(8) variable"}};
  for (const auto& [fields, words] : cases) {
    const auto plan = Parse(fields);
    ASSERT_FALSE(plan) << fields;
    EXPECT_TRUE(plan.error().starts_with("p.yaml:4:")) << plan.error();
    EXPECT_NE(plan.error().find(words), std::string::npos) << plan.error();
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
