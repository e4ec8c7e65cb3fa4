#include "sim/world/files/layer_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "sim/world/kernel/shared/config.h"
#include "sim/world/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace world {
namespace {

namespace fs = std::filesystem;

constexpr char kFirstNode[] = "/0";

// Hard-links the tree `from` to `to`. `path` is the name that programs have for both.
ErrorOr<void> LinkTree(const std::string& from, const std::string& to, const std::string& path) {
  struct stat status = {};
  if (path == "/dev/shm" || path == kSpareDirectory || lstat(from.c_str(), &status) != 0) return {};
  if (!S_ISDIR(status.st_mode)) {
    return link(from.c_str(), to.c_str()) == 0 ? ErrorOr<void>() : SystemError("linking " + from);
  }
  if ((mkdir(to.c_str(), 0) != 0 && errno != EEXIST) || chmod(to.c_str(), S_IRWXU) != 0)
    return SystemError("creating " + to);
  std::error_code error;
  for (fs::directory_iterator at(from, error), end; at != end; at.increment(error)) {
    const std::string name = "/" + at->path().filename().string();
    if (auto linked = LinkTree(from + name, to + name, path + name); !linked) return linked;
  }
  chmod(to.c_str(), status.st_mode);
  return {};
}

}  // namespace

std::string PathAfterRun(const std::string& directory, const std::string& path) {
  fs::path in_layer = directory + kFirstNode;
  for (const fs::path& part : fs::path(path).relative_path()) {
    std::error_code error;
    const fs::file_status status = fs::symlink_status(in_layer /= part, error);
    if (!fs::exists(status))
      return fs::is_symlink(in_layer.parent_path() += kOpaque, error) ? "" : path;
    if (fs::is_symlink(status)) return {};
  }
  return in_layer;
}

ErrorOr<void> LinkFiles(const std::string& from, const std::string& to) {
  return LinkTree(from + kFirstNode, to + kFirstNode, "");
}

}  // namespace world
}  // namespace cmapsim
