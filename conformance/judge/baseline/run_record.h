// Reads a run's trace for a sweep: its events, the fault points that it reached, and what it left
// behind.
//
//   const auto run = ReadRun(trace);             // views into the trace
//   run->ending == EndingKind::kFinished
//   run->counts.calls[size_t(LibcCall::poll)]    // how many polls there were
//   run->Left("fds")                             // descriptors that the client left open
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/occurrences.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace judge {

// The parsed trace of one run.
struct RunRecord {
  std::vector<TraceEvent> events;  // events of the API level; the last one is the ending
  EndingKind ending = EndingKind::kFinished;
  bool has_summary = false;  // not after a crash or a hang
  Occurrences counts;
  Occurrences at_injection;  // the counts at the last injection
  // The fields of what the run left: fds, maps, files, heap_blocks, connections, empty_folders
  // (in /dev/shm), and damaged (how often the client damaged files of a living service).
  std::string_view left;

  [[nodiscard]] int64_t Left(std::string_view name) const {
    return NumberIn(left, name).value_or(0);
  }
};

// Parses a trace. Returns nothing if the text is not a complete trace.
[[nodiscard]] std::optional<RunRecord> ReadRun(std::string_view trace);

}  // namespace judge
}  // namespace cmapsim
