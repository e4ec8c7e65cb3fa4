// How a run ended, with a field for each fact. It is here because plans define the signals' names.
//
//   RunEnding::Parse("exit 3").status == 3
//   RunEnding::Parse("crash SIGSEGV").signal == SIGSEGV
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace plan {

// The resource limit that has ended a run.
enum class RunLimit : uint8_t { kTrace, kOutput, kProcesses, kCpuTime, kRealTime, kMemory, kOther };

struct RunEnding {
  std::string text;  // as after "=" in a trace; only for output
  EndingKind kind = EndingKind::kFinished;
  std::optional<int> status;      // of kExit
  std::optional<int> signal;      // of kCrash, if the signal has a name
  std::optional<RunLimit> limit;  // of kLimit
  std::string waits_in;  // of kDeadlock and kStall: a call, or the signal that stopped the process

  [[nodiscard]] static RunEnding Parse(std::string_view text);
  bool operator==(const RunEnding&) const = default;
};

// Returns the ending for a status of wait(2) as a trace has it: "exit 3" or "crash SIGSEGV".
[[nodiscard]] std::string EndingOfStatus(int status);

}  // namespace plan
}  // namespace cmapsim
