#include "sim/core/files/read_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "sim/core/files/encoding.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace core {
namespace {

// Plans have kilobytes and results of checks megabytes. The bound is for endless files such as
// devices.
constexpr size_t kMost = size_t{64} << 20;

int OpenToRead(const std::string& path) {
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd >= 0 || errno != ENOENT || !path.starts_with("fixtures/")) return fd;
  const auto shipped = FindShippedFile(path);
  if (shipped) return open(shipped->c_str(), O_RDONLY | O_CLOEXEC);
  errno = ENOENT;
  return -1;
}

}  // namespace

ErrorOr<std::string> ReadFile(const std::string& path) {
  if (path == "-") return ReadAll(STDIN_FILENO, kMost);
  const int fd = OpenToRead(path);
  if (fd < 0) return Error(std::strerror(errno));
  auto text = ReadAll(fd, kMost);
  close(fd);
  return text;
}

ErrorOr<std::string> ReadTextFile(const std::string& path) {
  return ReadFile(path).and_then(&DecodeText);
}

}  // namespace core
}  // namespace cmapsim
