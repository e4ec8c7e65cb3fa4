// Handles cases during which one of our processes was killed: by the kernel's out-of-memory killer,
// by a limit of a container, or by a user. That says nothing about the target, unless the target
// did it.
//
//   auto trace = RunUnlessKilled(worker, info, plan, TraceLevel::kApi, /*repeat=*/1);
//
// The case is run once more with a fresh worker. A target that kills its own process does so each
// time at the same place. So three deaths at the same call with the same trace are blamed on the
// target. For all others the error names the cause, as far as the kernel tells it.
#pragma once

#include <cstdint>
#include <string_view>

#include "conformance/targets/target.h"
#include "conformance/targets/worker_process.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace targets {

// Runs the plan in the worker and returns its trace. Retries if a process is killed, as above.
[[nodiscard]] ErrorOr<std::string_view> RunUnlessKilled(WorkerProcess& worker,
                                                        const TargetInfo& info, const Plan& plan,
                                                        TraceLevel level, uint32_t repeat);

}  // namespace targets
}  // namespace cmapsim
