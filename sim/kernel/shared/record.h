// The memory of a world (world.h) for those who have a C library: what they put there before it
// begins, and what they read at its end.
//
//   if (auto put = PutPlan(plan, world); !put) ...
//   const auto ending = EndingOf(world, world.status, /*stalls=*/false);   // "deadlock poll"
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] ErrorOr<void> PutPlan(const Plan& plan, World& world);
// What each process of the program reads of a plan: its seed, faults and schedule.
[[nodiscard]] ErrorOr<void> PutFaults(const Plan& plan, World& world);
[[nodiscard]] Plan FaultsOf(const World& world);

// The keys of the service. Too many are left out.
void PutKeys(std::optional<std::vector<FirstKey>> keys, World& world);
[[nodiscard]] std::optional<std::vector<FirstKey>> KeysOf(const World& world);

[[nodiscard]] const SharedState& SharedOf(const World& world);
// The trace so far.
[[nodiscard]] std::string_view TraceOf(const World& world);
// The lines near the end of the host level that count calls (docs/traces.md).
[[nodiscard]] std::string CountLines(const World& world, Nanos end_ns, bool has_faults);

// The words of the trace's last line. `status` is the program's, as from wait. `stalls`: it is a
// stall if virtual time has come to its bound. Fails if the world could not do its part, such as a
// system call that it does not know: `name` names that one.
[[nodiscard]] ErrorOr<std::string> EndingOf(const World& world, int status, bool stalls,
                                            std::string (*name)(int call) = nullptr);

}  // namespace kernel
}  // namespace cmapsim
