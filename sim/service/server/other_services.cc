#include "sim/service/server/other_services.h"

#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>

#include "sim/core/process/files.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::server {
namespace {

constexpr size_t kMostRefused = 64;

}  // namespace

OtherServices::~OtherServices() {
  for (const auto& [fd, service] : listeners_) close(fd);
  for (const int fd : refused_) close(fd);
}

void OtherServices::Listen() {
  for (const std::string name : {"cfg", "cpg", "pload", "quorum", "votequorum"}) {
    const sockaddr_un address = AbstractAddress(name);
    const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    const auto* const at = reinterpret_cast<const sockaddr*>(&address);
    if (fd >= 0 && bind(fd, at, sizeof address) == 0 && listen(fd, SOMAXCONN) == 0) {
      listeners_[fd] = {name, false};
    } else if (fd >= 0) {
      close(fd);
    }
  }
}

std::vector<int> OtherServices::fds() const {
  std::vector<int> fds;
  for (const auto& [fd, service] : listeners_) fds.push_back(fd);
  return fds;
}

void OtherServices::Refuse(int listener) {
  Service& service = listeners_.at(listener);
  if (!std::exchange(service.said, true)) say_(service.name);
  std::string response(wire::kSetupResponseSize, '\0');
  wire::WriteSetupResponse({.error = -ECONNREFUSED}, response.data());
  for (int fd = 0; (fd = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK)) >= 0;) {
    static_cast<void>(send(fd, response.data(), response.size(), MSG_NOSIGNAL));
    refused_.push_back(fd);
    if (refused_.size() <= kMostRefused) continue;
    close(refused_.front());
    refused_.pop_front();
  }
}

}  // namespace cmapsim::server
