// The clock of a live case in a world.
//
// In a world (sim/world/init/persistent/persistent_world.h) only waits take time. After the
// client's last line the daemon gets a round of 2.1 s; the rest of a longer wait is skipped.
// A case ends as
//   deadlock  if after a round nothing is to come, and the client waits without a timeout.
//   stall     if nothing is to come, and the client has only woken and slept for five rounds.
//   livelock  if it has made too many calls in one call into the library, or too many callbacks.
//   hang      if it is stopped, computes for the world's limit, or makes calls for five rounds.
#pragma once

#include <memory>

#include "conformance/targets/live/case_clock.h"

namespace cmapsim {
inline namespace targets {

[[nodiscard]] std::unique_ptr<CaseClock> MakeWorldClock(const RunningCase& running);

}  // namespace targets
}  // namespace cmapsim
