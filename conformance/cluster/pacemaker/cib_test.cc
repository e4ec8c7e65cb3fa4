#include "conformance/cluster/pacemaker/cib.h"

#include <gtest/gtest.h>

#include "conformance/cluster/pacemaker/cib_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string ErrorOf(const std::string& text) {
  const auto cib = ParseCib(text, "c.xml");
  return cib ? "" : cib.error();
}

TEST(Cib, GivesAPrimitiveWhatItsParentsAndItsTemplateSay) {
  const auto cib = ParseCib(
      CibWith("<template id='t' class='systemd' type='web'><operations>"
              "<op name='monitor' interval='1min' timeout='PT30S'/></operations></template>"
              "<clone id='c'>" +
              SetOf("meta", Pair("promotable", "True") + Pair("target-role", "Stopped")) +
              "<group id='g'>" + Primitive("a", "", "template='t'") + "</group></clone>" +
              Primitive("b")),
      "c.xml");
  ASSERT_TRUE(cib) << cib.error();
  const std::vector<PlannedResource> expected = {{.id = "a",
                                                  .parents = {"c", "g"},
                                                  .agent = "systemd:web",
                                                  .is_enabled = false,
                                                  .is_promotable = true,
                                                  .monitor = 90 * kSecond},
                                                 {.id = "b", .agent = "ocf:p:T"}};
  EXPECT_TRUE(cib->resources == expected);
  EXPECT_FALSE(cib->needs_sbd);
}

TEST(Cib, NamesTheLineOfWhatItRefuses) {
  const auto begins = [](const std::string& text, const std::string& begin) {
    EXPECT_EQ(ErrorOf(text).substr(0, begin.size()), begin);
  };
  begins(CibWith("<primitive secret>"), "c.xml:4: invalid CIB XML: not well-formed");
  begins("primitive vip IPaddr2", "c.xml: is the output of `crm configure show`");
  std::string references;
  for (int i = 0; i < 200; ++i) references += "<nvpair id-ref='a'/>";
  begins(CibWith(Primitive("p", SetOf("meta", Pair("a", std::string(100'000, 'x')) + references))),
         "c.xml: the CIB exceeds the limit of 16 MiB");
  begins("<!DOCTYPE cib []><cib/>", "c.xml:1: invalid CIB XML: a DOCTYPE is not allowed");
  begins("\n<resources/>", "c.xml:2: missing <cib>");
  begins(CibWith("\n<bundle id='b'/>"), "c.xml:5: a bundle needs containers");
  begins(CibWith(Primitive("a") + Primitive("a")), "c.xml:4: duplicate resource");
  begins(CibWith(Primitive("vm", SetOf("meta", Pair("remote-node", "g")))),
         "c.xml:4: vm is a remote");
  EXPECT_EQ(ErrorOf("\xef\xbb\xbf<!-- a -->\r\n<configuration>\r\n</configuration>\r\n"), "");
}

TEST(Cib, ReadsIntervalsAsPacemakerDoes) {
  EXPECT_EQ(ParseInterval("10"), 10 * kSecond);
  EXPECT_EQ(ParseInterval("500ms"), 500 * kMillisecond);
  EXPECT_EQ(ParseInterval("2min"), 120 * kSecond);
  EXPECT_EQ(ParseInterval("PT1H1M1S"), 3661 * kSecond);
  EXPECT_EQ(ParseInterval("4000000000h"), kDay);
  EXPECT_EQ(ParseInterval("P1W"), kDay);
  EXPECT_EQ(ParseInterval("soon"), 0);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
