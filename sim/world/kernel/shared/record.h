// Access to the plan and the trace in a world's shared memory, for code that has a C library.
//
//   if (auto put = PutPlan(plan, memory); !put) ...
//   TraceOf(memory);
#pragma once

#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// Stores an encoded plan of any kind at kPlanAt.
[[nodiscard]] ErrorOr<void> PutScenario(std::string_view bytes, uint64_t seed, WorldMemory& world);
// The encoded plan that PutScenario has stored.
[[nodiscard]] std::string_view ScenarioOf(const WorldMemory& world);
// Seeds the random numbers of the scheduler and the network.
void SeedWorld(uint64_t seed, WorldMemory& world);
// Encodes and stores the plan, by PutScenario and PutFaults.
[[nodiscard]] ErrorOr<void> PutPlan(const Plan& plan, WorldMemory& world);
// Stores the part of a plan that each process of the program reads: seed, faults and schedule.
[[nodiscard]] ErrorOr<void> PutFaults(const Plan& plan, WorldMemory& world);
// A plan with only the parts that PutFaults has stored.
[[nodiscard]] Plan FaultsOf(const WorldMemory& world);

// Stores the service's keys, encoded as a plan. If they do not all fit, none is stored.
void PutKeys(std::string_view bytes, WorldMemory& world);
[[nodiscard]] std::string_view KeysOf(const WorldMemory& world);

// The header of the world's trace: its size, the count of calls, and the frames of a crash.
[[nodiscard]] const SharedState& SharedOf(const WorldMemory& world);
// The trace so far.
[[nodiscard]] std::string_view TraceOf(const WorldMemory& world);
}  // namespace kernel
}  // namespace cmapsim
