// Reads a run's trace for a sweep: its events, the fault points that it reached, and what it left
// behind.
//
//   const auto run = ReadRun(trace);             // views into the trace
//   run->ending == EndingKind::kFinished
//   run->counts.calls[size_t(LibcCall::poll)]    // how many polls there were
//   run->left.fds                                // descriptors that the client left open
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline judge {

// Counts calls of the C library, and the events that faults of the service can strike.
struct Occurrences {
  std::array<int64_t, kLibcCallCount> calls{};
  std::array<int64_t, kFaultKindCount> kinds{};
};

struct Left {
  int64_t fds = 0;
  int64_t maps = 0;
  int64_t files = 0;
  int64_t heap_blocks = 0;
  int64_t connections = 0;
  int64_t empty_folders = 0;  // in /dev/shm
  int64_t damaged = 0;        // how often the client damaged files of a living service
};

struct RunRecord {
  std::vector<TraceEvent> events;  // events of the API level; the last one is the ending
  EndingKind ending = EndingKind::kFinished;
  bool has_summary = false;  // not after a crash or a hang
  Occurrences counts;
  Occurrences at_strike;  // the counts at the last strike
  Left left;
};

// Reads fields such as "poll=3 service.reply.delay=2".
void ReadOccurrences(std::string_view fields, Occurrences& out);

// Returns nothing if the text is not a complete trace.
[[nodiscard]] std::optional<RunRecord> ReadRun(std::string_view trace);

}  // namespace cmapsim::judge
