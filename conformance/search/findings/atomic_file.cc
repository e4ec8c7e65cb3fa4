#include "conformance/search/findings/atomic_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace search {
namespace {

std::string Problem(const std::string& path, int error) {
  return path + ": cannot be written: " + std::strerror(error);
}

// Returns the mode that open(2) gives a new file.
mode_t NewFileMode() {
  const mode_t mask = umask(0);
  umask(mask);
  return 0666 & ~mask;
}

// Tells whether the path is something that cannot be replaced, such as /dev/stdout or a pipe.
bool IsNoRegularFile(const std::string& path) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && !S_ISREG(status.st_mode);
}

ErrorOr<void> WriteInPlace(const std::string& path, std::string_view text) {
  const int fd = open(path.c_str(), O_WRONLY | O_CLOEXEC);
  if (fd < 0) return Error(Problem(path, errno));
  const bool written = WriteAll(fd, text);
  const int error = errno;
  close(fd);
  if (!written) return Error(Problem(path, error));
  return {};
}

}  // namespace

ErrorOr<void> WriteFileAtomically(const std::string& path, std::string_view text) {
  if (IsNoRegularFile(path)) return WriteInPlace(path, text);
  std::string temporary = path + ".XXXXXX";
  const int fd = mkostemp(temporary.data(), O_CLOEXEC);
  if (fd < 0) return Error(Problem(path, errno));
  const bool written = WriteAll(fd, text) && fchmod(fd, NewFileMode()) == 0;
  int error = written ? 0 : errno;
  if (close(fd) != 0 && error == 0) error = errno;
  if (error == 0 && std::rename(temporary.c_str(), path.c_str()) != 0) error = errno;
  if (error == 0) return {};
  unlink(temporary.c_str());
  return Error(Problem(path, error));
}

}  // namespace search
}  // namespace cmapsim
