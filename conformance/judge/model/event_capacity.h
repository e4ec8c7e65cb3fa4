// Tells whether a real daemon surely has space for another event on a connection.
//
//   EventCapacity capacity;
//   for (const KeyChange& change : pending) capacity.AddEvent(change);
//   if (capacity.MayBeFull()) ...      // the daemon may hold back all further events
//
// Over shared memory there is space for 278 events, each of which is a byte on a socket, and for
// 1 MiB (observed with 3.1.7). A socket takes events until its buffer is full, which comes first
// unless the machine has raised net.core.wmem_max.
//
// The judge accepts queueing once 200 events are pending, or enough to fill a socket. With one
// thread, a queued event must arrive before any later one. In a world without faults, it must
// arrive within a second after the client has made room for it.
#pragma once

#include <algorithm>
#include <cstddef>

#include "conformance/judge/model/map_model.h"

namespace cmapsim {
inline namespace judge {

// Adds up the space that a connection's pending events take.
class EventCapacity {
 public:
  // Linux charges a socket for the memory that a datagram takes. It rounds the first 16 KiB up to a
  // power of two and the rest up to pages, and adds its own records.
  void AddEvent(const KeyChange& change) {
    const size_t size = kHeader + change.bytes;
    bytes_ += size + std::min(size, kMostRounding) + kMostRecords;
    ++events_;
  }
  [[nodiscard]] bool MayBeFull() const { return events_ >= kSurelySent || bytes_ >= kStockBuffer; }

 private:
  static constexpr size_t kSurelySent = 200;
  static constexpr size_t kStockBuffer = 425'984;
  static constexpr size_t kHeader = 336;  // docs/corosync/wire.md
  static constexpr size_t kMostRounding = 8192;
  static constexpr size_t kMostRecords = 1024;

  size_t events_ = 0;
  size_t bytes_ = 0;
};

}  // namespace judge
}  // namespace cmapsim
