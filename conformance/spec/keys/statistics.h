// The statistics that cmap_keys(7) lists.
//
//   const Statistic* known = FindStatistic("stats.srp.mcast_tx");   // a uint64 of totem
//
// The page names no types. The types here are those of corosync 3.1.7.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/core/value.h"

namespace cmapsim {
inline namespace spec {

// The list of cmap_keys(7) that has a statistic.
enum class StatisticGroup : uint8_t {
  kTotem,        // stats.srp.NAME
  kLink,         // stats.knet.nodeX.linkY.NAME
  kConnections,  // stats.ipcs.global.NAME
  kConnection,   // stats.ipcs.ID.NAME
};

// One statistic: its list, the last part of its key, and the type of its value.
struct Statistic {
  StatisticGroup group;
  std::string_view name;
  ValueType type;
};

// Returns all statistics that the page lists and a client can ask for.
[[nodiscard]] std::span<const Statistic> Statistics();
// Returns the statistic that a whole key names. Null: the manual page does not list it.
[[nodiscard]] const Statistic* FindStatistic(std::string_view key);

// Returns the text with which the keys of a list begin.
[[nodiscard]] std::string_view PrefixOf(StatisticGroup group);

// Returns the subsystems whose statistics clients can clear, such as "totem" in stats.clear.totem.
[[nodiscard]] std::span<const std::string_view> ClearableStatistics();

// The keys of the numbers of open and of closed connections.
inline constexpr std::string_view kActiveConnections = "stats.ipcs.global.active";
inline constexpr std::string_view kClosedConnections = "stats.ipcs.global.closed";
// The text with which the keys of each connection's statistics begin.
inline constexpr std::string_view kConnectionStatistics = "stats.ipcs.service";

}  // namespace spec
}  // namespace cmapsim
