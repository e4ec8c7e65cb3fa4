// Tells from a shell's error message that a program did not start, and from the shell's code
// whether its author has provided for that.
//
//   const auto missing = MissingProgramIn("sh: 1: tool: not found");
//   HandlingOf(*missing, "if tool; then echo yes; fi", read) == FailureHandling::kTested
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace cluster {

// A program that could not be started, as an error message describes it.
struct MissingProgram {
  std::string name;
  bool exists = false;      // the file exists, but cannot be executed
  std::string script = {};  // the script that failed; empty: `sh -c`, or a tool such as nohup
  int line = 0;             // the line in the shell's code; 0: unknown
  bool surely = false;      // the message cannot be about a file to read or write
};

// Parses such a message of dash, bash, or a tool that starts programs. Nothing: it is another one.
[[nodiscard]] std::optional<MissingProgram> MissingProgramIn(std::string_view message);

// Whether the shell code provides for the failure of a missing program. kNone: it does not.
enum class FailureHandling {
  kUnrelated,  // neither the command nor one of its scripts starts this program
  kTested,     // its status is tested by `if`, `!`, `||` or `$?`
  kUnclear,    // the program stands before `&&`, or in code that cannot be read
  kNone,
};

// Returns the text of a script. Nothing: it cannot be read.
using ScriptReader = std::function<std::optional<std::string>(const std::string& path)>;

// Finds out how the plan's `command`, and the scripts that it starts, handle the missing program.
[[nodiscard]] FailureHandling HandlingOf(const MissingProgram& missing, std::string_view command,
                                         const ScriptReader& read);

}  // namespace cluster
}  // namespace cmapsim
