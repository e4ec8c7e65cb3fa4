#include "conformance/judge/evidence_kind.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace cmapsim {
inline namespace judge {
namespace {

// Outcomes that begin with one of these texts rest on time.
constexpr auto kOfTime = std::to_array<std::string_view>({
    // A call did not return while it was watched.
    "deadlock",
    "stall",
    "livelock",
    "hang",
    "blocked",
    "waits",
    "treated as CS_DISPATCH_BLOCKING",
    // Something did not happen, or happened late.
    "not called",
    "callbacks left waiting",
    "CS_ERR_TRY_AGAIN with a callback pending",
    "not ready",
    "waited",
    // The trace does not fit the plan. That is a defect of cmapsim, unless it happens again.
    "does not fit the plan",
});

}  // namespace

bool RestsOnTime(const Observation& seen) {
  return std::any_of(kOfTime.begin(), kOfTime.end(), [&seen](std::string_view outcome) {
    return std::string_view(seen.outcome).starts_with(outcome);
  });
}

}  // namespace judge
}  // namespace cmapsim
