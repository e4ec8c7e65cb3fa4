#include "tools/commands/program/test_program.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>

#include "conformance/programs/runner/program_file.h"
#include "conformance/programs/runner/program_kind.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Behind a wrapper, this variable names a file of the command that has made the sandbox. Its first
// line is the library to preload, and each test program that starts adds a line.
constexpr const char* kWrapperFile = "CMAPSIM_WRAPPER_FILE";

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
  } else {
    variables["CMAPSIM_TESTS"] = "1";
    variables["LD_BIND_NOW"] = "1";  // otherwise the first call of each function allocates memory
    const ProgramKind kind = KindOf(tests.program);
    // Otherwise the allocator reads the clock while it holds a lock, and tests count that call.
    // AddressSanitizer reads this variable too.
    if (kind.seeks_leaks) variables["LSAN_OPTIONS"] += ":allocator_release_to_os_interval_ms=-1";
    std::string& libraries = variables["LD_PRELOAD"];
    libraries = kind.preload_first + tests.preload + (libraries.empty() ? "" : ":" + libraries);
  }
  std::vector<std::string> all;
  for (const auto& [name, value] : variables) {
    all.push_back(std::string(name).append("=").append(value));
  }
  return all;
}

ErrorOr<int> RunInSandbox(const TestProgram& tests, Isolation& isolation) {
  IsolatedStart start;
  start.program = tests.program;
  start.arguments = tests.arguments;
  start.variables = EnvironmentOf(tests);
  if (const auto begun = isolation.Start(start); !begun) return Error(begun.error());
  IsolatedEnd end;
  static_cast<void>(isolation.Ended(end, -1));
  if (auto ran = CheckStarted(tests.program, end); !ran) return Error(ran.error());
  // Print the sandbox's notes only if it has refused a call, because tests may start programs.
  for (const std::string& sentence : end.refused > 0 ? end.told : std::vector<std::string>()) {
    Inform("cmapsim: " + sentence);
  }
  return ShellStatus(end.status);
}

// The wrapper has run before, in a world, and what it did there may keep it from its tests now.
ErrorOr<int> RunWrapper(TestProgram wrapper, Isolation& isolation) {
  std::string path = "/tmp/cmapsim-wrapper-XXXXXX";
  const int fd = mkstemp(path.data());
  if (fd < 0) return SystemError("cannot create a file in /tmp");
  fchmod(fd, S_IRUSR | S_IWUSR);  // whatever the umask is
  close(fd);
  const std::string first_line = wrapper.preload + "\n";
  std::ofstream(path) << first_line;
  wrapper.variables.push_back(std::string(kWrapperFile) + "=" + path);
  auto status = RunInSandbox(wrapper, isolation);
  const bool has_tested = ReadWhole(path).value_or("").size() > first_line.size();
  unlink(path.c_str());
  if (!status || *status != 0 || has_tested) return status;
  return Error(wrapper.arguments.front() +
               " exited with status 0 when cmapsim started it a second time, but did not run a "
               "test program; use --env=CMAPSIM_TESTS=1 to start it only once");
}

}  // namespace

bool IsLibtoolScriptOfTests(const std::string& path) {
  // The third line is "# NAME - temporary wrapper script for .libs/NAME".
  constexpr std::string_view kMark = " - temporary wrapper script for ";
  const std::string head = FirstBytesOf(path, 1024);
  const size_t at = head.find(kMark);
  if (!head.starts_with("#!") || at == head.npos) return false;
  std::string_view rest = std::string_view(head).substr(at + kMark.size());
  return KindOf(std::filesystem::path(path).replace_filename(TakeTo(rest, "\n"))).has_tests;
}

ErrorOr<std::string> FindTestHost() {
  const char* const file = std::getenv(kWrapperFile);
  if (file == nullptr) return FindPreload(kTestHost);
  std::string library = FirstLineOf(file);
  if (!library.empty()) return library;
  return Error(std::string(kWrapperFile) + "=" + file +
               ": cannot read the file, which exists only while the `cmapsim run` that created it "
               "is running");
}

ErrorOr<void> ExecWithoutSandboxIfRequested(const TestProgram& tests) {
  const char* const file = std::getenv(kWrapperFile);
  if (file == nullptr && std::getenv("CMAPSIM_NO_FORK") == nullptr) return {};
  if (file != nullptr && !tests.is_wrapper)
    std::ofstream(file, std::ios::app) << tests.program << '\n';
  ResetSignals();
  execve(tests.program.c_str(), Pointers(tests.arguments).data(),
         Pointers(EnvironmentOf(tests)).data());
  return SystemError("cannot start " + tests.program);
}

ErrorOr<void> UseCorosync(const CorosyncSetup& corosync, TestProgram& tests) {
  if (std::getenv("CMAPSIM_NO_FORK") != nullptr) {
    return Error(
        "CMAPSIM_NO_FORK works only with the simulated service; unset it, or omit --corosync");
  }
  for (const std::string& variable : VariablesOf(corosync)) tests.variables.push_back(variable);
  return {};
}

ErrorOr<int> RunTests(const TestProgram& tests, Isolation& isolation) {
  return tests.is_wrapper ? RunWrapper(tests, isolation) : RunInSandbox(tests, isolation);
}

}  // namespace tools
}  // namespace cmapsim
