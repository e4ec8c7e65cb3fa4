#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "conformance/programs/situations/situations.h"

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

TEST(SlowCallbacks, LeaveAloneOnlyAKeyThatTheProgramSets) {
  const auto before = [](const std::string& change) {
    return OtherKeysOf(AddSlowCallbacks, "0 ! 0 event=ADD\n" + TraceOfRead("app.job") + "0 > 2 " +
                                             change + " key=app.job\n0 < 2 CS_OK\n");
  };
  EXPECT_EQ(before("set"), "");
  EXPECT_NE(before("delete"), "");
}

std::string TraceOfListing(const std::string& prefix, const std::vector<std::string>& names) {
  std::string trace = "0 > 0 iter_init key=" + prefix + "\n0 < 0 CS_OK\n";
  for (const std::string& name : names)
    trace += fmt::format("0 > 1 iter_next\n0 < 1 CS_OK key={}{}\n", prefix, name);
  return trace;
}

TEST(OtherStarts, LackEachKindOfKeyThatCorosyncCanLack) {
  const std::string trace = TraceOfListing("nodelist.", {"local_node_pos", "node.0.name",
                                                         "node.0.nodeid", "node.1.name"}) +
                            TraceOfListing("runtime.config.", {"totem.token"}) +
                            TraceOfListing("stats.", {"pg.msg_reserved"});
  EXPECT_EQ(OtherKeysOf(AddOtherStarts, trace),
            "start with the longest name: nodelist.node.0.namexxxx\n"
            "start without a key: nodelist.node.0.name\n"
            "start without a key: nodelist.node.0.nodeid\n");
  EXPECT_EQ(OtherKeysOf(AddOtherStarts, trace, true), "");
}

TEST(OptionalKeys, ArePresentOnceWithTheTypeOfTheirGetter) {
  Baseline baseline;
  baseline.run.keys = "runtime.config.totem.token uint32:3000\n";
  for (const char* const read : {"get_uint16 key=app.port1", "get_uint16 key=app.port2",
                                 "get key=totem.token", "get_uint32 key=runtime.config.x"})
    baseline.run.trace += fmt::format("0 > 1 {}\n0 < 1 CS_ERR_NOT_EXIST\n", read);
  for (std::string key = "app.x"; key.size() < 50; key += 'x')
    baseline.run.trace += fmt::format("0 > 1 get_string key={}\n0 < 1 CS_ERR_NOT_EXIST\n", key);
  std::vector<Trial> trials;
  AddOptionalKeys(baseline, trials);
  ASSERT_EQ(trials.size(), 26);
  EXPECT_EQ(FormatValue(*trials[0].steps[0].value), "uint16:1");
  EXPECT_EQ(FormatValue(*trials[1].steps[0].value), "uint32:3000");
  EXPECT_EQ(trials[2].steps[0].value, Value::String("1"));
}

TEST(OtherStarts, ShareThirtyRunsAmongThePrefixes) {
  std::vector<std::string> names;
  while (names.size() < 40) names.emplace_back(names.size() + 1, 'a');
  const std::string text =
      OtherKeysOf(AddOtherStarts, TraceOfListing("app.", names) + TraceOfListing("web.", {"port"}));
  EXPECT_EQ(std::ranges::count(text, '\n'), 30);
  EXPECT_NE(text.find("start without a key: web.port"), text.npos);
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
