// Writes the events of a cluster where a world has its trace. That takes no system call, and so
// neither time nor the turn.
//
//   Note(node, EventKind::kQuorum, {1, members});
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "sim/client/worker_protocol.h"
#include "sim/kernel/shared/memory.h"
#include "sim/trace/cluster/events.h"

namespace cmapsim {
inline namespace init {

// From the first event that does not fit, none is written: a gap would look like a defect.
inline void Note(int node, EventKind kind, std::vector<int64_t> numbers = {},
                 std::string text = {}) {
  char* const trace = reinterpret_cast<char*>(kWorldAddress) + kTraceAt;
  auto& size = reinterpret_cast<SharedState*>(trace)->trace_size;
  if (size + kLongestEvent > kTraceTextCapacity) return;
  const std::string line =
      FormatEvent({TheClock().now, node, kind, std::move(numbers), std::move(text)});
  size += line.copy(trace + kTraceTextOffset + size, kLongestEvent);
}

}  // namespace init
}  // namespace cmapsim
