// Remembers which callbacks the trackers of statistics must still get, and which counts were
// cleared.
//
//   watches.Track(connection, tracker, "k1", "stats.ipcs.global.closed", kTrackModify);
//   watches.OnConnectionClosed(now_ns);                 // the count of closed connections changes
//   watches.TakeOverdueCallbacks(connection, later_ns)  // callbacks that are overdue
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/index.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace judge {

struct Connection;
struct Tracker;

// Remembers the values of counts from before they were cleared.
class ClearedStatistics {
 public:
  struct Cleared {
    std::string_view what;  // one of ClearableStatistics()
    uint64_t before;
  };
  // Notes that a subsystem was cleared. `what` is kept, so it must have static storage.
  void Clear(std::string_view what);
  // Notes that the key was read. If the key was cleared since the last reading, returns its earlier
  // value.
  [[nodiscard]] std::optional<Cleared> Read(const std::string& key, uint64_t number);

 private:
  struct Known {
    uint64_t number;
    std::string_view cleared;
  };
  std::map<std::string, Known, std::less<>> known_;
};

// Trackers of statistics, and the callbacks that each must still get.
class StatisticWatches {
 public:
  enum class News : uint8_t { kChanged, kCame, kWent };

  void Track(const Connection* connection, Index<Tracker> tracker, std::string_view name,
             std::string_view key, int32_t mask);
  void Untrack(Index<Tracker> tracker);
  void OnConnectionOpened(Nanos now_ns);
  void OnConnectionClosed(Nanos now_ns);
  // A callback reported the news. Returns false if the tracker of this name was not owed it.
  bool SettleOwedCallback(const Connection* connection, std::string_view name, News news);
  // A callback reported that the key of a connection came or went.
  void NoteKeyCallback(const Connection* connection, News news, std::string_view key);
  // A callback reported the count's value. Returns false if the one before had the same value.
  bool NoteCountCallback(const Connection* connection, std::string_view tracker,
                         std::string_view value);
  // Returns and forgets a key that came and did not go, although other keys of its connection went.
  // Empty: there is none, or its callback may still come.
  [[nodiscard]] std::string TakeUndeletedKey(const Connection* connection, Nanos now_ns);
  // Drops all expected callbacks, because they are no longer certain.
  void Forget();
  // Returns and removes the news that the connection should have got before `now_ns`.
  [[nodiscard]] std::vector<News> TakeOverdueCallbacks(const Connection* connection, Nanos now_ns);

 private:
  struct Watch {
    const Connection* connection;
    Index<Tracker> tracker;
    std::string_view name;          // of its handle
    bool of_closed;                 // tracks the count of closed connections
    bool of_connections;            // tracks connections that come and go
    std::optional<Nanos> since[3];  // by News: since when the callback is due
  };
  void ExpectCallbacks(News news, Nanos now_ns);

  // What the trackers of one connection were told.
  struct Heard {
    std::set<std::string> present;              // keys that came and did not go
    std::set<std::string> gone;                 // prefixes of connections of which a key went
    std::map<std::string, std::string> counts;  // the last value, by the tracker's handle
  };

  std::vector<Watch> watches_;
  std::map<const Connection*, Heard> heard_;
  std::optional<Nanos> last_went_ns_;
};

}  // namespace judge
}  // namespace cmapsim
