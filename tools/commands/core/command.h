// A subcommand, and how it fails.
#pragma once

#include <functional>
#include <string>

#include "sim/core/error_or.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// A subcommand: its options, and the function that carries it out and returns its exit status.
struct Command {
  CommandLine* line = nullptr;
  std::function<int()> run;
};

// The program's name, with which its messages begin. Other programs than the command set it first.
inline constinit const char* g_speaker = "cmapsim";
// Prints the message on standard error, and returns the exit status 2 (kProblem).
int FailWith(const std::string& message);

// Returns the exit status, or prints the error and returns 2.
inline int StatusOrFail(const ErrorOr<int>& status) {
  return status ? *status : FailWith(status.error());
}

}  // namespace tools
}  // namespace cmapsim
