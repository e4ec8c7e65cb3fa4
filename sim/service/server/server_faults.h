// Decides which faults of a plan are injected now, for a service on a real machine.
//
//   ServerFaults faults(plan.faults, plan.seed, memory);
//   if (const Fault* f = faults.Inject(FaultKind::kServiceReplyDelay, request)) ...
//
// Occurrences are counted as on the virtual host. Counting goes on when the service's process is
// replaced, because PersistentCounters is shared memory and outlives the process. But which request
// is the nth depends on the speed of the clients.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "sim/core/random.h"
#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/server/served_cluster.h"

namespace cmapsim::server {

inline constexpr size_t kMostFaults = 4096;

// Counters in shared memory that survive a restart of the service's process. All are zero at first.
// Only one process at a time writes them.
struct PersistentCounters {
  Endpoint::Counts counts;
  LastingCluster::Plain cluster = {};
  // When to restart or continue a process that a fault has killed or stopped; 0: never.
  Nanos restart_after_ns = 0;
  Nanos continue_after_ns = 0;
  int64_t clients = 0;  // of the process that runs
  int64_t damaged = 0;  // beside a guest: connections whose client removed or cut a file of theirs
  std::array<int64_t, kMostFaults> injections{};  // by fault
  std::array<int64_t, kMostFaults> chances{};     // by fault, of those with `one_in`
};

// A fault that is ready for injection. Its occurrences count from the moment when it was armed.
struct ArmedFault {
  Fault fault;
  int64_t counted_before = 0;  // occurrences before the fault was armed
};

class ServerFaults {
 public:
  // `faults` and `state` must outlive this object.
  ServerFaults(const std::vector<ArmedFault>& faults, uint64_t seed, PersistentCounters& state);

  [[nodiscard]] bool empty() const { return faults_.empty(); }
  // The fault that hits this occurrence and changes something, or null. Counts the injection.
  [[nodiscard]] const Fault* Inject(FaultKind kind, int64_t occurrence,
                                    const wire::Changes& changes = {});
  // `told` gets each injection: the fault's index in the list, and the occurrence.
  void OnInjection(std::function<void(size_t fault, int64_t occurrence)> told) {
    told_ = std::move(told);
  }
  // Call this after a fault was added to the end of the list.
  void OnFaultAdded();
  // And this after the list has got other faults.
  void OnFaultsReplaced();

 private:
  [[nodiscard]] bool IsDue(size_t index, int64_t occurrence);

  const std::vector<ArmedFault>& faults_;
  uint64_t seed_;
  PersistentCounters& state_;
  std::vector<Random> chances_;  // by fault
  std::function<void(size_t, int64_t)> told_;
};

}  // namespace cmapsim::server
