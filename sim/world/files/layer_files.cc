#include "sim/world/files/layer_files.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "sim/kernel/shared/config.h"

namespace cmapsim {
inline namespace world {
namespace {

namespace fs = std::filesystem;

constexpr char kFirstNode[] = "/0";

ErrorOr<void> LinkTree(const std::string& from, const std::string& to,
                       const std::string& left_out) {
  struct stat status = {};
  if (from == left_out || lstat(from.c_str(), &status) != 0) return {};
  if (!S_ISDIR(status.st_mode)) {
    return link(from.c_str(), to.c_str()) == 0 ? ErrorOr<void>() : SystemError("linking " + from);
  }
  if (mkdir(to.c_str(), S_IRWXU) != 0) return SystemError("making " + to);
  std::error_code error;
  for (fs::directory_iterator at(from, error), end; at != end; at.increment(error)) {
    if (auto linked = LinkTree(at->path(), to / at->path().filename(), left_out); !linked)
      return linked;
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
  return LinkTree(from + kFirstNode, to + kFirstNode, from + kFirstNode + "/dev/shm");
}

}  // namespace world
}  // namespace cmapsim
