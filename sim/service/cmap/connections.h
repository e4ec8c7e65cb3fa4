// The connections of the service: what each holds, and what the statistics count of it.
//
//   Connection& connection = connections.Add(id);
//   connections.Tell(tracker, notification);    // to the tracker's connection
//   connections.Remove(connection);             // keeps its memory for the next Add
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <functional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/service/cmap/handle_table.h"
#include "sim/service/cmap/iterator.h"
#include "sim/service/cmap/tracker.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

class Map;

// The service's state for one client connection.
struct Connection {
  ConnectionId id = 0;
  Transport transport = Transport::kShm;
  Map* map = nullptr;
  HandleTable<IteratorId> iterators;
  HandleTable<TrackerId> trackers;
  std::string last_name;  // from the last request that carries a name; kept for sockets only
  bool leaving = false;   // it must not be told anything any more
  Connection* next_in_bucket = nullptr;  // for Connections::Find

  // For the statistics.
  int pid = 0;          // of its client
  uint64_t serial = 0;  // its number among the connections
  std::string prefix;   // of its keys; contains pid and serial
  std::string process;
  uint64_t requests = 0;
  uint64_t responses = 0;
  uint64_t notifications = 0;  // of either map
  bool answering = false;      // the last request's response is not counted yet
};

class Connections {
 public:
  using NotifyFn = std::function<void(ConnectionId to, const Notification&)>;

  void SetNotify(NotifyFn fn) { notify_ = std::move(fn); }
  void Clear() {
    for (const auto& connection : all()) buckets_[BucketOf(connection->id)] = nullptr;
    used_ = 0;
  }

  // The oldest first.
  [[nodiscard]] std::span<Connection* const> all() const { return {all_.data(), used_}; }
  // The place in all() of the connection with this serial number, if there is one.
  [[nodiscard]] size_t CountOlder(uint64_t serial) const {
    const auto is_older = [serial](const Connection* each) { return each->serial < serial; };
    return static_cast<size_t>(std::partition_point(all().begin(), all().end(), is_older) -
                               all().begin());
  }
  // Null if there is no such connection.
  [[nodiscard]] Connection* Find(ConnectionId id) const {
    Connection* connection = buckets_[BucketOf(id)];
    while (connection != nullptr && connection->id != id) connection = connection->next_in_bucket;
    return connection;
  }
  [[nodiscard]] Connection& At(ConnectionId id) const {
    Connection* const connection = Find(id);
    if (connection == nullptr) std::abort();
    return *connection;
  }

  // Requires a new id. The caller sets the other members, which may be those of an earlier
  // connection.
  [[nodiscard]] Connection& Add(ConnectionId id) {
    if (used_ == all_.size()) all_.push_back(&memory_.emplace_back());
    Connection& connection = *all_[used_++];
    connection.id = id;
    connection.next_in_bucket = std::exchange(buckets_[BucketOf(id)], &connection);
    return connection;
  }
  void Remove(const Connection& connection) {
    Connection** link = &buckets_[BucketOf(connection.id)];
    while (*link != &connection) link = &(*link)->next_in_bucket;
    *link = connection.next_in_bucket;
    const auto gone = all_.begin() + static_cast<std::ptrdiff_t>(CountOlder(connection.serial));
    const auto end = all_.begin() + static_cast<std::ptrdiff_t>(used_--);
    std::rotate(gone, gone + 1, end);
  }

  // Completes the notification for this tracker, and sends it.
  void Tell(const Tracker& tracker, Notification& notification) const {
    Connection& to = At(tracker.connection);
    if (!notify_ || to.leaving) return;
    ++to.notifications;
    notification.instance = tracker.instance;
    notify_(to.id, notification);
  }

 private:
  // Callers count their ids up or down, so the low bits spread them. Unlike std::unordered_map,
  // these buckets allocate nothing.
  static constexpr size_t kBuckets = 1024;
  static size_t BucketOf(ConnectionId id) { return static_cast<size_t>(id) % kBuckets; }

  NotifyFn notify_;
  std::array<Connection*, kBuckets> buckets_ = {};
  std::deque<Connection> memory_;
  std::vector<Connection*> all_;  // those in use first
  size_t used_ = 0;
};

}  // namespace cmapsim::cmap
