// Where --gdb, or `rewind` in gdb, stops a run.
//
//   ParseDebugPlace("12.5s,node=beta")    ParseDebugPlace("line=40")    ParseDebugPlace("crash")
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace tools {

// The value of a plain --gdb: stop where the run goes wrong.
inline constexpr char kWhereItGoesWrong[] = "auto";

// The place at which to stop a run, and the process to debug there. kWrong: where it crashes, hangs
// or breaks a clause.
struct DebugStop {
  enum Kind : uint8_t { kWrong, kCrash, kFault, kEnd, kTime, kLine };
  Kind kind = kWrong;
  Nanos at = 0;
  int64_t line = 0;
  std::string node = {};
  std::string process = {};  // the name of its program, or its number
  int program = 0;           // among a cluster's `programs`, from 1; 0: any process
  std::string clause = {};   // with kWrong: the one that a library's plan breaks
};

// Parses the value of --gdb or of `rewind`. The caller interprets negative times and lines.
[[nodiscard]] ErrorOr<DebugStop> ParseDebugPlace(std::string_view text);
// The message for a run that never reaches the place, such as "the program does not crash".
[[nodiscard]] std::string WhyNotReached(const DebugStop& place);

}  // namespace tools
}  // namespace cmapsim
