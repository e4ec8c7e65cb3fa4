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

// The value of --gdb without one.
inline constexpr char kWhereItGoesWrong[] = "auto";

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

// Negative times and lines are for the caller to interpret.
[[nodiscard]] ErrorOr<DebugStop> ParseDebugPlace(std::string_view text);
// "it does not crash"
[[nodiscard]] std::string WhyNotReached(const DebugStop& place);

}  // namespace tools
}  // namespace cmapsim
