#include "sim/program/sockets/local_name.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <utility>

#include "sim/host/calls/real_calls.h"
#include "sim/host/files/descriptors.h"

namespace cmapsim::inline program {
namespace {

// Makes a real socket with this name. Returns its descriptor, or -errno.
int MakeReal(int type, std::string_view name) {
  struct sockaddr_un address = {};
  address.sun_family = AF_UNIX;
  std::memcpy(address.sun_path, name.data(), std::min(name.size(), sizeof address.sun_path));
  const int fd = Real().socket(AF_UNIX, type | SOCK_CLOEXEC, 0);
  if (fd < 0) return -errno;
  const auto size = static_cast<socklen_t>(offsetof(struct sockaddr_un, sun_path) + name.size());
  if (Real().bind(fd, reinterpret_cast<struct sockaddr*>(&address), size) == 0) return fd;
  const int error = errno;
  Real().close(fd);
  return -error;
}

}  // namespace

LocalName::~LocalName() {
  if (real_ >= 0) Descriptors::CloseHidden(real_);
}

int LocalName::Bind(int type, std::string_view name) {
  if (!text_.empty()) return -EINVAL;
  if (name[0] != '\0') {
    const int made = MakeReal(type, name);
    if (made < 0) return made;
    real_ = Descriptors::Hide(made);
    struct stat status = {};
    const std::string path(name);
    if (Real().stat(path.c_str(), &status) != 0) return -errno;
    device_ = status.st_dev;
    file_ = status.st_ino;
  }
  text_ = name;
  type_ = type;
  return 0;
}

// Returns a duplicate that is not hidden, because client code must be able to close it.
int LocalName::TakeReal() {
  if (text_.empty()) return -1;
  if (text_[0] == '\0') return MakeReal(type_, text_);
  if (real_ < 0) return -1;
  const int given = Real().fcntl(real_, F_DUPFD_CLOEXEC, 0);
  if (given >= 0) Descriptors::CloseHidden(std::exchange(real_, -1));
  return given;
}

bool LocalName::IsAt(std::string_view name, const struct stat* status) const {
  if (status == nullptr) return !text_.empty() && text_[0] == '\0' && text_ == name;
  return device_ != 0 && device_ == status->st_dev && file_ == status->st_ino;
}

}  // namespace cmapsim::program
