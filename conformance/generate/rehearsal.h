// A *rehearsal* runs a plan on the simulated target, only to count what the library does. So faults
// can be aimed at calls that really happen, whichever calls a library makes.
//
//   const std::optional<Rehearsal> ran = options.rehearse(plan);
//   ran->counts.calls[size_t(LibcCall::poll)]       // how often it polled
//   const WaitLimits limits = MeasureWaits(options.rehearse);
//   limits.Shorten(plan);                           // for a library that wakes each second
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>

#include "sim/plan/occurrences.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace generate {

// What a rehearsal has counted: the fault points, the virtual time and the size of the trace.
struct Rehearsal {
  Occurrences counts;
  Nanos end_ns = 0;
  bool finished = false;  // false: a call waits for ever
  int64_t trace_bytes = 0;
  bool memory_grew = false;  // between the first and the last sleep, with Plan::watch_process

  [[nodiscard]] int64_t Calls() const;
};

// Runs the plan and returns ReadRehearsal of its trace. Several threads may call it.
using RehearseFn = std::function<std::optional<Rehearsal>(const Plan&)>;

// Reads a trace of the host level. Nothing: the run crashed, hung or looped.
[[nodiscard]] std::optional<Rehearsal> ReadRehearsal(std::string_view trace);

// The longest waits that plans may ask of a library. A library may wake again and again while it
// waits. That is right, but a wait of days would fill the trace.
struct WaitLimits {
  static constexpr Nanos kNone = INT64_MAX;
  Nanos dispatch_ns = kNone;  // for an event
  Nanos request_ns = kNone;   // for a reply

  void Shorten(Plan& plan) const;
};

// Finds by rehearsals how long the library can wait without making too many calls. Sets no limit
// where the longest generated wait fits.
[[nodiscard]] WaitLimits MeasureWaits(const RehearseFn& rehearse);

}  // namespace generate
}  // namespace cmapsim
