#include "sim/kernel/snapshot/gate.h"

#include "sim/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {

void Settle() { Wait(kNothing, TheWorld().now); }

void AwaitGate() {
  while (TheWorld().gate == Gate::kShut) Wait(kGate, kNever);
}

void PassGate() {
  World& world = TheWorld();
  world.gate = Gate::kOpen;
  world.program_start = world.now;
  Wake(kGate);
}

bool UnlockGate() {
  World& world = TheWorld();
  if (world.gate != Gate::kShut) return false;
  world.gate = Gate::kUnlocked;
  world.random = world.seed;
  Wake(kGate);
  return true;
}

void OpenGate() {
  World& world = TheWorld();
  if (world.gate == Gate::kOpen) return;
  UnlockGate();
  while (world.gate != Gate::kOpen) Wait(kGate, kNever);
  Settle();  // steps of others without a delay come first
  world.calls_at_move = world.calls;
}

}  // namespace kernel
}  // namespace cmapsim
