// How libqb's server reads requests. It does not check that a request is as long as its kind.
//
// Over sockets all requests of a connection begin at the start of the same memory.
//
//   Inbox inbox(max_message);
//   if (const auto request = inbox.Take(datagram)) Carry(*request);   // else disconnect the client
//
// libqb 2.0.6 reads as many bytes of a datagram as the size in its header says. What a request
// leaves out is what an earlier one left there, and zeros at first.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/service/wire/ring.h"

namespace cmapsim::wire {

// Returns the request in the ring's oldest chunk as the daemon reads it: a chunk that is too short
// is extended by the memory behind it.
[[nodiscard]] std::string_view ReadChunk(const Ring& ring, std::string_view chunk);

// The receive buffer of one connection over sockets, which keeps the bytes of earlier requests.
class Inbox {
 public:
  // The requests of other services are returned as they have come.
  explicit Inbox(uint32_t max_message = 0, bool is_of_cmap = true)
      : max_message_(max_message), is_of_cmap_(is_of_cmap) {}

  // The view is valid until the next call. Nothing: the server disconnects the client. libqb itself
  // would write a request of more than `max_message` bytes beyond its memory.
  [[nodiscard]] std::optional<std::string_view> Take(std::string_view datagram);

 private:
  uint32_t max_message_;
  bool is_of_cmap_;
  std::string memory_;
};

}  // namespace cmapsim::wire
