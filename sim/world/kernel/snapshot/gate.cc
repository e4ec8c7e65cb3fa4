#include "sim/world/kernel/snapshot/gate.h"

#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {

void LetOthersRunNow() { Wait(kNothing, TheClock().now); }

void AwaitGate() {
  while (TheScheduler().gate == Gate::kShut) Wait(kGate, kNever);
}

void PassGate() {
  TheScheduler().gate = Gate::kOpen;
  TheInit().program_start = TheClock().now;
  Wake(kGate);
}

bool UnlockGate() {
  if (TheScheduler().gate != Gate::kShut) return false;
  TheScheduler().gate = Gate::kUnlocked;
  TheScheduler().random = TheScenario().seed;
  Wake(kGate);
  return true;
}

void OpenGate() {
  if (TheScheduler().gate == Gate::kOpen) return;
  UnlockGate();
  while (TheScheduler().gate != Gate::kOpen) Wait(kGate, kNever);
  LetOthersRunNow();  // steps without a delay must run before the program
  TheScheduler().calls_at_move = TheScheduler().calls;
}

}  // namespace kernel
}  // namespace cmapsim
