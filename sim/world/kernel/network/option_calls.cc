// setsockopt(2) and getsockopt(2) on sockets of the network.
#include <algorithm>
#include <array>
#include <cstring>
#include <optional>
#include <utility>

#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/socket_calls.h"
#include "sim/world/kernel/network/tcp.h"
#include "sim/world/kernel/network/udp.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::array<char, 16> kCongestionControl = {"cubic"};

// The call's option, by the name under which it is kept.
struct OptionName {
  explicit OptionName(const Call& call) : level(call.Int(1)), name(call.Int(2)) {
    if (Is(IPPROTO_IPV6, IPV6_FREEBIND)) level = IPPROTO_IP, name = IP_FREEBIND;
    if (call.number != SYS_setsockopt) return;
    if (Is(SOL_SOCKET, SO_RCVBUFFORCE)) name = SO_RCVBUF;
    if (Is(SOL_SOCKET, SO_SNDBUFFORCE)) name = SO_SNDBUF;
  }
  [[nodiscard]] bool Is(int other_level, int other_name) const {
    return level == other_level && name == other_name;
  }

  int level;
  int name;
};

bool HasLevel(const NetworkSocket& socket, int level) {
  if (level == SOL_SOCKET) return true;
  if (socket.family == AF_NETLINK) return level == SOL_NETLINK;
  return level == IPPROTO_IP || level == socket.protocol ||
         (level == IPPROTO_IPV6 && socket.family == AF_INET6);
}

int BufferFor(const Call& call, int name, int wanted) {
  constexpr unsigned kLimit = 4 << 20;  // net.core.rmem_max and wmem_max
  const bool forces = call.Int(2) != name;
  const int granted = forces ? std::clamp(wanted, 0, INT_MAX / 2)
                             : static_cast<int>(std::min(static_cast<unsigned>(wanted), kLimit));
  // Linux doubles the size, for its own bookkeeping.
  return std::max(2 * granted, name == SO_RCVBUF ? 2304 : 4608);
}

// The value that NetworkSocket::options stores for this setsockopt. nullopt: it is invalid.
std::optional<int> OptionValueToStore(const Call& call, const OptionName& option,
                                      const KeptOption& kept) {
  const bool may_be_byte = call.Int(1) == IPPROTO_IP;
  if (call.Int(4) < (may_be_byte ? 1 : static_cast<int>(sizeof(int)))) return {};
  int value = 0;
  std::memcpy(&value, call.Pointer<void>(3), call.arguments[4] < sizeof value ? 1 : sizeof value);
  if (option.Is(SOL_SOCKET, SO_RCVBUF) || option.Is(SOL_SOCKET, SO_SNDBUF)) {
    return BufferFor(call, option.name, value);
  }
  if (option.Is(SOL_SOCKET, SO_RCVLOWAT)) return value < 0 ? INT_MAX : std::max(value, 1);
  if (option.Is(SOL_SOCKET, SO_LINGER)) {
    if (call.Pass() != 0) return {};
    return value != 0 && call.Pointer<linger>(3)->l_linger == 0 ? 1 : 0;
  }
  if (kept.most == 0) return value != 0 ? 1 : 0;
  if (value == -1 && kept.most == UINT8_MAX) return kept.usual;
  if (value < kept.least || value > kept.most) return {};
  return value;
}

int TcpStateOf(const NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  if (tcp.state == TcpState::kListens) return TCP_LISTEN;
  if (tcp.state == TcpState::kConnects) return TCP_SYN_SENT;
  if (tcp.state != TcpState::kOpen) return TCP_CLOSE;
  if (tcp.got_end) return socket.write_shut ? TCP_LAST_ACK : TCP_CLOSE_WAIT;
  if (!socket.write_shut) return TCP_ESTABLISHED;
  return tcp.sent_end && !tcp.stalled ? TCP_FIN_WAIT2 : TCP_FIN_WAIT1;
}

tcp_info InformationOf(const NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  tcp_info information = {};
  information.tcpi_state = static_cast<uint8_t>(TcpStateOf(socket));
  if (tcp.state == TcpState::kListens) {
    information.tcpi_unacked = static_cast<uint32_t>(tcp.waiting);
    information.tcpi_sacked = static_cast<uint32_t>(tcp.backlog);
  }
  if (tcp.state != TcpState::kOpen) return information;
  constexpr uint32_t kTcpHeader = 24;  // how much larger TCP's header with timestamps is than UDP's
  (tcp.stalled ? information.tcpi_retransmits : information.tcpi_probes) =
      static_cast<uint8_t>(tcp.tries - (tcp.stalled ? 1 : 0));
  information.tcpi_pmtu = static_cast<uint32_t>(MtuTo(socket.node, socket.peer.ip));
  information.tcpi_snd_mss = information.tcpi_rcv_mss = information.tcpi_advmss =
      information.tcpi_pmtu - static_cast<uint32_t>(HeadersTo(socket.peer.ip)) - kTcpHeader;
  information.tcpi_unacked = tcp.stalled ? 1 : 0;
  information.tcpi_last_data_recv = information.tcpi_last_ack_recv =
      static_cast<uint32_t>((TheClock().now - tcp.heard) / kMillisecond);
  return information;
}

