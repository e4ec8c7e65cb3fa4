#include "sim/world/world_host.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "sim/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace world {

ErrorOr<std::string> MakeWorldDirectory() {
  std::string path = "/dev/shm/cmapsim-XXXXXX";
  if (mkdtemp(path.data()) == nullptr) return SystemError("making a directory in /dev/shm");
  // Root's programs may become other users, who must be able to enter. For any other caller the
  // directory stays private, because its layers hold copies of the caller's files.
  if (geteuid() == 0) chmod(path.c_str(), 0755);
  return path;
}

bool RemoveTree(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::remove_all(path, error);
  if (!error) return true;
  if (!fs::is_directory(fs::symlink_status(path, error))) return false;
  chmod(path.c_str(), S_IRWXU);
  for (fs::directory_iterator at(path, error), end; at != end; at.increment(error))
    RemoveTree(at->path());
  return rmdir(path.c_str()) == 0;
}

int AboveWorld(int fd) {
  const int above = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, kMemoryFd + 1);
  if (above < 0) return fd;
  close(fd);
  return above;
}

}  // namespace world
}  // namespace cmapsim
