#include "tools/commands/program/test_program.h"

#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>

#include "conformance/report/terminal/wrap.h"
#include "tools/commands/program/program_kind.h"

namespace cmapsim::inline tools {
namespace {

std::vector<std::string> EnvironmentOf(const TestProgram& tests) {
  std::map<std::string, std::string> variables;
  const auto add = [&variables](const std::string& variable) {
    const size_t end = variable.find('=');
    if (end != variable.npos) variables[variable.substr(0, end)] = variable.substr(end + 1);
  };
  for (char** each = environ; *each != nullptr; ++each) add(*each);
  for (const std::string& variable : tests.variables) add(variable);
  variables["CMAPSIM_TESTS"] = "1";
  variables["LD_BIND_NOW"] = "1";  // otherwise the first call of each function allocates memory
  std::string& libraries = variables["LD_PRELOAD"];
  libraries = KindOf(tests.program).preload_first + tests.preload +
              (libraries.empty() ? "" : ":" + libraries);
  std::vector<std::string> all;
  for (const auto& [name, value] : variables) {
    all.push_back(std::string(name).append("=").append(value));
  }
  return all;
}

std::vector<std::string> WithName(const TestProgram& tests) {
  std::vector<std::string> arguments = {tests.name};
  arguments.insert(arguments.end(), tests.arguments.begin(), tests.arguments.end());
  return arguments;
}

std::vector<char*> Pointers(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

}  // namespace

ErrorOr<void> BecomeForDebugger(const TestProgram& tests) {
  if (std::getenv("CMAPSIM_NO_FORK") == nullptr) return {};
  std::vector<std::string> arguments = WithName(tests);
  std::vector<std::string> environment = EnvironmentOf(tests);
  execve(tests.program.c_str(), Pointers(arguments).data(), Pointers(environment).data());
  return SystemError("cannot start " + tests.program);
}

ErrorOr<int> RunTests(const TestProgram& tests, Isolation& isolation) {
  IsolatedStart start;
  start.program = tests.program;
  start.arguments = WithName(tests);
  start.variables = EnvironmentOf(tests);
  start.forks_runs = true;
  if (const auto pid = isolation.Start(start); !pid) return Error(pid.error());
  IsolatedEnd end;
  static_cast<void>(isolation.Ended(end, -1));
  if (end.lost) {
    return Error("the keeper of the sandbox was killed, and " + tests.program +
                 " with it; run it again");
  }
  if (end.execution_error != 0) {
    return Error("cannot start " + tests.program + ": " + std::strerror(end.execution_error));
  }
  // Prints these only if a call was refused, because tests may start programs.
  for (const std::string& sentence : end.refused > 0 ? end.told : std::vector<std::string>()) {
    Inform("cmapsim: " + sentence);
  }
  constexpr int kSignalled = 128;
  return WIFSIGNALED(end.status) ? kSignalled + WTERMSIG(end.status) : WEXITSTATUS(end.status);
}

}  // namespace cmapsim::tools
