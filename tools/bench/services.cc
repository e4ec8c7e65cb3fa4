// Clients of quorum and CPG in a cluster of three nodes, simulated and with real daemons.
#include <string>

#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kTests[] = "testing/cluster_api_tests --gtest_brief=1 --gtest_filter=";

std::string CommandFor(bool is_real, const std::string& filter) {
  return std::string(kCmapsim) + (is_real ? " run --corosync -- " : " run -- ") + kTests + filter;
}

Rate RateOfProperty(bool is_real) {
  const int count = brief_benchmark ? 1 : is_real ? 10 : 1000;
  const std::string settings = "RC_PARAMS='seed=1 max_success=" + std::to_string(count) + "' ";
  return Times(RateOfCommand(settings + CommandFor(is_real, "'*.KeepTheView*'"), 1), count);
}

Rate RateOfUnitTests(bool is_real) {
  return RateOfCommand(CommandFor(is_real, brief_benchmark ? "'*.Splits*'" : "'Cluster.*'"), 1);
}

Rate RateOfSweep(bool is_real) {
  const std::string faults = brief_benchmark ? "service.accept.refuse EAGAIN" : "service.*";
  return RunRateOfSweep(std::string(is_real ? "--corosync " : "") + "--jobs=1 --faults='" + faults +
                        "' --plan=tools/bench/measured/three_nodes.yaml -- corosync-quorumtool -s");
}

void CompareWithDaemons(const std::string& figure, Rate (*rate)(bool is_real)) {
  const ComparedRates rates = {.ours = [rate] { return rate(false); },
                               .instead = [rate] { return rate(true); }};
  Compare({.figure = figure, .instead = "with real daemons", .open = [rates] { return rates; }});
}

}  // namespace

void CompareServices() {
  CompareWithDaemons("cases of a property with cluster events", &RateOfProperty);
  CompareWithDaemons("unit tests of a cluster's client", &RateOfUnitTests);
  CompareWithDaemons("runs of a sweep of corosync-quorumtool -s, three nodes", &RateOfSweep);
}

}  // namespace tools
}  // namespace cmapsim
