// How a program is started in a sandbox (isolation/isolation.h), and how it has ended there.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace cmapsim {
inline namespace sandbox {

// The command line, environment and descriptors of a program to start in the sandbox.
struct IsolatedStart {
  std::string program;                 // a path
  std::vector<std::string> arguments;  // argv[0] is the first
  std::vector<std::string> variables;  // the whole environment: "NAME=value"
  // This process's descriptors and the numbers under which the program has them: at most 15,
  // each below 200. The program also has the descriptors that this process was started with.
  std::vector<std::pair<int, int>> descriptors = {};
};

// How a program in the sandbox has ended, and what the sandbox has refused it.
struct IsolatedEnd {
  int status = 0;           // as from wait
  int execution_error = 0;  // the errno if the program could not be executed
  uint64_t refused = 0;     // refused calls, which tried to reach a corosync
  bool lost =
      false;  // the sandbox was killed, and the program with it: nothing of the above is known
  std::vector<std::string> told;  // sentences for the user
};

}  // namespace sandbox
}  // namespace cmapsim