template <typename Value>
long CopyOutOptionValue(const Call& call, const Value& value) {
  auto* const size = call.Pointer<socklen_t>(4);
  if (static_cast<int>(*size) < 0) return -EINVAL;
  *size = std::min<socklen_t>(*size, sizeof value);
  if (*size != 0 && call.Pointer<void>(3) == nullptr) return -EFAULT;
  std::memcpy(call.Pointer<void>(3), &value, *size);
  return 0;
}

// The value of an option of SOL_SOCKET that follows from the socket's state. nullopt for others.
std::optional<int> StateOfSocket(NetworkSocket& socket, int name) {
  switch (name) {
    case SO_ERROR:
      return std::exchange(socket.error, 0);
    case SO_DOMAIN:
      return socket.family;
    case SO_TYPE:
      return socket.type;
    case SO_PROTOCOL:
      return socket.protocol;
    case SO_ACCEPTCONN:
      return socket.tcp.state == TcpState::kListens ? 1 : 0;
    case SO_RCVBUF:
      return static_cast<int>(BufferOf<SO_RCVBUF>(socket));
    case SO_SNDBUF:
      return static_cast<int>(BufferOf<SO_SNDBUF>(socket));
    default:
      return {};
  }
}

}  // namespace

long SetNetworkOption(Call& call, NetworkSocket& socket) {
  const OptionName option(call);
  if (!HasLevel(socket, call.Int(1)) || option.Is(SOL_SOCKET, SO_TIMESTAMPING)) return -ENOPROTOOPT;
  if (option.level == SOL_NETLINK || option.Is(IPPROTO_TCP, TCP_CONGESTION)) return 0;
  const size_t row = RowOfOption(option.level, option.name);
  if (row == kKeptOptions.size()) return option.level == SOL_SOCKET ? call.Pass() : -ENOPROTOOPT;
  if (call.Pointer<void>(3) == nullptr && call.Int(4) > 0) return -EFAULT;
  const std::optional<int> value = OptionValueToStore(call, option, kKeptOptions[row]);
  if (!value || (option.Is(IPPROTO_IPV6, IPV6_V6ONLY) && socket.bound)) return -EINVAL;
  socket.options[row] = *value;
  if (*value == 0 && (option.Is(IPPROTO_IP, IP_RECVERR) || option.Is(IPPROTO_IPV6, IPV6_RECVERR))) {
    while (socket.errors.size != 0) DropFirst(socket, socket.errors);
  }
  if (*value == 0 && option.Is(IPPROTO_UDP, UDP_CORK) && socket.corked) {
    static_cast<void>(SendAsDatagram(socket, {}, 0));
  }
  Advance(socket);
  return 0;
}

long GetNetworkOption(Call& call, NetworkSocket& socket) {
  const OptionName option(call);
  if (call.Pointer<socklen_t>(4) == nullptr) return -EFAULT;
  if (!HasLevel(socket, call.Int(1))) return socket.family == AF_INET ? -EOPNOTSUPP : -ENOPROTOOPT;
  if (option.level == SOL_SOCKET) {
    if (const auto value = StateOfSocket(socket, option.name))
      return CopyOutOptionValue(call, *value);
  }
  if (option.Is(IPPROTO_TCP, TCP_INFO)) return CopyOutOptionValue(call, InformationOf(socket));
  if (option.Is(IPPROTO_TCP, TCP_MAXSEG) && socket.tcp.state == TcpState::kOpen) {
    return CopyOutOptionValue(call, InformationOf(socket).tcpi_snd_mss);
  }
  if (option.Is(IPPROTO_TCP, TCP_CONGESTION)) return CopyOutOptionValue(call, kCongestionControl);
  if (option.Is(IPPROTO_IP, IP_MTU) || option.Is(IPPROTO_IPV6, IPV6_MTU)) {
    if (!socket.connected && socket.tcp.state != TcpState::kOpen) return -ENOTCONN;
    return CopyOutOptionValue(call, static_cast<int>(MtuTo(socket.node, socket.peer.ip)));
  }
  const size_t row = RowOfOption(option.level, option.name);
  if (row != kKeptOptions.size() && !option.Is(SOL_SOCKET, SO_LINGER)) {
    return CopyOutOptionValue(call, socket.options[row]);
  }
  return option.level == SOL_SOCKET ? call.Pass() : -ENOPROTOOPT;
}

}  // namespace kernel
}  // namespace cmapsim
