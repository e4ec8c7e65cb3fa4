#include "sim/world/corosync/local/daemon_places.h"

#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cctype>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <string_view>
#include <system_error>

#include "sim/core/files/elf_header.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/world/sandbox/namespaces.h"

namespace cmapsim {
inline namespace corosync {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kLockFile = "/run/corosync.pid";

// Finds the path of the lock file, which is a string constant of the program.
std::string LockDirectoryIn(std::string_view program) {
  const size_t end = program.find(kLockFile.data(), 0, kLockFile.size() + 1);  // with its NUL
  if (end == std::string_view::npos) return {};
  size_t begin = end;
  while (begin > 0 && std::isprint(static_cast<unsigned char>(program[begin - 1])) != 0) --begin;
  const std::string_view text = program.substr(begin, end - begin);
  const size_t slash = text.find('/');
  if (slash == std::string_view::npos) return "/run";
  return std::string(text.substr(slash)) + "/run";
}

// Tries the programs whose absolute paths are words of the script, in order.
std::string LockDirectoryOfScript(std::string_view script) {
  constexpr std::string_view kBetween = " \t\n\"'`;|&()=$";
  while (!script.empty()) {
    const std::string word(TakeTo(script, kBetween));
    std::error_code error;
    if (!word.starts_with('/') || !fs::is_regular_file(word, error)) continue;
    const std::string program = ReadWhole(word).value_or("");
    if (!ElfHeaderIn(program)) continue;
    if (std::string directory = LockDirectoryIn(program); !directory.empty()) return directory;
  }
  return {};
}

bool IsIn(const fs::path& path, const std::string& directory) {
  const std::string text = path.string();
  return text == directory || text.starts_with(directory + "/");
}

// Makes `entry` appear in `directory` as well.
ErrorOr<void> BindInto(const fs::path& entry, const fs::path& directory) {
  const fs::path place = directory / entry.filename();
  std::error_code error;
  if (fs::is_symlink(fs::symlink_status(entry, error))) {
    fs::copy_symlink(entry, place, error);
    return {};
  }
  if (fs::is_directory(entry, error)) {
    fs::create_directory(place, error);
  } else {
    std::ofstream(place).close();
  }
  if (mount(entry.c_str(), place.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0) return {};
  // Ignore an entry that another process has deleted meanwhile.
  if (errno == ENOENT) return {};
  return SystemError("binding " + entry.string());
}

// Makes `shadow` a directory that shows all entries of `original` and can get more.
ErrorOr<void> MakeShadow(const fs::path& original, const fs::path& shadow) {
  std::error_code error;
  fs::create_directories(shadow, error);
  if (auto mounted = MountTmpfs(shadow.c_str(), "mode=755"); !mounted) return mounted;
  for (const auto& entry : fs::directory_iterator(original, error)) {
    if (auto bound = BindInto(entry.path(), shadow); !bound) return bound;
  }
  return {};
}

// Returns the nearest existing directory above `path`, as a canonical path.
fs::path NearestExistingAncestor(fs::path path) {
  std::error_code error;
  while (path.has_relative_path() && !fs::is_directory(path, error)) path = path.parent_path();
  return path;
}

ErrorOr<void> CreateInShadowDirectory(const fs::path& directory, const fs::path& above,
                                      const std::string& scratch) {
  std::error_code error;
  const fs::path real = fs::canonical(above, error);
  const fs::path rest = directory.lexically_relative(above);
  const fs::path shadow = fs::path(scratch) / "places";
  if (auto made = MakeShadow(real, shadow); !made) return made;
  fs::create_directories(shadow / rest, error);
  if (error) return Error("creating " + directory.string() + ": " + error.message());
  if (real == "/") {
    if (chroot(shadow.c_str()) == 0 && chdir("/") == 0) return {};
    return SystemError("chroot");
  }
  if (mount(shadow.c_str(), real.c_str(), nullptr, MS_MOVE, nullptr) == 0) return {};
  return SystemError("moving a mount to " + real.string());
}

}  // namespace

std::string LockDirectory(const std::string& program) {
  const std::string bytes = ReadWhole(program).value_or("");
  return bytes.starts_with("#!") ? LockDirectoryOfScript(bytes) : LockDirectoryIn(bytes);
}

ErrorOr<void> MakeOwnDirectory(const std::string& directory, const std::string& scratch) {
  std::error_code error;
  const fs::path wanted = fs::path(directory).lexically_normal();
  const fs::path above = NearestExistingAncestor(wanted);
  const fs::path real = fs::canonical(above, error);
  if (error) return Error("resolving " + above.string() + ": " + error.message());
  if (IsIn(real, "/run")) {
    fs::create_directories(wanted, error);
    return {};
  }
  if (unshare(CLONE_NEWNS) != 0) return SystemError("unshare");
  if (mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0) {
    return SystemError("making the mounts private");
  }
  if (above != wanted) return CreateInShadowDirectory(wanted, above, scratch);
  return MountTmpfs(real.c_str(), "mode=755");
}

}  // namespace corosync
}  // namespace cmapsim
