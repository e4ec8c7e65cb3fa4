#include "sim/core/machine/runfiles.h"

#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <mutex>
#include <system_error>
#include <vector>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace core {
namespace {

FileCheck g_file_check = nullptr;

std::string& RememberedCommand() {
  static std::string command;
  return command;
}

std::string DirectoryOf(const std::string& path) {
  const size_t slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, slash);
}

std::vector<std::string> Roots() {
  std::string own = OwnExecutable();
  if (own.empty()) own = RememberedCommand();
  std::vector<std::string> roots = {DirectoryOf(own) + "/..", own + ".runfiles/cmapsim"};
  // Skip a name without a slash: it was found in PATH, and does not give the directory.
  const std::string& called = RememberedCommand();
  if (called.find('/') != std::string::npos) {
    roots.push_back(DirectoryOf(called) + "/..");
    roots.push_back(called + ".runfiles/cmapsim");
  }
  return roots;
}

std::optional<std::string> FindBelowRoots(std::string_view place, int mode) {
  for (const std::string& root : Roots()) {
    std::string path = root + "/" + std::string(place);
    if (IsFile(path, mode)) return path;
  }
  return std::nullopt;
}

ErrorOr<std::string> FindFileWithAccess(std::string_view place, int mode) {
  const auto found = FindBelowRoots(place, mode);
  if (!found) {
    return Error("missing file: " + std::string(place) + ", expected under " + Roots()[0] +
                 "; reinstall cmapsim, or build it with: bazel build //tools:cmapsim");
  }
  if (g_file_check == nullptr) return *found;
  return g_file_check(place, *found).map([&] { return *found; });
}

// LD_PRELOAD takes blanks and colons for separators, and has no quotes. So a library whose path has
// one gets a link in a temporary directory, until the command ends.
class PlainNames {
 public:
  ~PlainNames() {
    std::error_code error;
    if (getpid() == owner_) std::filesystem::remove_all(directory_, error);
  }

  ErrorOr<std::string> Of(const std::string& path) {
    const std::lock_guard lock(mutex_);
    const std::string problem = path +
                                ": cannot preload this library, because its path contains a space "
                                "or a colon and a link to it cannot be created in /tmp";
    if (owner_ == 0) {
      if (mkdtemp(directory_.data()) == nullptr) return SystemError(problem);
      owner_ = getpid();
      chmod(directory_.c_str(), 0755);  // a program may become another user
    }
    // Link the whole directory, because the library finds other files relative to its own path.
    const std::string name = path.substr(path.rfind('/'));
    const std::string link = directory_ + name + ".in";
    if (symlink(DirectoryOf(path).c_str(), link.c_str()) != 0 && errno != EEXIST)
      return SystemError(problem);
    return link + name;
  }

 private:
  std::mutex mutex_;
  std::string directory_ = "/tmp/cmapsim-XXXXXX";
  pid_t owner_ = 0;
};

}  // namespace

void RememberCommand(const char* argv0, FileCheck check) {
  RememberedCommand() = argv0 == nullptr ? "" : argv0;
  g_file_check = check;
}

std::string OwnExecutable() {
  std::array<char, PATH_MAX> path;
  const ssize_t n = readlink("/proc/self/exe", path.data(), path.size());
  return n > 0 ? std::string(path.data(), static_cast<size_t>(n)) : std::string();
}

ErrorOr<std::string> FindWorker(std::string_view place) { return FindFileWithAccess(place, X_OK); }

std::string RootOfFile(const std::string& path, std::string_view place) {
  std::string root = DirectoryOf(path);
  std::error_code error;
  for (const char each : place) root += each == '/' ? "/.." : "";
  return std::filesystem::canonical(root, error);
}

std::optional<std::string> FindShippedFile(std::string_view place) {
  return FindBelowRoots(place, R_OK);
}

ErrorOr<std::string> FindPreload(std::string_view place) {
  auto found = FindFileWithAccess(place, R_OK);
  if (!found) return found;
  const std::unique_ptr<char, decltype(&std::free)> absolute(realpath(found->c_str(), nullptr),
                                                             &std::free);
  const std::string path = absolute ? std::string(absolute.get()) : *found;
  static PlainNames names;
  const bool is_plain = !path.ends_with(".so") || path.find_first_of(" :") == std::string::npos;
  return is_plain ? path : names.Of(path);
}

}  // namespace core
}  // namespace cmapsim
