// Compares the counters of one connection, stats.ipcs.serviceN.PID.ID.*, with its calls.
//
//   counters.NoteIteration(keys, /*connections_so_far=*/2, &newest);  // learns its name
//   counters.OwnerOf(key)                                              // &newest
//   counters.Read(key, /*number=*/7, use)                              // "at least 9"
//
// `dispatched` equals the number of callbacks. `requests` equals `responses`, and increases at
// least once for each change. `invalid_request` and `overload` remain 0.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace judge {

struct Connection;

// What the client has done with a connection.
struct ConnectionUse {
  int64_t calls = 0;      // that may send requests
  int64_t changes = 0;    // successful ones, each of which has needed a request
  int64_t callbacks = 0;  // that have run
};

class ConnectionCounters {
 public:
  // Takes the keys of a whole iteration over the connections. Their names have an address, so a
  // name is known only if it is new, and one connection was made since the last iteration.
  void NoteIteration(const std::set<std::string, std::less<>>& keys, int32_t connections_so_far,
                     const Connection* newest);
  // Null: unknown.
  [[nodiscard]] const Connection* OwnerOf(std::string_view key) const;
  // Takes a reading of a key that has an owner. Returns the expected number in words if it is
  // wrong. A library may send further requests, so their number has only a lower bound.
  [[nodiscard]] std::optional<std::string> Read(std::string_view key, uint64_t number,
                                                const ConnectionUse& use, bool has_pending_events);
  void Forget() { owned_.clear(); }

 private:
  struct Reading {
    uint64_t number = 0;
    ConnectionUse use = {.calls = -1};
  };
  struct Owned {
    const Connection* connection;
    Reading last = {};  // of the requests or the responses, which are equal between calls
  };

  std::set<std::string, std::less<>> names_;
  std::optional<int32_t> connections_so_far_;
  std::map<std::string, Owned, std::less<>> owned_;  // by name
};

}  // namespace judge
}  // namespace cmapsim
