// The host's name, and other names and addresses, come from the nodelist. The C library gets only
// numeric addresses, and so it never asks the network.
#include <netdb.h>
#include <sys/utsname.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <cstring>

#include "sim/injection/caller.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A reload does not rename the machine, so the first keys decide.
std::string HostName() {
  const cmap::KeyTable& first = RunningInput::Current()->first_keys();
  const model::KeyReader keys([&first](std::string_view key) { return first.Find(key); });
  const std::string of_node =
      "nodelist.node." + std::to_string(keys.Number("nodelist.local_node_pos")) + ".";
  std::string name = keys.Text(of_node + "name");
  if (const std::string host = keys.Text(of_node + "ring0_addr");
      name.empty() && !model::IsNumericAddress(host))
    name = host;
  if (name.empty()) name = "node" + std::to_string(keys.Number(of_node + "nodeid"));
  return name.substr(0, HOST_NAME_MAX);
}

// As in glibc, a name that is too long is cut, and gets no NUL.
int GetHostName(char* out, size_t size) {
  if (!InClient()) return gethostname(out, size);
  std::array<char, HOST_NAME_MAX + 1> name = {};
  size_t needed = 0;
  {
    const HarnessScope harness;
    needed = HostName().copy(name.data(), HOST_NAME_MAX) + 1;
    g_host->pretended().Note(Pretence::kHostName);
  }
  std::memcpy(out, name.data(), std::min(needed, size));
  if (needed <= size) return 0;
  errno = ENAMETOOLONG;
  return -1;
}

int GetCheckedHostName(char* out, size_t size, size_t room) {
  if (size > room) std::abort();
  return GetHostName(out, size);
}

const char* AddressOfHost(const char* host, const addrinfo& hints) {
  const bool is_six = hints.ai_family == AF_INET6;
  if (host == nullptr && (hints.ai_flags & AI_PASSIVE) != 0) return is_six ? "::" : "0.0.0.0";
  if (host != nullptr && (hints.ai_flags & AI_NUMERICHOST) != 0) return host;
  if (host == nullptr || host == std::string_view("localhost")) return is_six ? "::1" : "127.0.0.1";
  for (const model::ListedNode& node : TheCluster().nodes) {
    for (const auto& [number, link] : node.links) {
      if (host == node.name || host == link.host) return link.address.c_str();
    }
  }
  const HarnessScope harness;
  if (host != HostName()) return host;
  return TheCluster().Find(TheCluster().local_id)->links.begin()->second.address.c_str();
}

std::string_view HostOfAddress(std::string_view address) {
  for (const model::ListedNode& node : TheCluster().nodes) {
    for (const auto& [number, link] : node.links) {
      if (link.address == address) return link.host != address ? link.host : node.name;
    }
  }
  return {};
}

}  // namespace

// NOLINTBEGIN(bugprone-reserved-identifier): see process/allocations.h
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

extern "C" int __wrap_uname(utsname* out) {
  const int result = uname(out);
  if (result != 0 || !InClient()) return result;
  std::memset(out->nodename, 0, sizeof out->nodename);
  return GetHostName(out->nodename, sizeof out->nodename);
}
// NOLINTEND(bugprone-reserved-identifier)

Functions NameFunctions() {
  return {{"getaddrinfo", Address(&__wrap_getaddrinfo)},
          {"getnameinfo", Address(&__wrap_getnameinfo)},
          {"gethostname", Address(&GetHostName)},
          {"__gethostname_chk", Address(&GetCheckedHostName)},
          {"uname", Address(&__wrap_uname)}};
}

}  // namespace fuzz
}  // namespace cmapsim
