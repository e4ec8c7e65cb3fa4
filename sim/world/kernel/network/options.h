// The options of the network's sockets that the world keeps. Linux keeps the others of SOL_SOCKET.
//
//   if (ValueOf<IPPROTO_IP, IP_RECVERR>(socket) != 0) ...
#pragma once

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <netinet/udp.h>
#include <sys/socket.h>

#include <array>
#include <climits>
#include <cstddef>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace kernel {

// A socket option that the world stores itself, with its default and its range.
struct KeptOption {
  int level;
  int name;
  int usual = 0;  // the default
  int least = 0;
  int most = 0;  // 0: the option is a boolean
};

inline constexpr int kUsualHops = 64;

inline constexpr auto kKeptOptions = std::to_array<KeptOption>({
    {SOL_SOCKET, SO_REUSEADDR},
    {SOL_SOCKET, SO_REUSEPORT},
    {SOL_SOCKET, SO_KEEPALIVE},
    {SOL_SOCKET, SO_OOBINLINE},
    {SOL_SOCKET, SO_TIMESTAMP},
    {SOL_SOCKET, SO_TIMESTAMPNS},
    {SOL_SOCKET, SO_RCVLOWAT, 1, INT_MIN, INT_MAX},
    {SOL_SOCKET, SO_RCVBUF, 0, INT_MIN, INT_MAX},  // 0: Linux chooses (BufferOf)
    {SOL_SOCKET, SO_SNDBUF, 0, INT_MIN, INT_MAX},
    {SOL_SOCKET, SO_LINGER},  // whether close(2) resets the connection
    {IPPROTO_IP, IP_TOS, 0, INT_MIN, INT_MAX},
    {IPPROTO_IP, IP_TTL, kUsualHops, 1, 255},
    {IPPROTO_IP, IP_RECVERR},
    {IPPROTO_IP, IP_PKTINFO},
    {IPPROTO_IP, IP_RECVTOS},
    {IPPROTO_IP, IP_RECVTTL},
    {IPPROTO_IP, IP_RECVOPTS},
    {IPPROTO_IP, IP_RECVORIGDSTADDR},
    {IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_WANT, IP_PMTUDISC_DONT, IP_PMTUDISC_OMIT},
    {IPPROTO_IP, IP_MULTICAST_TTL, 1, 0, 255},
    {IPPROTO_IP, IP_MULTICAST_LOOP, 1},
    {IPPROTO_IP, IP_MULTICAST_ALL, 1},
    {IPPROTO_IP, IP_FREEBIND},  // and IPV6_FREEBIND
    {IPPROTO_IP, IP_BIND_ADDRESS_NO_PORT},
    {IPPROTO_IPV6, IPV6_V6ONLY},
    {IPPROTO_IPV6, IPV6_UNICAST_HOPS, kUsualHops, 0, 255},
    {IPPROTO_IPV6, IPV6_MULTICAST_HOPS, 1, 0, 255},
    {IPPROTO_IPV6, IPV6_MULTICAST_LOOP, 1},
    {IPPROTO_IPV6, IPV6_MTU_DISCOVER, IPV6_PMTUDISC_WANT, IPV6_PMTUDISC_DONT, IPV6_PMTUDISC_OMIT},
    {IPPROTO_IPV6, IPV6_RECVERR},
    {IPPROTO_IPV6, IPV6_RECVPKTINFO},
    {IPPROTO_IPV6, IPV6_RECVHOPLIMIT},
    {IPPROTO_IPV6, IPV6_RECVTCLASS},
    {IPPROTO_IPV6, IPV6_RECVORIGDSTADDR},
    {IPPROTO_IPV6, IPV6_DONTFRAG},
    {IPPROTO_IPV6, IPV6_TCLASS, 0, 0, 255},
    {IPPROTO_UDP, UDP_CORK},
    {IPPROTO_TCP, TCP_NODELAY},
    {IPPROTO_TCP, TCP_MAXSEG, 536, 0, 32767},
    {IPPROTO_TCP, TCP_CORK},
    {IPPROTO_TCP, TCP_KEEPIDLE, 7200, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPINTVL, 75, 1, 32767},
    {IPPROTO_TCP, TCP_KEEPCNT, 9, 1, 127},
    {IPPROTO_TCP, TCP_SYNCNT, 6, 1, 127},
    {IPPROTO_TCP, TCP_LINGER2, 60, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_DEFER_ACCEPT, 0, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_WINDOW_CLAMP, 0, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_NOTSENT_LOWAT, 0, INT_MIN, INT_MAX},
    {IPPROTO_TCP, TCP_QUICKACK, 1},
    {IPPROTO_TCP, TCP_THIN_LINEAR_TIMEOUTS},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, 0, 0, INT_MAX},
    {IPPROTO_TCP, TCP_FASTOPEN, 0, 0, INT_MAX},
});
static_assert(kKeptOptions.size() <= std::tuple_size_v<decltype(NetworkSocket::options)>);

// The option's index in kKeptOptions, or the size of that table if it is not there.
[[nodiscard]] constexpr size_t RowOfOption(int level, int name) {
  size_t row = 0;
  for (const KeptOption& option : kKeptOptions) {
    if (option.level == level && option.name == name) break;
    ++row;
  }
  return row;
}

// The socket's current value of an option in kKeptOptions.
template <int kLevel, int kName>
[[nodiscard]] int ValueOf(const NetworkSocket& socket) {
  constexpr size_t kRow = RowOfOption(kLevel, kName);
  static_assert(kRow < kKeptOptions.size());
  return socket.options[kRow];
}
template <int kLevel, int kName>
[[nodiscard]] bool IsOn(const NetworkSocket& socket) {
  return ValueOf<kLevel, kName>(socket) != 0;
}

// The bytes of SO_RCVBUF or SO_SNDBUF. Linux tunes those of TCP: these are its sizes on `lo`.
template <int kName>
[[nodiscard]] size_t BufferOf(const NetworkSocket& socket) {
  if (const int set = ValueOf<SOL_SOCKET, kName>(socket)) return static_cast<size_t>(set);
  if (socket.type != SOCK_STREAM) return 212'992;
  if (kName == SO_RCVBUF) return 131'072;
  return socket.tcp.state == TcpState::kOpen ? 2'626'560 : 16'384;
}

}  // namespace kernel
}  // namespace cmapsim
