#include "conformance/spec/keys/statistics.h"

#include <algorithm>
#include <array>

namespace cmapsim {
inline namespace spec {
namespace {

using enum StatisticGroup;

constexpr auto kStatistics = std::to_array<Statistic>({
    {kTotem, "commit_entered", ValueType::kUInt64},
    {kTotem, "commit_token_lost", ValueType::kUInt64},
    {kTotem, "consensus_timeouts", ValueType::kUInt64},
    {kTotem, "continuous_gather", ValueType::kUInt32},
    {kTotem, "firewall_enabled_or_nic_failure", ValueType::kUInt8},
    {kTotem, "gather_entered", ValueType::kUInt64},
    {kTotem, "gather_token_lost", ValueType::kUInt64},
    {kTotem, "mcast_retx", ValueType::kUInt64},
    {kTotem, "mcast_rx", ValueType::kUInt64},
    {kTotem, "mcast_tx", ValueType::kUInt64},
    {kTotem, "memb_commit_token_rx", ValueType::kUInt64},
    {kTotem, "memb_commit_token_tx", ValueType::kUInt64},
    {kTotem, "memb_join_rx", ValueType::kUInt64},
    {kTotem, "memb_join_tx", ValueType::kUInt64},
    {kTotem, "memb_merge_detect_rx", ValueType::kUInt64},
    {kTotem, "memb_merge_detect_tx", ValueType::kUInt64},
    {kTotem, "orf_token_rx", ValueType::kUInt64},
    {kTotem, "orf_token_tx", ValueType::kUInt64},
    {kTotem, "recovery_entered", ValueType::kUInt64},
    {kTotem, "recovery_token_lost", ValueType::kUInt64},
    {kTotem, "rx_msg_dropped", ValueType::kUInt64},
    {kTotem, "token_hold_cancel_rx", ValueType::kUInt64},
    {kTotem, "token_hold_cancel_tx", ValueType::kUInt64},
    {kTotem, "mtt_rx_token", ValueType::kUInt32},
    {kTotem, "avg_token_workload", ValueType::kUInt32},
    {kTotem, "avg_backlog_calc", ValueType::kUInt32},
    {kLink, "connected", ValueType::kUInt8},
    {kLink, "up_count", ValueType::kUInt32},
    {kLink, "down_count", ValueType::kUInt32},
    {kLink, "latency_ave", ValueType::kUInt32},
    {kLink, "latency_max", ValueType::kUInt32},
    {kLink, "latency_min", ValueType::kUInt32},
    {kLink, "latency_samples", ValueType::kUInt32},
    {kLink, "rx_data_packets", ValueType::kUInt64},
    {kLink, "tx_data_packets", ValueType::kUInt64},
    {kLink, "rx_data_bytes", ValueType::kUInt64},
    {kLink, "tx_data_bytes", ValueType::kUInt64},
    {kLink, "rx_pmtu_packets", ValueType::kUInt64},
    {kLink, "tx_pmtu_packets", ValueType::kUInt64},
    {kLink, "rx_pmtu_bytes", ValueType::kUInt64},
    {kLink, "tx_pmtu_bytes", ValueType::kUInt64},
    {kLink, "rx_ping_packets", ValueType::kUInt64},
    {kLink, "tx_ping_packets", ValueType::kUInt64},
    {kLink, "rx_ping_bytes", ValueType::kUInt64},
    {kLink, "tx_ping_bytes", ValueType::kUInt64},
    {kLink, "rx_pong_packets", ValueType::kUInt64},
    {kLink, "tx_pong_packets", ValueType::kUInt64},
    {kLink, "rx_pong_bytes", ValueType::kUInt64},
    {kLink, "tx_pong_bytes", ValueType::kUInt64},
    {kLink, "rx_total_packets", ValueType::kUInt64},
    {kLink, "tx_total_packets", ValueType::kUInt64},
    {kLink, "rx_total_bytes", ValueType::kUInt64},
    {kLink, "tx_total_bytes", ValueType::kUInt64},
    {kLink, "tx_data_retries", ValueType::kUInt32},
    {kLink, "tx_pmtu_retries", ValueType::kUInt32},
    {kLink, "tx_ping_retries", ValueType::kUInt32},
    {kLink, "tx_pong_retries", ValueType::kUInt32},
    {kLink, "tx_total_retries", ValueType::kUInt64},
    {kConnections, "active", ValueType::kUInt64},
    {kConnections, "closed", ValueType::kUInt64},
    {kConnection, "dispatched", ValueType::kUInt64},
    {kConnection, "invalid_request", ValueType::kUInt64},
    {kConnection, "overload", ValueType::kUInt64},
    {kConnection, "queue_size", ValueType::kUInt32},
    {kConnection, "recv_retries", ValueType::kUInt64},
    {kConnection, "requests", ValueType::kUInt64},
    {kConnection, "responses", ValueType::kUInt64},
    {kConnection, "send_retries", ValueType::kUInt64},
    {kConnection, "service_id", ValueType::kUInt32},
});

constexpr std::array<std::string_view, 5> kClearable = {"totem", "knet", "ipc", "schedmiss", "all"};

}  // namespace

std::string_view PrefixOf(StatisticGroup group) {
  constexpr std::array<std::string_view, 4> kPrefixes = {
      "stats.srp.", "stats.knet.node", "stats.ipcs.global.", kConnectionStatistics};
  return kPrefixes[static_cast<size_t>(group)];
}

std::span<const Statistic> Statistics() { return kStatistics; }

const Statistic* FindStatistic(std::string_view key) {
  const std::string_view name = key.substr(key.rfind('.') + 1);
  const auto* const found = std::ranges::find_if(kStatistics, [&](const Statistic& statistic) {
    return statistic.name == name && key.starts_with(PrefixOf(statistic.group));
  });
  return found == kStatistics.end() ? nullptr : found;
}

std::span<const std::string_view> ClearableStatistics() { return kClearable; }

}  // namespace spec
}  // namespace cmapsim
