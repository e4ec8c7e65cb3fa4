#include "sim/world/snapshot/gate.h"

#include "sim/world/turn.h"

namespace cmapsim {
inline namespace world {

void Settle() { Wait(kNothing, TheWorld().now); }

void AwaitGate() {
  while (TheWorld().gate == Gate::kShut) Wait(kGate, kNever);
}

void PassGate() {
  World& world = TheWorld();
  world.gate = Gate::kOpen;
  world.program_start = world.now;
  Notice(kGate);
}

bool UnlockGate() {
  World& world = TheWorld();
  if (world.gate != Gate::kShut) return false;
  world.gate = Gate::kUnlocked;
  world.random = world.seed;
  Notice(kGate);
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

}  // namespace world
}  // namespace cmapsim
