#include "conformance/cluster/judge/time/conditions.h"

#include <algorithm>
#include <bit>
#include <vector>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Larger clusters spend a notable time on their own work.
constexpr int kMostTimedNodes = 8;

// After a link was down, knet may use it only when it has discovered its MTU again.
constexpr Nanos kPathDiscovery = 30 * kSecond;

// Whether the setting leaves the times as `token` and `consensus` make them.
bool LeavesTimingUnchanged(const Setting& setting) {
  constexpr std::string_view kHarmless[] = {"version",
                                            "cluster_name",
                                            "transport",
                                            "config_version",
                                            "secauth",
                                            "crypto_hash",
                                            "crypto_cipher",
                                            "crypto_model",
                                            "ip_version",
                                            "linknumber",
                                            "token",
                                            "token_coefficient",
                                            "consensus",
                                            "max_messages",
                                            "window_size",
                                            "keyfile",
                                            "key",
                                            "mcastport",
                                            "link_mode",
                                            "fail_recv_const",
                                            "seqno_unchanged_const",
                                            "token_warning",
                                            "downcheck",
                                            "max_network_delay",
                                            "block_unlisted_ips",
                                            "knet_link_priority",
                                            "knet_compression_model",
                                            "knet_compression_threshold"};
  const std::string_view name = NameOfSetting(setting.key);
  const int number = ParseNumber<int>(setting.value).value_or(0);
  if (!setting.key.starts_with("totem.")) return true;
  if (name == "join") return number <= 100;
  if (name == "token_retransmits_before_loss_const") return number >= 4;
  return std::ranges::count(kHarmless, name) != 0;
}

}  // namespace

Conditions::Conditions(const ClusterPlan& plan, std::string_view configuration) : plan_(plan) {
  ReadSettings(configuration);
  TakeReloaded();
  token_of_pings_ = token();
  is_known_ = is_known_ && !configuration.empty() && (plan.jitter == 0 || plan.ordered) &&
              std::popcount(plan.members()) <= kMostTimedNodes && plan.unlisted() == 0;
  ChangeNetwork({.verb = Verb::kHeal}, 0);
}

void Conditions::ReadSettings(std::string_view text) {
  const ConfigurationFile file(text);
  udpu_ = HasUdpu(file.Keys());
  settings_ = {};
  int listed = 0;  // the nodes of the nodelist, some of which may have no machine
  for (const Setting& setting : file.settings()) {
    const int64_t number = ParseNumber<int32_t>(setting.value).value_or(0);
    if (setting.key == "totem.token") settings_.token_ms = number;
    if (setting.key == "totem.token_coefficient") settings_.coefficient_ms = number;
    if (setting.key == "totem.consensus") settings_.consensus_ms = number;
    if (setting.key == "nodelist.node.ring0_addr") ++listed;
    const bool is_of_pings = setting.key.starts_with("totem.interface.knet_ping_") ||
                             setting.key == "totem.interface.knet_pong_count";
    sets_pings_ = sets_pings_ || is_of_pings;
    is_known_ = is_known_ && (is_of_pings || LeavesTimingUnchanged(setting));
  }
  is_known_ = is_known_ && listed <= std::popcount(plan_.members()) &&
              TimeoutsOfFile().token >= std::max(kSecond, 20 * turn());
}

Nanos Conditions::turn() const {
  return (plan_.latency + plan_.jitter) * std::popcount(plan_.members());
}

Nanos Conditions::longest_disuse() const { return udpu_ ? 0 : kPathDiscovery; }

// udpu tolerates a small loss, because totem sends a lost token again. knet does not, because it
// gives a link up if two of its pings are lost.
bool Conditions::IsTolerableLoss(int64_t loss) const {
  constexpr int64_t kOnePercent = 10'000;
  return loss == 0 || (udpu_ && loss <= kOnePercent);
}

// Whether the loss, latency, jitter or MTU that the step sets makes its links count as degraded.
bool Conditions::DegradesLink(const ClusterStep& step) const {
  if (step.verb == Verb::kLoss) return !IsTolerableLoss(step.share_ppm);
  if (step.verb == Verb::kLatency) return step.duration != plan_.latency;
  if (step.verb == Verb::kJitter) return step.duration != plan_.jitter;
  constexpr int64_t kEthernetMtu = 1500;
  return step.verb != Verb::kMtu || step.mtu_bytes < kEthernetMtu;
}

