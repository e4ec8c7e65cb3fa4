// What an adopted process, or a child of it, asks of the service and of its world.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace process {

// Has the service carry out a step of others, and returns its answer
// (sim/server/planned_service.h).
std::string RequestStep(const Step& step);
// Adds a fault to the world's plan. A fault of the service counts from now on. `at_once`: the
// simulated service does not wait for a request.
[[nodiscard]] ErrorOr<void> AddFault(const Fault& fault, bool at_once = false);
// The keys that the service had when it was stopped or killed last.
[[nodiscard]] std::vector<FirstKey> LastKeys();
// What the service and the world's /dev/shm still have of clients.
struct ServiceLeft {
  int64_t connections = 0;
  int64_t damaged = 0;
  int64_t files = 0;
  int64_t empty_directories = 0;
};
[[nodiscard]] ServiceLeft LeftInService();
// Nothing is a stall until the horizon after this much time.
void ExpectWait(Nanos duration_ns);
// The ending of the trace, if the guest ends now.
void NoteEnding(std::string_view ending);

}  // namespace process
}  // namespace cmapsim
