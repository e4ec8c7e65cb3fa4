// Unit tests and properties of the example's client, with the simulated corosync, with the real
// one and with a hand-written mock.
#include <algorithm>
#include <string>

#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kSimulatedTests[] = "tools/bench/simulated_tests";
constexpr char kMockedTests[] = "tools/bench/mocked_tests";

Rate RateOfUnitTests(const std::string& program, int count) {
  const std::string options = " --gtest_filter=Quota.IsTheKey --gtest_brief=1 --gtest_repeat=";
  return Times(RateOfCommand(program + options + std::to_string(count), 1), count);
}

Rate RateOfPropertyCases(const std::string& program, int count) {
  const std::string settings = "RC_PARAMS='seed=1 max_success=" + std::to_string(count) + "' ";
  return Times(RateOfCommand(settings + program + " --gtest_filter='Property.*'", 1), count);
}

void CompareWithMockAndDaemon(const std::string& figure, Rate (*rate)(const std::string&, int),
                              int count) {
  if (brief_benchmark) count = 5;
  const std::string simulated = "CMAPSIM=" + std::string(kCmapsim) + " " + kSimulatedTests;
  const std::string real = std::string(kCmapsim) + " run --corosync -- " + kSimulatedTests;
  ComparedRates rates = {.ours = [=] { return rate(simulated, count); },
                         .instead = [=] { return rate(kMockedTests, 100 * count); }};
  Compare({.figure = figure, .instead = "with a mock", .open = [rates] { return rates; }});
  rates.instead = [=] { return rate(real, std::min(count, 20)); };
  Compare({.figure = figure + ", one node", .instead = "with --corosync", .open = [rates] {
             return rates;
           }});
}

}  // namespace

void CompareUnitTests() {
  CompareWithMockAndDaemon("unit tests", &RateOfUnitTests, 50);
  CompareWithMockAndDaemon("cases of a property", &RateOfPropertyCases, 500);
}

}  // namespace tools
}  // namespace cmapsim
