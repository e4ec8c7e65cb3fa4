// The bounds that end a program if it does not end by itself, and what such an ending means.
//
//   BoundOptions options;
//   AddBoundOptions(*run, options);  // --until, --call-limit, --cpu-limit, ...
//   const auto bounds = BoundsOf(options, plan, real_time);      // the error names the option
//   ExplainEnding(run, *bounds, has_plan);                       // for the last line
//   return StatusOfEnding(run, *bounds);
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/plan/plan.h"
#include "sim/world/bounds.h"
#include "sim/world/run_result.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// The options that limit a run, such as --until, as they were given; empty if not given.
struct BoundOptions {
  std::string until = {};
  std::optional<uint64_t> call_limit = {};
  std::string cpu_limit = {};
  std::string real_limit = {};
  std::string output_limit = {};
};

void AddBoundOptions(CommandLine& run, BoundOptions& options);

// Parses the options into limits. For one that is not given, the plan's horizon or a default holds.
[[nodiscard]] ErrorOr<RunBounds> BoundsOf(const BoundOptions& options, const Plan& plan,
                                          bool real_time);

// Explains the ending. Empty if the ending needs no explanation.
[[nodiscard]] std::string ExplainEnding(const RunResult& run, const RunBounds& bounds,
                                        bool has_plan);
// The exit status with --pass-status: the program's own, or 128 and the signal's number after a
// crash. If the program did not end by itself, the result of StatusOfEnding.
[[nodiscard]] int ExitStatusOfProgram(const RunResult& run, const RunBounds& bounds);
// The exit status of `cmapsim run`: 0 if the program succeeded or reached the user's --until, 2
// after a limit that need not be the program's fault, and otherwise 1.
[[nodiscard]] int StatusOfEnding(const RunResult& run, const RunBounds& bounds);

// Formats a virtual duration, rounded down to 10 ms to hide the time of the program's own work.
[[nodiscard]] std::string RoundedDuration(Nanos duration_ns);

}  // namespace tools
}  // namespace cmapsim
