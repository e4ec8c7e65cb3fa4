// Runs a test program for `cmapsim run`. Each of its tests has its own world
// (cmapsim/test.h).
//
//   TestProgram tests{.preload = *FindTestHost(), .program = "./client_test"};
//   const auto exec = ExecWithoutSandboxIfRequested(tests);  // may not return
//   const auto status = RunTests(tests, **isolation);        // as in a shell
//
// The program itself is not simulated. It gets this process's environment, because test frameworks
// and build systems pass options there. A sandbox keeps it from a real corosync.
#pragma once

#include <string>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/world/corosync/setup.h"
#include "sim/world/sandbox/isolation/isolation.h"

namespace cmapsim {
inline namespace tools {

// How to start a user's test executable: its path, arguments, environment and preloaded library.
struct TestProgram {
  std::string preload;
  std::string program;                 // a path
  std::vector<std::string> arguments;  // from argv[0]
  std::vector<std::string> variables;  // "NAME=value", added to its environment
  // The program only starts test programs. Each of them asks cmapsim for its own preloaded
  // libraries, because their order depends on its sanitizer.
  bool is_wrapper = false;
};

// Whether the file is the script by which libtool starts an uninstalled test program. Such a script
// may link the program again, so it must not be started in a world first.
[[nodiscard]] bool IsLibtoolScriptOfTests(const std::string& path);

// Returns the library that gives tests their worlds.
[[nodiscard]] ErrorOr<std::string> FindTestHost();

// Replaces this process by the program if CMAPSIM_NO_FORK is set, because a debugger follows only
// one process, or if it is in the sandbox of a wrapper already. Otherwise it returns.
[[nodiscard]] ErrorOr<void> ExecWithoutSandboxIfRequested(const TestProgram& tests);

// Gives the world of each test the real corosync.
[[nodiscard]] ErrorOr<void> UseCorosync(const CorosyncSetup& corosync, TestProgram& tests);

// Runs the test program in the sandbox. Returns its exit status, or 128 plus the number of the
// signal that ended it. It is an error if a wrapper exits with 0 without having started a test.
[[nodiscard]] ErrorOr<int> RunTests(const TestProgram& tests, Isolation& isolation);

}  // namespace tools
}  // namespace cmapsim
