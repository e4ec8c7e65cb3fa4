#include "tools/commands/core/target/own_command.h"

#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "sim/core/machine/runfiles.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kOwnName = "cmapsim";

std::string FirstLine(const std::string& text) { return text.substr(0, text.find('\n')); }

}  // namespace

std::string ShellWordForCommand(const std::string& argv0, std::string_view path) {
  if (argv0.find('/') == std::string::npos) return std::string(kOwnName);
  std::error_code error;
  while (!path.empty()) {
    const std::filesystem::path found = std::filesystem::path(TakeTo(path, ":")) / kOwnName;
    if (!std::filesystem::exists(found, error)) continue;
    // Only the first match in PATH counts, because a shell would run that one.
    if (std::filesystem::equivalent(found, argv0, error)) return std::string(kOwnName);
    break;
  }
  return ShellWord(std::filesystem::absolute(argv0, error).lexically_normal().string());
}

std::string OptionWord(const std::string& name, const std::string& value) {
  return value.empty() ? "" : " " + name + "=" + ShellWord(value);
}

std::string PathOptionWord(const std::string& name, const std::string& path) {
  return path.empty() ? "" : OptionWord(name, std::filesystem::absolute(path).lexically_normal());
}

// BASE/execroot/NAME/bazel-out/CONFIGURATION/bin/tools/cmapsim; BASE/DO_NOT_BUILD_HERE names the
// sources.
std::string SourceDirectoryOf(const std::string& built) {
  constexpr std::string_view kDirectory = "execroot";
  const size_t base = built.rfind("/" + std::string(kDirectory) + "/");
  if (base == std::string::npos || built.find("/bin/external/", base) != std::string::npos)
    return {};
  return FirstLineOf(built.substr(0, base) + "/DO_NOT_BUILD_HERE");
}

std::string CommitOfBuild() {
  if (const char* said = std::getenv("CMAPSIM_COMMIT"); said != nullptr) return said;
  if (const auto file = FindShippedFile("commit")) return FirstLineOf(*file);
  const std::string self = OwnExecutable();
  const std::string sources = SourceDirectoryOf(self);
  struct stat status = {};
  if (sources.empty() || stat(self.c_str(), &status) != 0) return {};
  const std::string then = "HEAD@{" + std::to_string(status.st_mtim.tv_sec) + " +0000}";
  return FirstLine(
      OutputOf({"git", "-C", sources, "rev-parse", "--short", "--verify", "--quiet", then})
          .value_or(""));
}

}  // namespace tools
}  // namespace cmapsim
