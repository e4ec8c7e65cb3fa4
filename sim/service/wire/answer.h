// Carries out one request of a client and encodes its reply.
//
//   std::string reply;
//   if (Answer(service, connection, ParseRequest(bytes), largest_reply, reply)) Send(reply);
//
// Returns false if corosync 3.1.7 never answers the request: its client waits for ever. The service
// sends notifications that the request causes before Answer returns.
#pragma once

#include <cstddef>
#include <string>

#include "sim/service/cmap/service.h"
#include "sim/service/cmap/types.h"
#include "sim/service/wire/messages.h"

namespace cmapsim::wire {

// Carries out `r` and writes its reply; returns false if it gets none. `largest_reply` is what the
// connection can carry, in bytes.
[[nodiscard]] bool Answer(cmap::Service& service, cmap::ConnectionId connection, const Request& r,
                          size_t largest_reply, std::string& reply);

}  // namespace cmapsim::wire
