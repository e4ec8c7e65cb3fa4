// Names and addresses come from the nodelist. The C library gets only numeric ones, and so it never
// asks the network.
#include <netdb.h>

#include <array>

#include "sim/api/fuzz/services/connections.h"
#include "sim/host/injection/caller.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

const char* AddressOfHost(const char* host, const addrinfo& hints) {
  const bool is_six = hints.ai_family == AF_INET6;
  if (host == nullptr && (hints.ai_flags & AI_PASSIVE) != 0) return is_six ? "::" : "0.0.0.0";
  if (host != nullptr && (hints.ai_flags & AI_NUMERICHOST) != 0) return host;
  if (host == nullptr || host == std::string_view("localhost")) return is_six ? "::1" : "127.0.0.1";
  for (const ListedNode& node : TheCluster().nodes) {
    for (const auto& [number, link] : node.links) {
      if (host == node.name || host == link.host) return link.address.c_str();
    }
  }
  return host;
}

std::string_view HostOfAddress(std::string_view address) {
  for (const ListedNode& node : TheCluster().nodes) {
    for (const auto& [number, link] : node.links) {
      if (link.address == address) return link.host != address ? link.host : node.name;
    }
  }
  return {};
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): see program/allocations.h
extern "C" int __wrap_getaddrinfo(const char* host, const char* port, const addrinfo* given,
                                  addrinfo** out) {
  if (!InClient() || (host == nullptr && port == nullptr))
    return getaddrinfo(host, port, given, out);
  addrinfo hints = given == nullptr ? addrinfo() : *given;
  host = AddressOfHost(host, hints);
  hints.ai_flags = (hints.ai_flags & ~AI_ADDRCONFIG) | AI_NUMERICHOST;
  return getaddrinfo(host, port, &hints, out);
}

extern "C" int __wrap_getnameinfo(const sockaddr* address, socklen_t size, char* host,
                                  socklen_t host_size, char* port, socklen_t port_size, int flags) {
  if (!InClient() || host == nullptr || host_size == 0 || (flags & NI_NUMERICHOST) != 0)
    return getnameinfo(address, size, host, host_size, port, port_size, flags);
  std::array<char, NI_MAXHOST> number;
  const int error = getnameinfo(address, size, number.data(), number.size(), port, port_size,
                                (flags & ~NI_NAMEREQD) | NI_NUMERICHOST);
  if (error != 0) return error;
  std::string_view name = HostOfAddress(number.data());
  if (name.empty() && (flags & NI_NAMEREQD) != 0) return EAI_NONAME;
  if (name.empty()) name = number.data();
  if (name.size() >= host_size) return EAI_OVERFLOW;
  host[name.copy(host, name.size())] = '\0';
  return 0;
}
// NOLINTEND(bugprone-reserved-identifier)

Functions NameFunctions() {
  return {{"getaddrinfo", Address(&__wrap_getaddrinfo)},
          {"getnameinfo", Address(&__wrap_getnameinfo)}};
}

}  // namespace fuzz
}  // namespace cmapsim
