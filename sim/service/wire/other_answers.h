// Carries out one request of cfg, CPG, quorum or votequorum, and encodes its reply.
#pragma once

#include <string>
#include <string_view>

#include "sim/service/cmap/service.h"
#include "sim/service/model/daemon.h"
#include "sim/service/wire/other_requests.h"

namespace cmapsim::wire {

// Returns an empty string if the request has no reply, or a deferred one. `message` may contain any
// bytes; missing fields are read as zero.
[[nodiscard]] std::string AnswerOther(model::Daemon& daemon, cmap::Service& maps,
                                      model::ConnectionId connection, const OtherRequest& request,
                                      std::string_view message);

// The deferred reply to corosync_cfg_try_shutdown.
[[nodiscard]] std::string EncodeShutdownReply(cs_error_t result);

}  // namespace cmapsim::wire
