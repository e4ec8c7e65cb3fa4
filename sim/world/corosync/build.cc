#include "sim/world/corosync/build.h"

#include <fcntl.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <string_view>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/corosync/build_tree.h"
#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace corosync {
namespace {

std::string EncryptionFor(const std::string& daemon, const std::string& libraries) {
  // Only a daemon that enforces encryption contains this word, which `corosync -v` prints.
  if (ReadWhole(daemon).value_or("").find(" enforce_encryption") == std::string::npos) return {};
  std::string lines(kWithEncryption);
  // corosync's default crypto model is nss. If knet lacks nss, choose the first available model.
  const std::string said =
      OutputOf({daemon, "-v"}, VariablesOfBuild(libraries, BuildUser::kDaemon)).value_or("");
  constexpr std::string_view kModels = "Available crypto models: ";
  const size_t at = said.find(kModels);
  if (at == said.npos) return lines;
  std::string_view rest = std::string_view(said).substr(at + kModels.size());
  std::string_view models = TakeTo(rest, "\n");
  if (models.empty() || (" " + std::string(models)).find(" nss") != std::string::npos) return lines;
  return lines.append("  crypto_model: ").append(TakeTo(models, " ")).append("\n");
}

}  // namespace

ErrorOr<CorosyncBuild> FindCorosyncBuild(const std::string& name, const std::string& option) {
  CorosyncBuild build = {.daemon = name};
  if (IsDirectory(name)) {
    const BuildTree tree = LookIntoTree(name);
    if (tree.daemon.empty()) {
      return Error(option + "=" + name + ": there is no daemon in this directory; looked for " +
                   PlacesOfDaemon() +
                   "; build corosync with make, or pass the path of the executable");
    }
    build.daemon = tree.daemon;
    build.libraries = tree.directories;
    build.tools = tree.tools;
  } else if (name == kMachinesCorosync) {
    const auto found = FindCorosync();
    if (!found) {
      return Error(
          option +
          ": corosync is not installed; install the package corosync (first run `systemctl mask "
          "corosync` to keep the daemon from starting), or select a build with " +
          option + "=BUILD");
    }
    build.daemon = *found;
  } else if (access(name.c_str(), X_OK) != 0) {
    return SystemError(option + "=" + name);
  }
  build.encryption = EncryptionFor(build.daemon, build.libraries);
  return build;
}

std::optional<std::string> FindCorosync() {
  return FindInPath("corosync", ":/usr/sbin:/usr/local/sbin");
}

void UseLibraries(const std::string& library_dir) {
  unsetenv("LD_PRELOAD");
  unsetenv("LD_BIND_NOW");
  if (library_dir.empty()) {
    unsetenv("LD_LIBRARY_PATH");
  } else {
    setenv("LD_LIBRARY_PATH", library_dir.c_str(), 1);
  }
}

ErrorOr<std::string> CorosyncVersion(const std::string& binary, const std::string& library_dir) {
  std::array<int, 2> output;
  if (pipe2(output.data(), O_CLOEXEC) != 0) return Error("cannot create a pipe");
  std::vector<std::string> variables = VariablesOfBuild(library_dir, BuildUser::kDaemon);
  const pid_t pid = fork();
  if (pid == 0) {
    UseLibraries(library_dir);
    for (std::string& variable : variables) putenv(variable.data());
    dup2(output[1], STDOUT_FILENO);
    dup2(output[1], STDERR_FILENO);
    // Set a time limit, because a wrapper script may ignore -v and never end.
    constexpr unsigned kMostSeconds = 20;
    alarm(kMostSeconds);
    execl(binary.c_str(), "corosync", "-v", nullptr);
    _exit(127);
  }
  close(output[1]);
  const std::string text = ReadAll(output[0]).value_or("");
  close(output[0]);
  if (pid > 0) AwaitEnd(pid);
  // The output looks like: Corosync Cluster Engine, version '3.1.7'
  constexpr std::string_view kBefore = "version '";
  const size_t begin = text.find(kBefore);
  const size_t end = begin == std::string::npos ? begin : text.find('\'', begin + kBefore.size());
  if (end == std::string::npos) {
    return Error(binary + " -v did not print a version" +
                 (text.empty() ? "; check that the file exists and is executable" : ": " + text));
  }
  return text.substr(begin + kBefore.size(), end - begin - kBefore.size());
}

}  // namespace corosync
}  // namespace cmapsim
