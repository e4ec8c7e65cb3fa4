#include "conformance/programs/runner/inherited.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "sim/world/bounds.h"

namespace cmapsim {
inline namespace programs {

std::vector<std::pair<int, int>> StandInsForInherited(const std::vector<std::string>& arguments) {
  constexpr int kHighest = 1023;
  constexpr size_t kMostStandIns = 8;  // a message to the launcher has space for 16 descriptors
  static const int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);
  std::vector<std::pair<int, int>> stand_ins;
  std::vector<int> files;
  for (int fd = 3; fd <= kHighest && nothing >= 0 && stand_ins.size() < kMostStandIns; ++fd) {
    struct stat status = {};
    const bool belongs_to_world = fd >= kFirstOwnFd && fd <= kMemoryFd;
    if (belongs_to_world || fcntl(fd, F_GETFD) != 0 || fstat(fd, &status) != 0) continue;
    const bool reads = (fcntl(fd, F_GETFL) & O_ACCMODE) == O_RDONLY;
    const bool is_named = std::ranges::any_of(arguments, [fd](const std::string& argument) {
      return argument.ends_with("/fd/" + std::to_string(fd));
    });
    if (!reads || (S_ISFIFO(status.st_mode) && !is_named)) stand_ins.emplace_back(nothing, fd);
    if (reads && S_ISREG(status.st_mode)) files.push_back(fd);
  }
  for (const int fd : files) {
    if (stand_ins.size() < kMostStandIns) stand_ins.emplace_back(fd, fd);
  }
  return stand_ins;
}

ReopenedFiles::ReopenedFiles(std::vector<std::pair<int, int>> stand_ins)
    : pairs_(std::move(stand_ins)) {
  for (auto& [fd, number] : pairs_) {
    if (fd != number) continue;
    const int own = open(("/proc/self/fd/" + std::to_string(fd)).c_str(), O_RDONLY | O_CLOEXEC);
    if (own < 0) continue;
    lseek(own, lseek(fd, 0, SEEK_CUR), SEEK_SET);
    opened_.push_back(fd = own);
  }
}

ReopenedFiles::~ReopenedFiles() {
  for (const int fd : opened_) close(fd);
}

}  // namespace programs
}  // namespace cmapsim
