#include "conformance/report/departures.h"

#include <gtest/gtest.h>

#include "conformance/report/made_up_reports.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr char kFile[] =
    "target: mine\n"
    "expectations:\n"
    "  - {clause: cmap_dec.returns, situation: handle.unchecked, accept: CS_OK, versions: 1.2,\n"
    "     reason: It does not look., evidence: fixtures/plans/short.yaml}\n"
    "  - {clause: undocumented.order.changes, accept: a | b, versions: 1.2,\n"
    "     reason: There is one queue., evidence: fixtures/plans/order.yaml}\n";

// //docs:departures_test compares the whole page. This test has what corosync's entries lack.
TEST(DeparturesTest, NameTheTransportOfTheirPlanWithoutARecord) {
  const auto expectations = LoadExpectations(kFile, "e.yaml");
  ASSERT_TRUE(expectations) << expectations.error();
  const std::string text = FormatDepartures(
      *expectations, [](const std::string& /*path*/) { return "# Short.\ntransport: socket\n"; });
  EXPECT_TRUE(made_up::Has(text, "the `socket` transport; other targets are not recorded."));
  EXPECT_TRUE(made_up::Has(text, "Result: `CS_OK` ([short.yaml]"));
  EXPECT_TRUE(made_up::Has(text, "- Result: `a | b` ([order.yaml]"));
}

TEST(DeparturesTest, NameVersionsAndTargetsThatDifferFromTheUsualOnes) {
  const std::string file =
      std::string(kFile) +
      "  - {clause: cmap_inc.returns, accept: crash, versions: 1.3, shows: [shm, live socket],\n"
      "     reason: It overflows., evidence: fixtures/plans/inc.yaml}\n";
  const auto expectations = LoadExpectations(file, "e.yaml");
  ASSERT_TRUE(expectations) << expectations.error();
  const std::string text =
      FormatDepartures(*expectations, [](const std::string& /*path*/) { return ""; });
  EXPECT_TRUE(made_up::Has(text, "The affected versions are 1.2."));
  EXPECT_TRUE(made_up::Has(text, "It overflows. Versions: 1.3."));
  EXPECT_TRUE(made_up::Has(
      text,
      "in simulation with the `shm` transport, and on a real daemon with the `socket` transport."));
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
