#include "sim/core/process/files.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <array>

namespace cmapsim {
inline namespace core {

ErrorOr<std::string> ReadAll(int fd, size_t most) {
  std::string text;
  std::array<char, 16384> buffer;
  for (;;) {
    const ssize_t size = TEMP_FAILURE_RETRY(read(fd, buffer.data(), buffer.size()));
    if (size == 0) return text;
    if (size < 0) return Error(std::strerror(errno));
    text.append(buffer.data(), static_cast<size_t>(size));
    if (text.size() > most) return Error("is longer than " + std::to_string(most >> 20) + " MiB");
  }
}

ErrorOr<std::string> ReadWhole(const std::string& path) {
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return Error(std::strerror(errno));
  auto text = ReadAll(fd);
  close(fd);
  return text;
}

std::string FirstLineOf(const std::string& path) {
  const auto text = ReadWhole(path);
  return text ? text->substr(0, text->find('\n')) : std::string();
}

std::string FirstBytesOf(const std::string& path, size_t size) {
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
  if (fd < 0) return {};
  std::string bytes(size, '\0');
  const ssize_t got = pread(fd, bytes.data(), size, 0);
  close(fd);
  return bytes.substr(0, got > 0 ? static_cast<size_t>(got) : 0);
}

bool WriteAll(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = TEMP_FAILURE_RETRY(write(fd, bytes.data(), bytes.size()));
    if (size <= 0) return false;
    bytes.remove_prefix(static_cast<size_t>(size));
  }
  return true;
}

bool SendAll(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t size = TEMP_FAILURE_RETRY(send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL));
    if (size <= 0) return false;
    bytes.remove_prefix(static_cast<size_t>(size));
  }
  return true;
}

sockaddr_un AbstractAddress(std::string_view name) {
  sockaddr_un address = {AF_UNIX, {}};
  name.copy(address.sun_path + 1, sizeof address.sun_path - 1);
  return address;
}

bool IsFile(const std::string& path, int mode) {
  struct stat status = {};
  return stat(path.c_str(), &status) == 0 && S_ISREG(status.st_mode) &&
         access(path.c_str(), mode) == 0;
}

int KeepOnly(int kept) {
  constexpr int kFirst = 3;
  if (kept != kFirst) dup2(kept, kFirst);
  if (syscall(SYS_close_range, kFirst + 1, ~0U, 0U) != 0) {  // before Linux 5.9
    for (int fd = kFirst + 1; fd < 1024; ++fd) close(fd);
  }
  return kFirst;
}

}  // namespace core
}  // namespace cmapsim
