#include "sim/world/world_host.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace world {

ErrorOr<std::string> MakeWorldDirectory() {
  std::string path = "/dev/shm/cmapsim-XXXXXX";
  if (mkdtemp(path.data()) == nullptr) return SystemError("making a folder in /dev/shm");
  chmod(path.c_str(), 01777);  // as /dev/shm
  return path;
}

int AboveWorld(int fd) {
  const int above = fd < 0 ? -1 : fcntl(fd, F_DUPFD_CLOEXEC, kMemoryFd + 1);
  if (above < 0) return fd;
  close(fd);
  return above;
}

}  // namespace world
}  // namespace cmapsim
