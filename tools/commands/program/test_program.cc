#include "tools/commands/program/test_program.h"

#include <unistd.h>

#include <cstdlib>
#include <map>

#include "conformance/programs/runner/executable.h"
#include "conformance/programs/runner/program_kind.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr const char* kInSandbox = "CMAPSIM_IN_SANDBOX";

std::vector<std::string> EnvironmentOf(const TestProgram& tests) {
  std::map<std::string, std::string> variables;
  const auto add = [&variables](const std::string& variable) {
    const size_t end = variable.find('=');
    if (end != variable.npos) variables[variable.substr(0, end)] = variable.substr(end + 1);
  };
  for (char** each = environ; *each != nullptr; ++each) add(*each);
  for (const std::string& variable : tests.variables) add(variable);
  if (tests.is_wrapper) {
    variables["CMAPSIM"] = OwnExecutable();
    variables[kInSandbox] = "1";
  } else {
    variables["CMAPSIM_TESTS"] = "1";
    variables["LD_BIND_NOW"] = "1";  // otherwise the first call of each function allocates memory
    std::string& libraries = variables["LD_PRELOAD"];
    libraries = KindOf(tests.program).preload_first + tests.preload +
                (libraries.empty() ? "" : ":" + libraries);
  }
  std::vector<std::string> all;
  for (const auto& [name, value] : variables) {
    all.push_back(std::string(name).append("=").append(value));
  }
  return all;
}

}  // namespace

ErrorOr<void> BecomeWithoutSandbox(const TestProgram& tests) {
  if (std::getenv("CMAPSIM_NO_FORK") == nullptr && std::getenv(kInSandbox) == nullptr) return {};
  execve(tests.program.c_str(), Pointers(tests.arguments).data(),
         Pointers(EnvironmentOf(tests)).data());
  return SystemError("cannot start " + tests.program);
}

ErrorOr<void> UseCorosync(const CorosyncSetup& corosync, TestProgram& tests) {
  if (std::getenv("CMAPSIM_NO_FORK") != nullptr) {
    return Error(
        "CMAPSIM_NO_FORK: is for the simulated service; unset it, or leave --corosync out");
  }
  for (const std::string& variable : VariablesOf(corosync)) tests.variables.push_back(variable);
  return {};
}

ErrorOr<int> RunTests(const TestProgram& tests, Isolation& isolation) {
  IsolatedStart start;
  start.program = tests.program;
  start.arguments = tests.arguments;
  start.variables = EnvironmentOf(tests);
  if (const auto begun = isolation.Start(start); !begun) return Error(begun.error());
  IsolatedEnd end;
  static_cast<void>(isolation.Ended(end, -1));
  if (auto ran = CheckStarted(tests.program, end); !ran) return Error(ran.error());
  // Prints these only if a call was refused, because tests may start programs.
  for (const std::string& sentence : end.refused > 0 ? end.told : std::vector<std::string>()) {
    Inform("cmapsim: " + sentence);
  }
  return ShellStatus(end.status);
}

}  // namespace tools
}  // namespace cmapsim
