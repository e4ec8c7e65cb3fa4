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
TEST(DeparturesTest, NameTheTransportOfTheirPlanWithoutARecordAndEscapeBars) {
  const auto expectations = LoadExpectations(kFile, "e.yaml");
  ASSERT_TRUE(expectations) << expectations.error();
  const std::string text = FormatDepartures(
      *expectations, [](const std::string& /*path*/) { return "# Short.\ntransport: socket\n"; });
  EXPECT_TRUE(made_up::Has(text, ": simulated over socket; elsewhere not recorded; [short.yaml]"));
  EXPECT_TRUE(made_up::Has(text, "| always | `a \\| b` | There is one queue. | "));
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
