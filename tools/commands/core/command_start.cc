#include "tools/commands/core/command_start.h"

#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <unordered_set>

#include "sim/core/machine/runfiles.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "sim/host/process/imports.h"
#include "sim/host/process/interposers.h"
#include "sim/world/nesting/nesting.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The word itself, unless it names an example that only the installation has.
std::string ShippedPathOrWord(const std::string& word) {
  if (!word.starts_with("fixtures/") || access(word.c_str(), F_OK) == 0) return word;
  const auto shipped = FindShippedFile(word);
  std::error_code error;
  return shipped ? std::filesystem::canonical(*shipped, error).string() : word;
}

// The same for each word of a shell's command.
std::string CommandWithShippedPaths(std::string_view command) {
  std::string changed;
  while (!command.empty()) {
    const std::string word(command.substr(0, std::max<size_t>(command.find(' '), 1)));
    const std::string path = ShippedPathOrWord(word);
    changed += path == word ? word : ShellWord(path);
    command.remove_prefix(word.size());
  }
  return changed;
}

void AddSystemDirectoriesToPath() {
  std::string path = OwnVariable("PATH");
  for (const std::string directory :
       {"/usr/local/sbin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"}) {
    if ((":" + path + ":").find(":" + directory + ":") != std::string::npos) continue;
    path += (path.empty() ? "" : ":") + directory;
  }
  setenv("PATH", path.c_str(), 1);
}

// In a build of cmapsim itself with AddressSanitizer, some functions are the sanitizer's.
#if defined(__SANITIZE_ADDRESS__)
constexpr bool kIsSanitized = true;
#else
constexpr bool kIsSanitized = false;
#endif

ErrorOr<void> CheckInterposedExports(std::string_view place, const std::string& path) {
  if (InterceptedBy(place).empty()) return {};
  if (auto outside = CheckOutsideWorld(); !outside) return outside;
  // Also check the library that this worker will later find and load by itself.
  const std::string_view further = place == kSimulatedWorker ? kGuestWorker
                                   : place == kLiveWorker    ? kServiceShim
                                                             : "";
  if (const auto found = further.empty() ? std::nullopt : FindShippedFile(further)) {
    if (auto checked = CheckInterposedExports(further, *found); !checked) return checked;
  }
  const auto symbols = ReadDynamicSymbols(path);
  if (!symbols) return Error(symbols.error() + "; reinstall cmapsim");
  std::unordered_set<std::string_view> exports;
  for (size_t i = 0; i < symbols->exports.size(); ++i) {
    // Count only unversioned symbols, because a versioned one does not interpose libc's function.
    if (symbols->versions_of_exports[i].empty()) exports.insert(symbols->exports[i]);
  }
  return CheckInterposer(place, std::filesystem::path(path).lexically_normal(),
                         [&](const std::string& name) { return exports.contains(name); });
}

}  // namespace

ErrorOr<void> CheckOutsideWorld() {
  if (!cmapsim_is_in_world()) return {};
  return Error(
      "this command is running inside the world of another cmapsim command, and worlds cannot be "
      "nested; remove one of the two commands");
}

std::vector<std::string> WithShippedExamples(std::vector<std::string> arguments) {
  const auto takes_command = [](std::string_view option) {
    return option == "--driver" || option == "--service-command";
  };
  bool of_program = false;
  std::string_view before;
  for (std::string& word : arguments) {
    const size_t equals = word.find('=');
    if (of_program) {
      word = ShippedPathOrWord(word);
    } else if (takes_command(before)) {
      word = CommandWithShippedPaths(word);
    } else if (equals != word.npos && takes_command(word.substr(0, equals))) {
      word = word.substr(0, equals + 1) + CommandWithShippedPaths(word.substr(equals + 1));
    }
    of_program = of_program || word == "--";
    before = word;
  }
  return arguments;
}

void StartCommand(const char* argv0) {
  ReserveStandardDescriptors();
  RememberCommand(argv0, kIsSanitized ? nullptr : &CheckInterposedExports);
  AddSystemDirectoriesToPath();
  // If the caller ignores SIGCHLD, Linux discards the exit statuses of this process's children.
  std::signal(SIGCHLD, SIG_DFL);
}

}  // namespace tools
}  // namespace cmapsim
