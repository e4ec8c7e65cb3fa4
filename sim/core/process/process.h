// Starts programs and waits for them.
//
//   auto text = OutputOf({"/sbin/ldconfig", "-p"});   // nothing if it cannot run or fails
//   auto ended = RunToEnd({"sh", "-c", "exit 3"});    // ended->status == 3
//   auto pid = Spawn({.words = {"cat"}, .descriptors = {{pipe[0], STDIN_FILENO}}});
//   ShellStatus(AwaitEnd(*pid));
//
// This is for the harness. Code inside a tested program or a world does not use it.
#pragma once

#include <sys/types.h>

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

// The words as exec(3) takes them, with a null pointer at the end. Valid as long as `words` is.
[[nodiscard]] std::vector<char*> Pointers(const std::vector<std::string>& words);

// The value of a variable of this process's environment. Empty if it is not set.
[[nodiscard]] std::string OwnVariable(const char* name);

// A copy of this process's environment. Each "NAME=value" of `changes` is added, or replaces one.
[[nodiscard]] std::vector<std::string> OwnVariables(std::vector<std::string> changes = {});

inline constexpr int kDevNull = -1;

// The command line, environment and descriptors with which Spawn starts a program.
struct ProcessStart {
  std::vector<std::string> words;  // a first word without a slash is looked for in PATH
  std::vector<std::string> variables = OwnVariables();
  // A descriptor of the caller or kDevNull, and its number in the new process.
  std::vector<std::pair<int, int>> descriptors = {};
  // It leads a new process group, and starts with default signal actions and an empty mask.
  bool own_group = false;
};
// Starts a program as a child, without waiting for it. The error is the text of the errno.
[[nodiscard]] ErrorOr<pid_t> Spawn(const ProcessStart& start);

// Waits for the end of a child, and returns its status as waitpid(2) does.
int AwaitEnd(pid_t child);
// Converts a status of wait(2) as a shell does: the exit status, or 128 plus the signal's number.
[[nodiscard]] int ShellStatus(int wait_status);

struct EndedProcess {
  int status = 0;  // as ShellStatus
  std::string output;
};
// Runs a program until it ends, and collects its standard output. Its input and standard error are
// /dev/null. `changes` are those of OwnVariables. Returns nothing if it cannot be started.
[[nodiscard]] std::optional<EndedProcess> RunToEnd(std::vector<std::string> command,
                                                   std::vector<std::string> changes = {});
// Like RunToEnd, but returns only the output, and nothing unless the program succeeds.
[[nodiscard]] std::optional<std::string> OutputOf(std::vector<std::string> command,
                                                  std::vector<std::string> changes = {});

// Returns the path of the first program of this name in the directories, which colons separate.
[[nodiscard]] std::optional<std::string> FindInDirectories(std::string_view name,
                                                           std::string_view directories);

// Looks for a program in PATH, and then in the directories of `more`, which begins with a colon.
[[nodiscard]] std::optional<std::string> FindInPath(const std::string& name, std::string_view more);

}  // namespace core
}  // namespace cmapsim
