// Tests each behaviour in which versions of corosync differ. A daemon of each version has done the
// same.
#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <vector>

#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/cmap/peer_step.h"

namespace cmapsim::cmap {
namespace {

constexpr char kPort[] = "runtime.config.totem.interface.0.mcastport";
constexpr char kPingTimeout[] = "runtime.config.totem.interface.0.knet_ping_timeout";

// A service with one connection, after the steps of a plan.
class ServiceOfPlan {
 public:
  ServiceOfPlan(std::string_view version, const std::string& fields)
      : plan(ParsePlan("cmapsim: 1\ncorosync: " + std::string(version) + "\n" + fields, "p")
                 .value()),
        keys(FirstKeysOf(plan)),
        service(keys) {
    service.Connect(1);
    service.SetWatch([this](std::string_view key, const ValueView*) { changed.emplace_back(key); });
    for (const Step& step : plan.steps) static_cast<void>(CarryOut(service, 1, step));
  }

  std::string FormattedValueOf(std::string_view key) {
    service.UseMap(1, MapOfKey(key));
    ValueView value;
    return service.Get(1, key, 0, value) == CsError::kOk ? FormatValue(OfMap(value)) : "-";
  }

  Plan plan;
  KeyTable keys;
  Service service;
  std::vector<std::string> changed;
};

// What 3.1.7, 3.1.8, 3.1.9, 3.1.10, 3.1.10.24 and 3.2.0 answer.
std::string AskEachRelease(const std::string& fields,
                           const std::function<std::string(ServiceOfPlan&)>& ask) {
  std::string answers;
  for (const ReleaseRow& row : ReleaseTable()) {
    ServiceOfPlan run(row.version, fields);
    answers += (answers.empty() ? "" : " ") + ask(run);
  }
  return answers;
}

std::string ValueInEachRelease(const std::string& fields, const std::string& key) {
  return AskEachRelease(fields, [&key](ServiceOfPlan& run) { return run.FormattedValueOf(key); });
}

std::string ReloadWith(const std::string& key, const std::string& value) {
  return "steps: [{op: reload, keys: [{key: " + key + ", value: '" + value + "'}]}]";
}

TEST(Versions, ThePortOfALinkIsAFirstKey) {
  EXPECT_EQ(ValueInEachRelease("", kPort), "- - - uint16:5405 uint16:5405 uint16:5405");
  EXPECT_EQ(ValueInEachRelease("added_keys: [{key: a.b, value: uint8:1}]", kPort),
            ValueInEachRelease("", kPort));
  EXPECT_EQ(ValueInEachRelease("keys: []", kPort), "- - - - - -");
}

TEST(Versions, OnlyAStartStoresANewPort) {
  const std::string reload = ReloadWith("totem.interface.0.mcastport", "uint16:6000");
  EXPECT_EQ(ValueInEachRelease(reload, kPort), ValueInEachRelease("", kPort));
  const auto after_start = [](const char* key) {
    return [key](ServiceOfPlan& run) {
      run.service.Restart(run.keys);
      StartAfter(run.service, run.plan.steps);
      run.service.Connect(1);
      return run.FormattedValueOf(key);
    };
  };
  EXPECT_EQ(AskEachRelease(reload, after_start(kPort)),
            "- - - uint16:6000 uint16:6000 uint16:6000");
  EXPECT_EQ(AskEachRelease(ReloadWith("nodelist.node.0.ring1_addr", "string:\"127.0.0.2\""),
                           after_start("runtime.config.totem.interface.1.mcastport")),
            "- - - uint16:5406 uint16:5406 uint16:5406");
}

TEST(Versions, NeitherClientsNorReloadsChangeTheFixedKey) {
  for (const auto& [key, held] : {std::pair("totem.rrp_mode", "- - - uint8:1 uint8:1 uint8:1"),
                                  std::pair("totem.ip_dscp", "uint8:1 uint8:1 uint8:1 - - -")}) {
    const std::string name = key;
    EXPECT_EQ(
        ValueInEachRelease("steps: [{op: set, by: peer, key: " + name + ", value: uint8:1}]", key),
        held);
    EXPECT_EQ(ValueInEachRelease(ReloadWith(key, "uint8:1"), key), held);
  }
}

TEST(Versions, AReloadDeletesTheLastErrorFirst) {
  const std::string plan =
      "keys: [{key: config.reload_error_message, value: uint8:1}]\nsteps: [{op: reload}]";
  EXPECT_EQ(ValueInEachRelease(plan, "config.reload_error_message"), "uint8:1 uint8:1 - - - -");
  EXPECT_EQ(ServiceOfPlan("3.1.9", plan).changed.front(), "config.reload_error_message");
}

TEST(Versions, EachSentTokenIsCounted) {
  const std::string sent = "stats.srp.orf_token_tx";
  EXPECT_EQ(ValueInEachRelease("", sent),
            "uint64:1 uint64:1 uint64:40 uint64:40 uint64:40 uint64:40");
  const auto later = [&sent](ServiceOfPlan& run) {
    run.service.SetUptime(3 * kSecond);
    return run.FormattedValueOf(sent);
  };
  EXPECT_EQ(AskEachRelease("", later), "uint64:1 uint64:1 uint64:45 uint64:45 uint64:45 uint64:45");
}

TEST(Versions, PingTimesFollowTheTokenOfTheSameReload) {
  const std::string reload = ReloadWith("totem.token", "uint32:5000");
  EXPECT_EQ(ValueInEachRelease(reload, kPingTimeout),
            "uint32:1500 uint32:1500 uint32:1500 uint32:1500 uint32:2500 uint32:2500");
  std::vector<std::string> changed = ServiceOfPlan("3.1.10.24", reload).changed;
  std::erase_if(changed, [](const auto& key) { return !key.starts_with("runtime.config."); });
  EXPECT_EQ(changed.at(3), kPingTimeout) << "among the other keys, in their order";
  // A refused reload leaves the key unchanged.
  EXPECT_EQ(ServiceOfPlan("3.1.10.24", ReloadWith("totem.token", "uint32:20"))
                .FormattedValueOf(kPingTimeout),
            "uint32:1500");
}

TEST(Versions, AServiceThatIsUsedAgainForgetsTheVersion) {
  ServiceOfPlan run("3.1.10", "");
  run.service.Reset(FreshCorosyncKeys());
  run.service.Connect(1);
  run.service.SetUptime(3 * kSecond);
  EXPECT_EQ(run.FormattedValueOf(kPort), "-");
  EXPECT_EQ(run.FormattedValueOf("stats.srp.orf_token_tx"), "uint64:1");
}

}  // namespace
}  // namespace cmapsim::cmap
