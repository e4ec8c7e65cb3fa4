#include "conformance/programs/situations/other_keys.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

namespace cmapsim {
inline namespace programs {
namespace {

// Returns a line for each trial that `add` makes of this trace.
std::string OtherKeysOf(auto add, const std::string& trace, bool real_corosync = false) {
  Baseline baseline;
  baseline.run.trace = trace;
  baseline.real_corosync = real_corosync;
  std::vector<Trial> trials;
  add(baseline, trials);
  std::string text;
  for (const Trial& trial : trials)
    text += fmt::format("{}: {:.24}\n", DisturbanceText(trial), trial.steps[0].key.value_or(""));
  return text;
}

std::string TraceOfRead(const std::string& fields) {
  return "0 > 1 get_string key=" + fields +
         "\n0 | send\n0 | service request=get nth=1\n0 < 1 CS_OK\n";
}

TEST(SlowCallbacks, ChangeWhatACallbackReadsAsCorosyncCan) {
  const std::string trace = "0 ! 0 event=ADD\n" + TraceOfRead("app.mode") +
                            TraceOfRead("app.other task=1") + TraceOfRead("totem.cluster_name") +
                            TraceOfRead("nodelist.node.0.name") + "0 ~ 0\n" +
                            TraceOfRead("app.later");
  const std::string by_clients =
      "slow callback + peer delete: app.mode\n"
      "slow callback + peer set uint8: app.mode\n";
  EXPECT_EQ(OtherKeysOf(AddSlowCallbacks, trace),
            by_clients + "slow callback + peer delete: nodelist.node.0.name\n");
  EXPECT_EQ(OtherKeysOf(AddSlowCallbacks, trace, true), by_clients);
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
