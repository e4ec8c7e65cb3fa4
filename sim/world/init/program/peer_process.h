// A process in a CPG group, which takes the steps `join_group`, `say` and `leave_group`.
#pragma once

#include <string>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace init {

// Encodes a request for the process. With Op::kGet it asks as kAsksForMessages does.
[[nodiscard]] std::string RequestForPeer(const Step& step);

// Answers each request that arrives on this MessageChannel, with the name of a cs_error_t. A step
// is complete when corosync has delivered its effect back to this process. The process outlives its
// daemon, so that it can still be asked for its messages.
[[noreturn]] void ServeAsPeer(int channel);

}  // namespace init
}  // namespace cmapsim
