// Checks the daemon's statistics of open and closed connections.
//
//   counts.Read(key, /*number=*/3, {.open = 1, .closed = 0});
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "conformance/spec/keys/statistics.h"

namespace cmapsim {
inline namespace judge {

// Remembers the last reading of each count, and tells how far it has moved and should have moved.
class ConnectionCounts {
 public:
  // Of the plan's client.
  struct Own {
    int64_t open = -1;
    int64_t closed = -1;

    bool operator==(const Own&) const = default;
  };
  struct Change {
    int64_t expected;
    int64_t found;
  };

  // For each statistic that is read. The daemon may answer a request before it notices that another
  // connection has closed, so only a reading that follows another one counts.
  [[nodiscard]] std::optional<Change> Read(const std::string& key, uint64_t number, Own own) {
    const bool counts_open = key == kActiveConnections;
    if (std::exchange(own_, own) != own || (!counts_open && key != kClosedConnections)) return {};
    const Reading now = {number, counts_open ? own.open : own.closed};
    const auto [last, is_first] = last_.try_emplace(key, now);
    const Reading before = std::exchange(last->second, now);
    if (is_first) return {};
    // Use a signed difference, because a count that is cleared with open connections wraps around.
    return Change{now.own - before.own, static_cast<int64_t>(now.number - before.number)};
  }
  void Forget() { last_.clear(); }

 private:
  struct Reading {
    uint64_t number;
    int64_t own;
  };

  Own own_;
  std::map<std::string, Reading, std::less<>> last_;
};

}  // namespace judge
}  // namespace cmapsim
