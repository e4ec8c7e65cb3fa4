// The machine's clock for a live case: with --real-time, and with a driver.
//
// A real kernel does not say that a call waits for ever, and on a loaded machine a process may have
// to wait for a processor. So it does not matter how long something took. Two things count: in how
// many checks client and daemon were asleep, and how much the client computed. A process that waits
// for a processor is not asleep. A case ends as
//   deadlock  if the client sleeps in the library or in a poll without a timeout, its daemon sleeps
//             too, all steps of others are carried out, and the client does not wake in as many
//             checks as fit into `grace`. Three checks are enough if the kernel says that the
//             client waits without a timeout and the daemon waits for its descriptors, with no
//             timeout that ends within `grace`.
//   stall     in the same situation, if the client waits for a reply, which libqb does in slices.
//             Also if the client wakes now and then, but it and its daemon slept in as many checks
//             as fit into `case_timeout` since the client's last line.
//             Also if the daemon computed for twice `cpu_limit` while the client waited in one
//             call. After an earlier daemon got stuck, an eighth of that is enough.
//   livelock  if one call into the library made too many calls (counted/live_client.h),
//             or if the client has computed for a quarter of `case_timeout` in all.
//   hang      if the client has computed for `cpu_limit` since its last line, or is stopped.
// If a case has none of these endings after `given_up`, it is not judged. The error says how far it
// came, and that this machine is too slow for it.
#pragma once

#include <chrono>
#include <memory>

#include "conformance/targets/live/case_clock.h"

namespace cmapsim {
inline namespace targets {

// The time limits by which a case in real time is declared stuck, as described above.
struct RealTimeLimits {
  std::chrono::milliseconds case_timeout{10'000};
  std::chrono::milliseconds grace{80};
  std::chrono::milliseconds given_up{120'000};  // below WorkerOptions::silence_ms
  std::chrono::milliseconds cpu_limit{2'000};
};

[[nodiscard]] std::unique_ptr<CaseClock> MakeRealClock(const RunningCase& running,
                                                       const RealTimeLimits& patience);

}  // namespace targets
}  // namespace cmapsim
