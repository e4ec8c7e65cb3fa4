// Shows where each thread of the client is at a deadlock, a stall, a spin or a timeout.
#pragma once

#include <string>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/stacks/frames.h"

namespace cmapsim {
inline namespace fuzz {

// Returns the report of sim/stacks/stuck_threads.h, with a newline and an indent before each line.
// Any thread may call this, also in a signal handler. The frames of the first task above
// `stack_end` are the fuzzer's. `of_cause` gets the frames of the thread that most likely has the
// defect.
[[nodiscard]] std::string ThreadStacksText(VirtualHost& host, const void* stack_end,
                                           Frames& of_cause);

}  // namespace fuzz
}  // namespace cmapsim
