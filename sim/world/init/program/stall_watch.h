// Ends a test that is blocked beside real daemons, long before its horizon. Idle daemons cost
// processor time for each virtual second, so waiting for the horizon would take minutes.
//
// A test is blocked if each of its threads waits without a timeout or for corosync's reply, and it
// has no timer. It is ended when that has lasted longer than corosync's own timeouts and the delays
// of the test's faults. A plan's `horizon` turns this off.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

#include "sim/core/time.h"
#include "sim/world/init/node.h"

namespace cmapsim {
inline namespace init {

class StallWatch {
 public:
  explicit StallWatch(const std::deque<Node>& nodes) : nodes_(nodes) {}

  // When Check is due. Nothing if no daemon is active, because the kernel then finds a deadlock.
  [[nodiscard]] std::optional<Nanos> NextTime() const;
  // `expects_event`: a step is scheduled or under way.
  void Check(bool expects_event);

 private:
  [[nodiscard]] Nanos Patience() const;

  const std::deque<Node>& nodes_;
  Nanos checked_ns_ = 0;
  Nanos blocked_since_ns_ = kNever;
  std::pair<int64_t, Nanos> progress_;  // the test's number of calls, and its last event
};

}  // namespace init
}  // namespace cmapsim
