// Writes the events of a cluster where a world has its trace. That takes no system call, and so
// neither time nor the turn.
//
//   Note(node, ev::Quorum{true, members});
#pragma once

#include <utility>

#include "sim/client/worker_protocol.h"
#include "sim/kernel/shared/memory.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace init {

// From the first event that does not fit, none is written: a gap would look like a defect.
inline void Note(int node, ClusterEvent event) {
  char* const trace = reinterpret_cast<char*>(kWorldAddress) + kTraceAt;
  auto& size = reinterpret_cast<SharedState*>(trace)->trace_size;
  if (size + kLongestEvent > kTraceTextCapacity) return;
  event.at = TheClock().now;
  event.node = node;
  size += FormatEvent(std::move(event)).copy(trace + kTraceTextOffset + size, kLongestEvent);
}
template <typename Kind>
void Note(int node, Kind fields) {
  Note(node, ClusterEvent({}, std::move(fields)));
}

}  // namespace init
}  // namespace cmapsim
