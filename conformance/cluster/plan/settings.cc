#include "conformance/cluster/plan/settings.h"

#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "sim/cluster/plan/client_calls.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// All values that a key ever has: "totem.token".
using AllValues = std::multimap<std::string, std::string>;

void AddValues(std::string_view text, AllValues& values) {
  for (const Setting& setting : ConfigurationFile(text).settings())
    values.emplace(setting.key, setting.value);
}

// Adds the totem settings that calls of cmap_set change.
void AddTimeouts(std::string_view calls, AllValues& values) {
  for (const ClientCall& call : CallsIn(calls)) {
    if (call.function != "cmap_set" || !call.changed_key().starts_with("totem.")) continue;
    values.emplace(call.arguments[0], call.arguments[1].substr(call.arguments[1].find(':') + 1));
  }
}

int64_t GreatestValueOfKey(const AllValues& values, const std::string& key, int64_t least) {
  for (auto [at, end] = values.equal_range(key); at != end; ++at) {
    least = std::max<int64_t>(least, ParseNumber<int32_t>(at->second).value_or(0));
  }
  return least;
}

// The timing follows the longest timeouts that a daemon ever has. `first`: the initial values.
Timing TimingOf(const AllValues& first, const AllValues& values, int nodes) {
  const auto longest = [&](const std::string& key, int64_t usual) {
    // A `token` of 0 means the default.
    const bool is_set =
        key == "totem.token" ? GreatestValueOfKey(first, key, 0) > 0 : first.contains(key);
    const bool is_removed =
        std::ranges::count(values, AllValues::value_type(key, kRemovedValue)) != 0;
    return GreatestValueOfKey(values, key, is_set && !is_removed ? 0 : usual);
  };
  TokenSettings settings;
  settings.token_ms = longest("totem.token", settings.token_ms);
  settings.coefficient_ms = longest("totem.token_coefficient", settings.coefficient_ms);
  const auto [token, consensus] = settings.TimeoutsFor(nodes);
  const Nanos detect =
      token + std::max(consensus, GreatestValueOfKey(values, "totem.consensus", 0) * kMillisecond);
  return {token, detect, std::max(8 * detect, 60 * kSecond)};
}

// Whether nodes with different values of it must still form one membership.
bool MayDifferBetweenNodes(const std::string& key) {
  return key == "totem.config_version" || key.starts_with("logging.") ||
         key.starts_with("system.") || key.starts_with("quorum.");
}

}  // namespace

PingTimes PingTimesOf(const std::map<std::string, std::string>& keys, Nanos token) {
  // corosync derives missing ping times from the token, and needs two pongs by default.
  Nanos timeout = token / 2;
  Nanos interval = 0;
  int64_t pongs = 2;
  for (const auto& [key, value] : keys) {
    const int64_t number = ParseNumber<int32_t>(value).value_or(0);
    const std::string_view name = NameOfSetting(key);
    if (name == "knet_ping_timeout") timeout = std::max(timeout, number * kMillisecond);
    if (name == "knet_ping_interval") interval = std::max(interval, number * kMillisecond);
    if (name != "knet_pong_count" || number <= 0) continue;
    pongs = std::max(pongs, number);
    timeout = std::max(timeout, token / number);
  }
  const Nanos up = token * 3 / 2 + interval * (pongs + 1);
  // In knet, a link that has just come up has 10 times the timeout, and the factor falls by 1 each
  // second. It times out after about t seconds, where t = (11 - t) * timeout. Round t up.
  const Nanos longest = 11 * timeout / (kSecond + timeout) * kSecond + kSecond;
  return {up, std::max({up, longest, timeout}) + kSecond / 2 + interval};
}

std::string UnusedAddress(int node, int ring, bool is_ipv6) {
  return is_ipv6 ? fmt::format("fd00:0:0:{}::{}", ring, node + 1)
                 : fmt::format("10.0.{}.{}", ring, node + 1);
}

bool HasOnlyOwnAddresses(const ClusterPlan& plan, std::string_view sections) {
  auto own = ConfigurationFile(plan.corosync).Keys();
  for (int node = 0; node < plan.size() && plan.configuration.empty(); ++node) {
    for (int ring = 0; ring < plan.rings; ++ring) {
      std::string& address = own[fmt::format("nodelist.node.{}.ring{}_addr", node, ring)];
      if (address.empty() || address == kRemovedValue)
        address = UnusedAddress(node, ring, own["totem.ip_version"] == "ipv6");
    }
  }
  return std::ranges::all_of(ConfigurationFile(sections).Keys(), [&](const auto& setting) {
    const auto& [key, value] = setting;
    return !key.ends_with("_addr") || value == kRemovedValue || value == own[key];
  });
}

