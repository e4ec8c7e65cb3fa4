// How far one run has got, and how it has ended. These are plain bytes, so that a child process can
// give them to its parent.
#pragma once

#include <bitset>
#include <cstdint>
#include <string>

#include "sim/core/time.h"
#include "testing/fuzz/search/evidence.h"

namespace cmapsim {
inline namespace fuzz {

struct TestedByInput {
  bool has_connected = false;
  uint64_t callback_count = 0;
  bool has_settled = false;
  bool had_fault = false;
  bool was_stopped = false;  // by cmapsim's SIGTERM
  bool has_error = false;    // the process has ended before that, and not with the status 0
  unsigned services_with_events = 0;  // ServicesWithWaitingEvents, when it was stopped
  uint64_t call_count = 0;            // of corosync's libraries, without those that only clean up
  uint32_t earlier_helpers = 0;       // CountIdleHelpers at the last such call or callback
  std::bitset<1024> calls;  // hashes of the called functions, each with the key that it has read
};

struct RunEnding {
  enum class Kind : uint8_t { kUnknown, kExit, kSignal, kFinding };

  [[nodiscard]] bool HasSameCause(const RunEnding& other) const;
  // Whether the other run has also made the same calls of libcmap. Their order and number may
  // differ, as with timers that depend on drand48(3).
  [[nodiscard]] bool HasSameCauseAndCalls(const RunEnding& other) const;
  // "exited with status 3 after 0.002 s"
  [[nodiscard]] std::string Text() const;

  Kind kind = Kind::kUnknown;
  FixedText<16> detail;  // the status, or the signal's name
  Nanos at_ns = 0;
  TestedByInput tested;
  FixedText<1024> output;  // the last lines, as a report has them
};

}  // namespace fuzz
}  // namespace cmapsim
