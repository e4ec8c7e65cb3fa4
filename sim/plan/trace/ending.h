// The ending of a trace: how the run ended, and when. Only the last line is read.
//
//   EndingOf("5 < 3 CS_OK\n7 = crash SIGSEGV\n")     // at 7, kCrash, "SIGSEGV"
//   std::string(WithoutEnding(trace)) + EndingLine(now_ns, "hang")
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace trace {

enum class EndingKind : uint8_t {
  kFinished,  // every step was carried out
  kDeadlock,  // a call waits for what can never come
  kStall,     // a call waits in slices, up to the plan's horizon
  kLivelock,  // calls without end while virtual time stands still
  kHang,      // no interposed call within the bound of CPU time
  kExit,      // client code ended the process
  kCrash,     // a signal ended the process
  kUntil,     // virtual time came to the bound of the run
  kLimit,     // another bound of the run: the detail says which (trace, output, real-time)
};
[[nodiscard]] std::string_view EndingName(EndingKind kind);
// The names of all endings.
[[nodiscard]] std::span<const std::string_view> EndingNames();
// Reads the name of an ending. A detail may follow the name: "crash", "crash SIGSEGV".
[[nodiscard]] std::optional<EndingKind> ParseEnding(std::string_view words);

// In a live run, these words separate the ending of the run from the ending of its daemon.
inline constexpr std::string_view kServiceEnded = " service-ended ";

// The parsed last line of a trace. Its texts are views into the trace.
struct TraceEnding {
  Nanos at_ns = 0;  // 0 if the trace has no times
  EndingKind kind = EndingKind::kFinished;
  std::string_view words;          // all: "crash SIGSEGV", "finished service-ended signal SIGABRT"
  std::string_view detail;         // "SIGSEGV"
  std::string_view service_ended;  // "signal SIGABRT", "exit 1"; empty if no daemon ended
};
// Parses the last line of the trace. Returns nothing if it is not an ending.
[[nodiscard]] std::optional<TraceEnding> EndingOf(std::string_view trace);

// The lines before the ending, or the whole text if the last line is not an ending.
[[nodiscard]] std::string_view WithoutEnding(std::string_view trace);
// Formats the last line of a trace: "TIME = WORDS\n".
[[nodiscard]] std::string EndingLine(Nanos at_ns, std::string_view words);

}  // namespace trace
}  // namespace cmapsim
