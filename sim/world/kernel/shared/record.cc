#include "sim/world/kernel/shared/record.h"

#include <algorithm>

#include "sim/plan/plan_codec.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr char kTooLarge[] = "the plan is too large for a world";

char* MemoryAt(WorldMemory& world, size_t offset) {
  return reinterpret_cast<char*>(&world) + offset;
}
const char* MemoryAt(const WorldMemory& world, size_t offset) {
  return reinterpret_cast<const char*>(&world) + offset;
}

}  // namespace

ErrorOr<void> PutScenario(std::string_view bytes, uint64_t seed, WorldMemory& world) {
  if (bytes.size() > kPlanCapacity) return Error(kTooLarge);
  world.scenario.seed = seed;
  world.scenario.plan_size = bytes.copy(MemoryAt(world, kPlanAt), bytes.size());
  return {};
}

std::string_view ScenarioOf(const WorldMemory& world) {
  return {MemoryAt(world, kPlanAt), world.scenario.plan_size};
}

void SeedWorld(uint64_t seed, WorldMemory& world) {
  // Separates the network's stream from the scheduler's. Another value changes what a seed replays.
  constexpr uint64_t kNetworkStream = 98;
  world.scheduler.random = seed;
  world.network.random = seed + kNetworkStream;
}

ErrorOr<void> PutPlan(const Plan& plan, WorldMemory& world) {
  std::string bytes;
  EncodePlan(plan, bytes);
  return PutScenario(bytes, plan.seed, world).and_then([&] { return PutFaults(plan, world); });
}

ErrorOr<void> PutFaults(const Plan& plan, WorldMemory& world) {
  Plan of_host;
  of_host.seed = plan.seed;
  of_host.faults = plan.faults;
  of_host.schedule = plan.schedule;
  std::string bytes;
  EncodePlan(of_host, bytes);
  if (bytes.size() > kFaultsCapacity) return Error(kTooLarge);
  world.scenario.faults_size = bytes.copy(MemoryAt(world, kFaultsAt), bytes.size());
  return {};
}

Plan FaultsOf(const WorldMemory& world) {
  return DecodePlan({MemoryAt(world, kFaultsAt), world.scenario.faults_size}).value_or(Plan());
}

void PutKeys(std::string_view bytes, WorldMemory& world) {
  if (bytes.size() > kPlanCapacity - world.scenario.plan_size) return;
  world.init.keys_size =
      bytes.copy(MemoryAt(world, kPlanAt + world.scenario.plan_size), bytes.size());
}

std::string_view KeysOf(const WorldMemory& world) {
  return {MemoryAt(world, kPlanAt + world.scenario.plan_size), world.init.keys_size};
}

const SharedState& SharedOf(const WorldMemory& world) {
  return *reinterpret_cast<const SharedState*>(MemoryAt(world, kTraceAt));
}

std::string_view TraceOf(const WorldMemory& world) {
  return {MemoryAt(world, kTraceAt + kTraceTextOffset),
          std::min<size_t>(SharedOf(world).trace_size, kTraceTextCapacity)};
}

}  // namespace kernel
}  // namespace cmapsim