void Conditions::ChangeLink(const ClusterStep& step, bool is_concerned, LinkFaults& link) const {
  if (step.is_partition()) link.is_cut = false;
  if (!is_concerned) return;
  if (step.has(StepRow::kRestoresLinks)) {
    link = {.loss_ppm = plan_.loss};
    if (!IsTolerableLoss(plan_.loss)) link.degraded_by = {Verb::kLoss};
  } else if (step.has(StepRow::kCutsLinks)) {
    link.is_cut = true;
  } else if (DegradesLink(step)) {
    link.degraded_by.insert(step.verb);
  } else {
    link.degraded_by.erase(step.verb);
  }
  if (step.has(StepRow::kLosesShare)) link.loss_ppm = step.share_ppm;
}

void Conditions::FollowLink(const LinkFaults& link, Nanos now, LinkTimes& times) {
  constexpr int64_t kAll = 1'000'000;
  if (link.is_cut || link.loss_ppm == kAll) {
    times.silent_since = times.silent_since.value_or(now);
  } else if (link.loss_ppm != 0 || !link.degraded_by.empty()) {
    times = {};
  } else if (times.silent_since || !times.whole_since) {
    times = {.whole_since = now};
  }
}

void Conditions::ChangeNetwork(const ClusterStep& step, Nanos now) {
  const NodeSet named = step.nodes != 0 ? step.nodes : plan_.all();
  if (step.has(StepRow::kRestoresLinks)) down_ &= ~named;
  if (!step.changes_links()) down_ |= named;
  std::vector<NodeSet> reach(plan_.nodes.size());   // over all rings
  std::vector<NodeSet> partly(plan_.nodes.size());  // over at least one ring
  degraded_ = down_ != 0;
  was_down_ = was_down_ || down_ != 0;
  loses_ = false;
  for (int from = 0; from < plan_.size(); ++from) {
    NodeSet& on_all = reach[static_cast<size_t>(from)];
    NodeSet& on_some = partly[static_cast<size_t>(from)];
    on_all = plan_.all();
    on_some = Only(from);
    for (int to = 0; to < plan_.size(); ++to) {
      for (const int ring : from == to ? std::vector<int>() : plan_.links()) {
        LinkFaults& link = links_[{from, to, ring}];
        if (step.changes_links() && (step.ring < 0 || step.ring == ring))
          ChangeLink(step, step.Concerns(from, to), link);
        degraded_ = degraded_ || !link.degraded_by.empty();
        loses_ = loses_ || link.loss_ppm != 0;
        FollowLink(link, now, times_[{from, to, ring}]);
        if (link.is_cut) {
          on_all &= ~Only(to);
        } else {
          on_some |= Only(to);
        }
      }
    }
  }
  // In a clean partition, nodes that reach each other all reach the same set of nodes.
  const auto is_odd = [&](size_t node) {
    return (plan_.Where([&](size_t other) { return reach[other] == reach[node]; }) != reach[node]);
  };
  uneven_ = reach != partly || plan_.Where(is_odd) != 0;
}

bool Conditions::TakeStep(const ClusterStep& step, Nanos now, const ObservedCluster& cluster) {
  if (step.row().changes_network()) {
    const bool was_good = are_good();
    ChangeNetwork(step, now);
    if (step.has(StepRow::kLosesShare) && IsTolerableLoss(step.share_ppm) && was_good) return false;
    longest_delay_ += step.duration;
    if (!step.changes_links()) longest_delay_ = std::max(longest_delay_, longest_disuse());
  } else if (step.reloads()) {
    const bool was_udpu = udpu_;
    const Nanos old_token = TimeoutsOfFile().token;
    ReadSettings(cluster.FileOf(step.nodes == 0 ? 0 : std::countr_zero(step.nodes)));
    // The timing becomes unknown, because only daemons that start later use the new transport.
    if (udpu_ != was_udpu) is_known_ = false;
    // The timing also becomes unknown because releases differ in which ping times a reload changes.
    if (sets_pings_) is_known_ = false;
    const auto [token, consensus] = TimeoutsOfFile();
    if (!udpu_ && old_token > token_of_pings_) late_pings_since_ = now;
    token_of_pings_ = old_token;
    shortest_ = {std::min(shortest_.token, token), std::min(shortest_.consensus, consensus)};
    longest_ = {std::max(longest_.token, token), std::max(longest_.consensus, consensus)};
    if (step.changes_nodelist() || !ConfigurationFile(step.sections).Nodes().empty())
      is_known_ = false;
  }
  return step.row().changes_network() || step.changes_nodelist();
}

}  // namespace cluster
}  // namespace cmapsim
