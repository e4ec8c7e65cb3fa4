#include "tools/commands/core/target/identity.h"

#include <sys/utsname.h>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <span>
#include <utility>
#include <vector>

#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build.h"
#include "tools/commands/core/target/library.h"
#include "tools/commands/core/target/own_command.h"
#include "tools/commands/core/version.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Libraries that belong to corosync, by the beginning of their file's name.
constexpr std::string_view kShown[] = {"libqb", "libcorosync_common", "libknet"};
constexpr std::string_view kShownOfPrograms[] = {"libcmap", "libqb", "libcorosync_common"};
constexpr std::string_view kShownOfDaemons[] = {
    "libknet",      "libqb",         "libcorosync_common", "libcmap",
    "libcpg",       "libquorum",     "libvotequorum",      "libcfg",
    "libcrmcommon", "libcrmcluster", "libpacemaker",       "libpe_status",
    "libstonithd"};

constexpr std::string_view kService = "service";
constexpr std::string_view kFileOfService = "file of service";

// The libraries of `shown` that `file` loads, each with its role.
std::vector<FileIdentity> LibrariesOf(const std::string& file, const std::string& directories,
                                      std::span<const std::string_view> shown = kShown) {
  std::vector<FileIdentity> found;
  for (LinkedLibrary& library : LinkedLibraries(file, directories, shown)) {
    found.push_back({.role = std::move(library.name), .path = std::move(library.path)});
  }
  return found;
}

std::string KernelName() {
  utsname name = {};
  if (uname(&name) != 0) return "unknown kernel";
  return std::string(name.sysname) + " " + name.release + " " + name.machine;
}

void AddVersionsAndHashes(std::span<FileIdentity> files) {
  std::vector<std::string> paths;
  for (const FileIdentity& file : files) paths.push_back(file.path);
  const std::vector<std::string> versions = PackageVersions(paths);
  for (size_t i = 0; i < files.size(); ++i) {
    files[i].version = versions[i];
    files[i].sha256 = FileSha256(paths[i]);
  }
}

}  // namespace

std::vector<FileIdentity> FilesOfCommand(const std::string& command) {
  std::vector<FileIdentity> files;
  for (std::string& word : SplitWords(command)) {
    const bool program = files.empty();
    if (program && word.find('=') != std::string::npos) continue;  // skip NAME=VALUE
    if (program && word.find('/') == std::string::npos) word = FindInPath(word, "").value_or(word);
    std::error_code error;
    if (!std::filesystem::is_regular_file(word, error)) continue;
    files.push_back({.role = std::string(program ? kService : kFileOfService),
                     .path = std::filesystem::absolute(word, error)});
  }
  return files;
}

FileIdentity HashedFile(const std::string& role, const std::string& path) {
  return {role, std::filesystem::absolute(path).lexically_normal(), "", FileSha256(path)};
}

void AddDaemon(const std::string& role, const std::string& path, const std::string& directories,
               Identity& identity) {
  identity.files.push_back(HashedFile(role, path));
  for (const FileIdentity& library : LibrariesOf(path, directories, kShownOfDaemons)) {
    const FileIdentity* const other = identity.Find(library.role);
    if (other != nullptr && other->path == library.path) continue;
    identity.files.push_back(
        HashedFile(library.role + (other == nullptr ? "" : " of " + role), library.path));
  }
}

Identity IdentityWithoutFiles() {
  return {.kernel = KernelName(),
          .version = std::string(kVersion),
          .commit = CommitOfBuild(),
          .command = {}};
}

Identity IdentityOfProgram(const std::string& program) {
  Identity identity = IdentityWithoutFiles();
  identity.files = LibrariesOf(program, OwnVariable("LD_LIBRARY_PATH"), kShownOfPrograms);
  identity.files.insert(identity.files.begin(), {.role = "program", .path = program});
  AddVersionsAndHashes(identity.files);
  return identity;
}

Identity IdentityOf(const TestSetup& setup, bool live) {
  Identity identity = IdentityWithoutFiles();
  std::vector<FileIdentity>& files = identity.files;
  if (!setup.driver.empty()) {
    files.push_back({.role = "driver", .path = setup.driver, .sha256 = setup.library.sha256});
    return identity;
  }
  files.push_back({.role = "libcmap", .path = setup.library.path});
  const std::string directories =
      DirectoriesOfLibrary(setup.library.path, setup.library.libqb_directory);
  std::ranges::move(LibrariesOf(setup.library.path, directories), std::back_inserter(files));
  if (!setup.service_command.empty()) {
    std::ranges::move(FilesOfCommand(setup.service_command), std::back_inserter(files));
  } else if (live) {
    files.push_back({.role = "corosync", .path = setup.corosync});
    for (FileIdentity& file : LibrariesOf(setup.corosync, setup.corosync_library_dir)) {
      const FileIdentity* other = identity.Find(file.role);
      if (other != nullptr && other->path == file.path) continue;
      if (file.role == "libknet" && IsOfSystem(file.path)) continue;
      file.role += " of corosync";
      files.push_back(std::move(file));
    }
  }
  // The set-up already has the version and the hash of the library.
  files[0].version = setup.library.version;
  files[0].sha256 = setup.library.sha256;
  AddVersionsAndHashes(std::span(files).subspan(1));
  for (FileIdentity& file : files) {
    if (file.role == kService && !setup.service.version.empty()) {
      file.version = setup.service.version;
    }
    if (file.role != "corosync") continue;
    file.version = CorosyncVersion(file.path, setup.corosync_library_dir).value_or(file.version);
  }
  return identity;
}

}  // namespace tools
}  // namespace cmapsim
