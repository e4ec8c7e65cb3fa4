// A subcommand, and how it fails.
#pragma once

#include <functional>
#include <string>

#include "sim/core/error_or.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

// `run` carries the command out, and returns its exit status.
struct Command {
  CommandLine* line = nullptr;
  std::function<int()> run;
};

// The program's name, with which its messages begin. Other programs than the command set it first.
inline constinit const char* g_speaker = "cmapsim";
// Prints the message on standard error and returns the exit status.
int FailWith(const std::string& message);

inline int StatusOrFail(const ErrorOr<int>& status) {
  return status ? *status : FailWith(status.error());
}

}  // namespace tools
}  // namespace cmapsim
