#include "conformance/cluster/pacemaker/stand_ins.h"

#include <gtest/gtest.h>

#include "conformance/cluster/pacemaker/cib_for_test.h"
#include "conformance/cluster/pacemaker/node_attributes.h"
#include "sim/cluster/plan/stand_in_rows.h"

namespace cmapsim {
inline namespace cluster {
namespace {

SimulatedCib Simulated(const std::string& text, const std::string& real = "") {
  const auto cib = ParseCib(text, "c.xml");
  EXPECT_TRUE(cib) << cib.error();
  ClusterPlan plan;
  plan.resources = cib->resources;
  for (PlannedResource& resource : plan.resources) resource.is_real = resource.id == real;
  return WithStandIns(*cib, plan, "pacemaker-3.9", {{"a", 7}});
}

bool Has(const SimulatedCib& cib, const std::string& words) {
  return cib.text.find(words) != std::string::npos;
}

TEST(StandIns, KeepNoPasswordWhereverItStands) {
  const std::string fence = "class='stonith' type='fence_ipmilan' description='s3cret'";
  const SimulatedCib cib = Simulated(CibWith(
      "<!-- s3cret -->" +
          Primitive("f", SetOf("instance", Pair("x", "s3cret") + Pair("pcmk_delay_base", "5s")),
                    fence) +
          "<template id='t' class='lsb' type='a'>" + SetOf("instance", Pair("y", "s3cret")) +
          "</template>" + Primitive("a", "", "template='t'") +
          "<template id='unused' class='lsb' type='a'>" + SetOf("instance", Pair("z", "s3cret")) +
          "</template><group id='g'>" + SetOf("instance", Pair("options", "s3cret")) +
          Primitive("b", SetOf("instance", "<nvpair id-ref='x'/>")) + "</group>",
      "<nodes><node id='1' uname='a'>" + SetOf("instance", Pair("ipmi_passwd", "s3cret")) +
          "</node></nodes><alerts><alert id='m' path='/mail'><recipient value='s3cret'/></alert>"
          "</alerts>"));
  EXPECT_FALSE(Has(cib, "s3cret")) << cib.text;
  EXPECT_TRUE(cib.secrets.empty());
  for (const char* const kept : {R"(value="5s")", R"(type="fence_cmapsim")", R"(id="7")",
                                 R"(provider="cmapsim" type="T")", R"(<tag id="t">)"}) {
    EXPECT_TRUE(Has(cib, kept)) << kept << " in " << cib.text;
  }
}

TEST(StandIns, TellTheSecretsOfARealAgent) {
  const SimulatedCib cib = Simulated(
      CibWith(Primitive("a", SetOf("instance", Pair("ip", "10.0.0.9") + Pair("Password", "p")))),
      "a");
  EXPECT_TRUE(Has(cib, "10.0.0.9"));
  ASSERT_EQ(cib.secrets, std::vector<std::string>{"p"});
  EXPECT_EQ(WithoutSecrets("ip=1 password=p p", cib.secrets), "ip=1 password=hidden hidden");
  EXPECT_EQ(WithoutSecrets("-plongsecret", {"longsecret"}), "-phidden");
}

TEST(StandIns, TellTheSecretsWithinAValue) {
  const SimulatedCib cib = Simulated(
      CibWith(Primitive(
          "a", SetOf("instance", Pair("options", "ro,pass=one1;Password=two2") +
                                     Pair("peer", "root:three3@host") + Pair("ip", "::1")))),
      "a");
  EXPECT_EQ(WithoutSecrets("one1 two2 three3 ro ::1", cib.secrets), "hidden hidden hidden ro ::1");
}

TEST(StandIns, LetAPrimitiveOverrideItsTemplate) {
  const SimulatedCib cib = Simulated(
      CibWith("<template id='t' class='lsb' type='a'>" +
              SetOf("meta", Pair("target-role", "Stopped")) + "</template>" +
              Primitive("a", SetOf("meta", Pair("target-role", "Started")), "template='t'")));
  EXPECT_FALSE(Has(cib, "Stopped")) << cib.text;
}

TEST(StandIns, LeaveEachElementOnItsLine) {
  const std::string text =
      Simulated(CibWith("\n\n" + Primitive("a<", "").replace(16, 1, "&lt;"))).text;
  const auto again = ParseXml(text, "");
  ASSERT_TRUE(again) << again.error();
  const XmlElement& primitive = again->children.at(0).Child("resources")->children.at(0);
  EXPECT_EQ(primitive.line, 6);
  EXPECT_EQ(primitive.Get("id"), "a<");
}

TEST(StandIns, SayWhichAgentsNeedTheStorage) {
  const Cib cib =
      ParseCib(CibWith(Primitive("pool", "", "class='ocf' provider='p' type='ZFS'") +
                       Primitive("vip") + Primitive("f", "", "class='stonith' type='fence_mpath'")),
               "")
          .value();
  EXPECT_TRUE(UsesStorage(cib.resources.at(0)));
  EXPECT_FALSE(UsesStorage(cib.resources.at(1)));
  ClusterPlan plan;
  plan.resources = cib.resources;
  EXPECT_NE(NotesOnStandIns(cib, plan).at(0).find("ZFS"), std::string::npos);
  plan.resources.pop_back();
  EXPECT_TRUE(NotesOnStandIns(cib, plan).empty());
}

TEST(FailCounts, IncludeHardErrors) {
  const auto after = [](const std::string& result) {
    const Cib cib =
        ParseCib("<cib><configuration><resources>" + Primitive("db") + Primitive("vip") +
                     "</resources></configuration><status><node_state uname='a'>" +
                     Pair("fail-count-gone", "1") + Pair("fail-count-db", "2") +
                     "<lrm_resource id='vip'><lrm_rsc_op " + result +
                     "/></lrm_resource></node_state></status></cib>",
                 "")
            .value();
    ClusterPlan plan;
    plan.nodes = {{"a"}, {"b"}};
    plan.resources = cib.resources;
    std::string text;
    for (const FailCount& one : FailCountsIn(plan, cib))
      text += one.node + ":" + one.name + "=" + one.count + " ";
    return text;
  };
  const std::string old = "a:db#monitor_0=2 ";
  EXPECT_EQ(after("rc-code='7'"), old);
  EXPECT_EQ(after("rc-code='3' interval='10000'"), old);
  EXPECT_EQ(after("rc-code='5'"), old + "a:vip#start_0=INFINITY ");
  EXPECT_EQ(after("rc-code='6'"), old + "a:vip#start_0=INFINITY b:vip#start_0=INFINITY ");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
