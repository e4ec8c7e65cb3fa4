// Requests to the service and the world from a "guest", a process that was started outside and has
// joined the world, or from a child of it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace preload {

// Has the service carry out a plan's step of a peer or of the service itself, and returns its
// answer (sim/service/server/planned_service.h).
std::string RequestStep(const Step& step);
// Like RequestStep, for steps whose numbers count from `first`. It may also be a question to the
// real corosync's service, such as kAsksForMembers.
std::string RequestSteps(std::vector<Step> steps, int64_t first);
// Adds a fault to the world's plan. A fault of the service counts from now on. `at_once`: the
// simulated service does not wait for a request.
[[nodiscard]] ErrorOr<void> AddFault(const Fault& fault, bool at_once = false);
// Starts the simulated service again with this plan, in a world that began with an empty one.
[[nodiscard]] ErrorOr<void> RestartServiceWith(const Plan& plan);
// The keys that the service had when it was stopped or killed last.
[[nodiscard]] std::vector<FirstKey> LastKeys();
// Counts of what clients have left behind in the service and in the world's /dev/shm.
struct ServiceLeftovers {
  int64_t connections = 0;
  int64_t damaged = 0;
  int64_t files = 0;
  int64_t empty_directories = 0;
};
// Counts the connections and the files in /dev/shm that clients have left behind so far.
[[nodiscard]] ServiceLeftovers CountServiceLeftovers();
// Announces a deliberate wait, so that the time limit for a stall counts from its end.
void ExpectWait(Nanos duration_ns);
// Sets the ending that the trace gets if the guest ends now.
void NoteEnding(std::string_view ending);

}  // namespace preload
}  // namespace cmapsim
