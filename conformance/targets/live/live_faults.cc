#include "conformance/targets/live/live_faults.h"

#include <algorithm>
#include <cstddef>

#include "sim/plan/fault.h"
#include "sim/world/corosync/local/service_orders.h"

namespace cmapsim {
inline namespace targets {

bool HasServiceFaults(const Plan& plan) {
  return std::ranges::any_of(plan.faults,
                             [](const Fault& fault) { return !RowOf(fault.kind).OfHost(); });
}

ErrorOr<void> CheckLiveFaults(const Plan& plan, bool real_time) {
  if (HasServiceFaults(plan) && plan.faults.size() > ServiceOrders::kFaultsMax) {
    return Error("the plan has " + std::to_string(plan.faults.size()) +
                 " faults, but the limit with a real corosync is " +
                 std::to_string(ServiceOrders::kFaultsMax) + "; remove some, or use --service=sim");
  }
  for (size_t i = 0; real_time && i < plan.faults.size(); ++i) {
    const Fault& fault = plan.faults[i];
    const FaultRow& row = RowOf(fault.kind);
    const Nanos most_ns = row.OfHost() ? kLongestLiveDelay : kLongestServiceDelay;
    if (!row.Takes(FaultField::kDelay) || fault.delay_ns <= most_ns) continue;
    return Error("fault " + std::to_string(i) + " (" + FaultName(fault) +
                 ") has a delay of more than " + std::to_string(most_ns / kMillisecond) +
                 "ms, which is the limit in real time; shorten it, or omit --real-time");
  }
  return {};
}

}  // namespace targets
}  // namespace cmapsim
