// The connections of the service: what each holds, and what the statistics count of it.
//
//   Connection& connection = connections.Add();
//   connections.Tell(tracker, notification);    // to the tracker's connection
//   connections.Remove(connection);             // keeps its memory for the next Add
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "sim/cmap/handle_table.h"
#include "sim/cmap/iterator.h"
#include "sim/cmap/tracker.h"
#include "sim/cmap/types.h"

namespace cmapsim::cmap {

class Map;

struct Connection {
  ConnectionId id = 0;
  Transport transport = Transport::kShm;
  Map* map = nullptr;
  HandleTable<IteratorId> iterators;
  HandleTable<TrackerId> trackers;
  std::string last_name;  // from the last request that carries a name; kept for sockets only
  bool leaving = false;   // it must not be told anything any more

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
  void Clear() { used_ = 0; }

  // The oldest first.
  [[nodiscard]] std::span<const std::unique_ptr<Connection>> all() const {
    return {all_.data(), used_};
  }
  // Null if there is no such connection.
  [[nodiscard]] Connection* Find(ConnectionId id) const {
    for (const auto& connection : all()) {
      if (connection->id == id) return connection.get();
    }
    return nullptr;
  }
  [[nodiscard]] Connection& At(ConnectionId id) const {
    Connection* const connection = Find(id);
    if (connection == nullptr) std::abort();
    return *connection;
  }

  // The caller sets its members, which may be those of an earlier connection.
  [[nodiscard]] Connection& Add() {
    if (used_ == all_.size()) all_.push_back(std::make_unique<Connection>());
    return *all_[used_++];
  }
  void Remove(const Connection& connection) {
    const auto end = all_.begin() + static_cast<std::ptrdiff_t>(used_--);
    const auto gone =
        std::find_if(all_.begin(), end, [&](auto& c) { return c.get() == &connection; });
    std::rotate(gone, gone + 1, end);
  }

  // Completes the notification for this tracker, and sends it.
  void Tell(const Tracker& tracker, Notification& notification) const {
    Connection& to = At(tracker.connection);
    if (!notify_ || to.leaving) return;
    ++to.notifications;
    notification.instance = tracker.instance;
    notification.track_handle = tracker.handle;
    notify_(to.id, notification);
  }

 private:
  NotifyFn notify_;
  std::vector<std::unique_ptr<Connection>> all_;  // those in use first
  size_t used_ = 0;
};

}  // namespace cmapsim::cmap
