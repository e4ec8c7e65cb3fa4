// Tests the map of statistics: the keys that cmap_keys(7) lists, the allowed operations, and the
// notifications.

#include "conformance/spec/keys/statistics.h"

#include <string>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Large enough for a string or a longer number, because the service does not check the buffer's
// size.
constexpr uint32_t kStatisticsBuffer = 256;

std::vector<std::string> ListedKeys() {
  std::vector<std::string> keys;
  for (const Statistic& statistic : Statistics()) {
    // Skip the statistics of connections, because their keys contain unknown numbers.
    if (statistic.group == StatisticGroup::kConnection) continue;
    std::string key(PrefixOf(statistic.group));
    if (statistic.group == StatisticGroup::kLink) key += "1.link0.";
    keys.push_back(key.append(statistic.name));
  }
  return keys;
}

// Opens two connections and closes them singly, and reads their counts after each change.
void CountConnections(Script& s) {
  const auto read = [&s] {
    // Read kClosedConnections twice: the first request lets the daemon notice a closed connection.
    for (const std::string_view key : {kClosedConnections, kActiveConnections, kClosedConnections})
      s.Add(Get(std::string(key), kStatisticsBuffer));
  };
  read();
  s.Add(Initialize(1));
  s.Add(Initialize(2));
  read();
  for (const int32_t connection : {1, 2}) {
    s.Add(Finalize(connection));
    read();
  }
}

// Reads each listed key, and tries each kind of change on one of them.
void ReadListedStatistics(Script& s) {
  const uint32_t first = s.Below(64);
  s.ConnectTo(kStatsMap, 0);
  const std::vector<std::string> keys = ListedKeys();
  for (size_t i = 0; i < keys.size(); ++i) {
    s.Add(Get(keys[(i + first) % keys.size()], kStatisticsBuffer));
  }
  const std::string& key = s.Pick(keys);
  s.Add(Set(key, MakeValue(7, 0, 1)));
  for (const Op op : {Op::kDelete, Op::kInc, Op::kDec}) s.Add(OnKey(op, key));
  s.Add(Set("stats.new", MakeValue(0, 0, 1)));
  s.Add(Get(key, kStatisticsBuffer));
  if (s.live()) CountConnections(s);
}

void IteratedStatistics(Script& s) {
  const uint32_t first = s.Below(64);
  // A link and four connections have fewer keys than this.
  constexpr int kNexts = 60;
  s.ConnectTo(kStatsMap, 0);
  constexpr std::string_view kPrefixes[] = {"stats.srp.", "stats.knet.node", "stats.ipcs."};
  for (size_t i = 0; i < std::size(kPrefixes); ++i) {
    s.Iterate(0, std::string(kPrefixes[(i + first) % std::size(kPrefixes)]), kNexts);
  }
}

// Reads counts that are not 0, clears them, and reads them again.
void ClearStatistics(Script& s) {
  const uint32_t first = s.Below(64);
  s.ConnectTo(kStatsMap, 0);
  const auto names = ClearableStatistics();
  for (size_t i = 0; i < names.size(); ++i) {
    const std::string_view what = names[(i + first) % names.size()];
    const std::string key = "stats.clear." + std::string(what);
    // Close connections only where their count is cleared, because they are slow in live runs.
    const int to_close = what == "ipc" || what == "all" ? 4 : 0;
    for (int closed = 0; closed < to_close; ++closed) {
      s.Add(Initialize(1));
      s.Add(Finalize(1));
    }
    const auto read = [&s] {
      for (const char* count : {"stats.ipcs.global.closed", "stats.srp.gather_entered",
                                "stats.knet.node1.link0.up_count"}) {
        s.Add(Get(count, kStatisticsBuffer));
      }
    };
    read();
    s.Add(Set(key, MakeValue(0, 0, 1)));
    read();
    s.Add(Get(key, kStatisticsBuffer));
  }
}

// Opens and closes a connection. The tracker of a prefix gets its events at once. The tracker of a
// count gets its event when the service next checks the counts, so the plan waits for that.
void TrackConnectionStatistics(Script& s) {
  constexpr Nanos kLongEnough = 5 * kSecond;
  constexpr std::string_view kPrefixes[] = {"stats.", "stats.ipcs.", "stats.ipcs.service"};
  s.Add(InitializeMap(kStatsMap, 0));
  s.Add(InitializeMap(kStatsMap, 1));
  s.Track(s.Pick(kPrefixes), kTrackAdd | kTrackDelete | kTrackPrefix, 0);
  s.Track(kClosedConnections, kTrackModify, 1);
  // In real time, poll first: long enough for the judge to report a missing callback, but only
  // until the event comes.
  const auto dispatch = [&s](int32_t connection) {
    if (s.real_time()) s.Add(Poll(kLongEnough, connection));
    s.Add(Dispatch(kDispatchAll, connection));
  };
  for (int round = 0; round < (s.real_time() ? 1 : 2); ++round) {
    s.Add(Initialize(2));
    if (s.real_time()) dispatch(0);
    s.Add(Finalize(2));
    if (!s.real_time()) s.Add(Sleep(kLongEnough));
    dispatch(1);
    dispatch(0);
  }
  s.Add(Finalize(0));
  s.Add(Finalize(1));
}

}  // namespace

void AddStatisticsProperties(std::vector<Property>& out) {
  const PropertyAdder add(out, "statistics");
  add("listed", "the documented statistics exist and are read-only",
      {id::cmap_keys_stats_srp, id::cmap_keys_stats_knet, id::cmap_keys_stats_knet_retries,
       id::cmap_keys_stats_ipcs, id::cmap_keys_stats_read_only, id::undocumented_stats_types},
      &ReadListedStatistics);
  add("iterated", "an iteration returns the documented statistics",
      {id::cmap_keys_stats_srp, id::cmap_keys_stats_knet, id::cmap_keys_stats_ipcs,
       id::cmap_keys_stats_connection, id::cmap_keys_stats_connection_queue_size,
       id::cmap_keys_stats_connection_service_id},
      &IteratedStatistics);
  add("cleared", "setting a stats.clear key clears the corresponding statistics",
      {id::cmap_keys_stats_clear}, &ClearStatistics);
  add("told",
      "trackers are notified when a connection opens or closes, and when the connection count "
      "changes",
      {id::cmap_keys_stats_tracked_key, id::cmap_keys_stats_tracked_prefix},
      &TrackConnectionStatistics);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
