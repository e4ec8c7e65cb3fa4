#include "conformance/cluster/judge/time/conditions.h"

#include <algorithm>
#include <bit>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Larger clusters spend a notable time on their own work.
constexpr int kMostTimedNodes = 8;

// After a link was down, knet may use it only when it has discovered its MTU again.
constexpr Nanos kPathDiscovery = 30 * kSecond;

// Whether the setting leaves the times as `token` and `consensus` make them.
bool KeepsTimes(const Setting& setting) {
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
  Read(configuration);
  TakeReloaded();
  token_of_pings_ = token();
  is_known_ = is_known_ && !configuration.empty() && (plan.jitter == 0 || plan.ordered) &&
              std::popcount(plan.members()) <= kMostTimedNodes && plan.unlisted() == 0;
  Heal();
}

void Conditions::Read(std::string_view text) {
  const ConfigurationFile file(text);
  udpu_ = HasUdpu(file.Keys());
  settings_ = {};
  int listed = 0;  // nodes, of which some may have no machine
  for (const Setting& setting : file.settings()) {
    const int64_t number = ParseNumber<int32_t>(setting.value).value_or(0);
    if (setting.key == "totem.token") settings_.token_ms = number;
    if (setting.key == "totem.token_coefficient") settings_.coefficient_ms = number;
    if (setting.key == "totem.consensus") settings_.consensus_ms = number;
    if (setting.key == "nodelist.node.ring0_addr") ++listed;
    is_known_ = is_known_ && KeepsTimes(setting);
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
bool Conditions::IsLittle(int64_t loss) const {
  constexpr int64_t kOnePercent = 10'000;
  return loss == 0 || (udpu_ && loss <= kOnePercent);
}

void Conditions::Heal() {
  spoiled_ = !IsLittle(plan_.loss);
  uneven_ = false;
  loses_ = plan_.loss != 0;
}

bool Conditions::Take(const ClusterStep& step, Nanos now, const ObservedCluster& cluster) {
  if (step.has(StepRow::kRestoresLinks)) {
    uneven_ = true;
    if (step.nodes == 0 && step.others == 0 && step.ring < 0) Heal();
  } else if (step.has(StepRow::kCutsLinks)) {
    uneven_ = !step.is_partition() || step.ring >= 0;
  } else if (step.row().changes_network()) {
    loses_ = loses_ || step.has(StepRow::kLosesShare);
    if (step.has(StepRow::kLosesShare) && IsLittle(step.share_ppm)) return false;
    spoiled_ = true;
    longest_delay_ += step.duration;
    if (!step.changes_links()) longest_delay_ = std::max(longest_delay_, longest_disuse());
  } else if (step.reloads()) {
    const bool was_udpu = udpu_;
    const Nanos old_token = TimeoutsOfFile().token;
    Read(cluster.FileOf(step.nodes == 0 ? 0 : std::countr_zero(step.nodes)));
    // Running daemons keep their transport, and those that start take the new one.
    if (udpu_ != was_udpu) is_known_ = false;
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
