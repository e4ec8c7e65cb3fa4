#include "conformance/cluster/judge/time/failover.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "conformance/cluster/plan/settings.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// knet sends its pings, and looks for those that are overdue, only so often.
constexpr Nanos kHeartbeat = 200 * kMillisecond;
// On a link that has just come up, knet waits for ten timeouts, and for one less each second.
constexpr Nanos kBackoff = 11 * kSecond;
// By then knet has discovered the MTU of a link, which it needs to use it.
constexpr Nanos kTimeToUseLink = 40 * kSecond;

// The pings of one link.
struct Pings {
  Nanos interval;
  Nanos timeout;
  int64_t pongs;  // after so many the link is up
};

Pings PingsOf(const Settings& settings, int link, Nanos token) {
  const auto number = [&](std::string_view name) -> int64_t {
    const std::string key = fmt::format("totem.interface.{}.knet_{}", link, name);
    return ParseNumber<uint16_t>(SettingIn(settings, key, "")).value_or(0);
  };
  const Pings given = {number("ping_interval") * kMillisecond,
                       number("ping_timeout") * kMillisecond,
                       number("pong_count") != 0 ? number("pong_count") : 2};
  if (given.interval != 0 && given.timeout != 0) return given;
  // corosync derives missing times from the token. Releases differ in whether they use one time
  // that is given without the other, so take the greater of the given and the derived value.
  return {std::max(given.interval, token / given.pongs / 2),
          std::max(given.timeout, token / given.pongs), given.pongs};
}

// The longest ping timeout among the links between two members that belong to the cut; 0 if there
// are none. Nothing: the node may be left without a link that it uses.
std::optional<Nanos> TimeoutOfCut(const LinkCut& cut, int node, int peer, const ClusterPlan& plan,
                                  const Conditions& conditions, const Settings& settings) {
  Nanos longest = 0;
  bool has_spare = false;
  for (const int link : plan.links()) {
    if (!Has(LinksOfNode(settings, node) & LinksOfNode(settings, peer), link)) continue;
    const Pings pings = PingsOf(settings, link, cut.longest_token);
    // Promise nothing if pings are so rare that knet sometimes marks a good link as down.
    if (pings.interval + kHeartbeat + conditions.turn() >= pings.timeout) return std::nullopt;
    const auto& out = conditions.TimesOf(node, peer, link);
    const auto& back = conditions.TimesOf(peer, node, link);
    const Nanos silent_since =
        std::min(out.silent_since.value_or(INT64_MAX), back.silent_since.value_or(INT64_MAX));
    if (silent_since < cut.at) {
      if (cut.at < silent_since + PingTimesOf(settings, cut.longest_token).down)
        return std::nullopt;
      continue;
    }
    if (!out.whole_since || !back.whole_since) return std::nullopt;
    const Nanos age = cut.at - std::max({*out.whole_since, *back.whole_since, cut.steady_since});
    const Nanos until_up = (pings.interval + kHeartbeat) * (pings.pongs + 1);
    if (silent_since == INT64_MAX) {
      has_spare |= age >= std::max(kTimeToUseLink, until_up + conditions.longest_disuse());
    } else if (age < until_up + kBackoff) {
      return std::nullopt;
    } else {
      longest = std::max(longest, pings.timeout);
    }
  }
  return has_spare ? std::optional(longest) : std::nullopt;
}

}  // namespace

Failover FailoverAfter(const LinkCut& cut, const ClusterPlan& plan, const Conditions& conditions,
                       const ObservedCluster& cluster) {
  if (conditions.is_udpu() || !conditions.are_known_with_pings()) return Failover::kNotPromised;
  Nanos timeout = 0;
  for (const int node : NodesIn(cluster.running())) {
    for (const int peer : NodesIn(cluster.running() & ~Only(node))) {
      // Promise nothing if the step has also ended a partition, which justifies a new membership.
      if (!Has(cluster[node].quorum().members, peer)) {
        const auto is_cut = [&](int link) {
          return conditions.TimesOf(node, peer, link).silent_since.has_value();
        };
        if (!std::ranges::all_of(plan.links(), is_cut)) return Failover::kNotPromised;
        continue;
      }
      const auto own = TimeoutOfCut(cut, node, peer, plan, conditions, cluster.SettingsOf(node));
      if (!own) return Failover::kNotPromised;
      timeout = std::max(timeout, *own);
    }
  }
  // knet adds twice a link's average latency to its timeout. Old delays stay in that average for
  // thousands of pings, but a delay above the timeout never enters it.
  const Nanos of_latency = cut.had_delays ? 2 * timeout : 4 * conditions.turn();
  const Nanos given_up = timeout + of_latency + kHeartbeat;
  if (timeout == 0 || timeout >= conditions.token() || given_up >= conditions.earliest_notice())
    return Failover::kNotPromised;
  // The last timely retransmission of the token is sent after over two thirds of its timeout.
  return given_up <= conditions.token() * 2 / 3 ? Failover::kKeepsMembership
                                                : Failover::kKeepsMembers;
}

}  // namespace cluster
}  // namespace cmapsim
