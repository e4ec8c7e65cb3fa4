// The calls of a program that listens and connects to itself (local_socket.h), or to processes that
// it has started.
#pragma once

#include <sys/socket.h>

#include <string_view>

#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"

namespace cmapsim::inline program {

class OwnSockets final : public ProgramSockets {
 public:
  explicit OwnSockets(VirtualHost& host) : host_(host) {}

  int OpenPair(int domain, int type, int protocol, int* fds) override;
  int OpenPackets(int flags) override;
  int Bind(Descriptor& d, const sockaddr* address, socklen_t size) override;
  int Connect(Descriptor& d, const sockaddr* address, socklen_t size) override;
  ssize_t SendTo(Descriptor& d, std::string_view bytes, int flags, const sockaddr* address,
                 socklen_t size) override;
  int Listen(Descriptor& d, int backlog) override;
  int Accept(Descriptor& d, int flags) override;

 private:
  VirtualHost& host_;
};

}  // namespace cmapsim::program
