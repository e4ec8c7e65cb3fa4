// Asks a libqb server for a connection and closes it again. This tells without a client library
// whether a service takes clients.
//
//   Handshake("cmap")   // kAccepted: cmap_initialize would succeed now
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string_view>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace corosync {

enum class HandshakeResult : uint8_t {
  kNobody,   // no such socket in this network namespace
  kRefused,  // a server refused the client, or hung up
  kSilent,   // connected, but there was no answer in time
  kAccepted,
};

// What a client learns about a service that accepts it.
struct AcceptingService {
  Transport transport = Transport::kShm;
  pid_t listener = -1;  // the listening process; 0 or -1 if it is unknown
};

// Tries one connection to the service with this abstract socket name, such as "cmap". Fills
// `accepting` if the service accepts.
[[nodiscard]] HandshakeResult Handshake(std::string_view service, int timeout_ms = 100'000,
                                        AcceptingService* accepting = nullptr);

}  // namespace corosync
}  // namespace cmapsim