bool IsReloadable(std::string_view key) {
  // The cipher, hash and key are left out: their reload needs corosync 3.1, and has written plans.
  constexpr std::string_view kNames[] = {"token",
                                         "token_coefficient",
                                         "consensus",
                                         "block_unlisted_ips",
                                         "knet_link_priority",
                                         "knet_ping_interval",
                                         "knet_ping_timeout",
                                         "knet_pong_count",
                                         "knet_compression_model",
                                         "knet_mtu",
                                         "expected_votes",
                                         "two_node",
                                         "quorum_votes"};
  const std::string_view name = NameOfSetting(key);
  return std::ranges::count(kNames, name) != 0 ||
         (name.starts_with("ring") && name.ends_with("_addr"));
}

ClusterRules RulesOf(const ClusterPlan& plan, std::string_view configuration) {
  AllValues values;
  AllValues uneven;  // values that only some nodes have
  bool by_hand = plan.unlisted() != 0;
  AddValues(configuration, values);
  const AllValues first = values;
  for (const PlannedNode& node : plan.nodes) AddValues(node.corosync, uneven);
  const auto are_even = [&uneven] {
    return std::ranges::all_of(uneven, MayDifferBetweenNodes, &AllValues::value_type::first);
  };
  int64_t even_steps = are_even() ? 0 : -1;
  for (const ClusterStep& step : plan.steps) {
    by_hand = by_hand || step.changes_nodelist();
    AddTimeouts(step.calls, values);
    if (step.verb != Verb::kBadReload)
      AddValues(step.sections, step.nodes == 0 || step.nodes == plan.members() ? values : uneven);
    if (are_even()) ++even_steps;
  }
  values.insert(uneven.begin(), uneven.end());
  const int nodes = std::popcount(plan.members());
  ClusterRules rules = {.timing = TimingOf(first, values, nodes)};
  const auto has = [&](std::string_view option) {
    return GreatestValueOfKey(values, "quorum." + std::string(option), 0) > 0;
  };
  const auto breaker = values.find("quorum.auto_tie_breaker_node");
  const bool by_list = breaker != values.end() && !breaker->second.ends_with("est");
  if (has("auto_tie_breaker")) rules.options = by_list ? "tie-list" : "tie-breaker";
  if (has("last_man_standing")) rules.options += rules.options.empty() ? "last-man" : "-last-man";
  rules.waits_for_all = has("wait_for_all");
  for (const auto& [key, value] : uneven) {
    by_hand = by_hand || key.starts_with("quorum.") || key.starts_with("nodelist.");
    if (!MayDifferBetweenNodes(key)) rules.uneven_keys.insert(key);
  }
  if (!are_even()) rules.even_steps = even_steps;
  const bool has_weighted_votes = values.contains("nodelist.node.quorum_votes") || has("votes");
  const bool expects =
      has("expected_votes") && (has_weighted_votes || values.count("quorum.expected_votes") > 1 ||
                                GreatestValueOfKey(values, "quorum.expected_votes", 0) != nodes);
  const bool device = values.contains("quorum.device.model");
  const auto model = first.find("quorum.device.model");
  if (model != first.end() && model->second == "cmapsim") {
    int64_t timeout = 4000;
    for (auto [at, end] = values.equal_range("quorum.device.timeout"); at != end; ++at) {
      timeout = std::clamp<int64_t>(ParseNumber<int32_t>(at->second).value_or(0), 20, timeout);
    }
    rules.device_poll = timeout / 2 * kMillisecond;
  }
  if (has("two_node") && nodes == 2)
    rules.may_split = "two_node relies on fencing to resolve a split brain";
  if (has("last_man_standing") && !rules.waits_for_all) {
    rules.may_split = "last_man_standing is set without wait_for_all, contrary to votequorum(5)";
  }
  if (expects || by_hand) rules.may_split = "the plan changes the expected votes";
  // The nodelist may have nodes that are no machines of the plan.
  const bool lists_more = std::cmp_greater(values.count("nodelist.node.ring0_addr"), nodes);
  rules.one_verdict = !device && !by_hand;
  rules.whole_quorate = !device && !by_hand && !expects && !lists_more;
  rules.by_majority = rules.whole_quorate && !has_weighted_votes && rules.options.empty() &&
                      !has("two_node") && !rules.waits_for_all && !has("allow_downscale");
  return rules;
}

}  // namespace cluster
}  // namespace cmapsim
