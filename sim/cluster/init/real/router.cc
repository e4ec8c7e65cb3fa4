#include "sim/cluster/init/real/router.h"

#include <arpa/inet.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <map>
#include <span>
#include <string_view>

#include "sim/core/machine/memory_file.h"
#include "sim/core/process/process.h"
#include "sim/core/random.h"
#include "sim/world/init/node_backend.h"
#include "sim/world/kernel/shared/link_faults.h"

namespace cmapsim {
inline namespace init {
namespace {

// The index of the interface that leads to the first node.
constexpr int kFirstPort = 100;
// A frame begins with a virtio_net_hdr, which carries a checksum that is not computed yet.
constexpr size_t kEthernetAt = 10;
constexpr size_t kIpAt = kEthernetAt + ETH_HLEN;

std::string TextOf(const Ip& ip) {
  std::array<char, INET6_ADDRSTRLEN> text = {};
  return IsIpv4(ip) ? inet_ntop(AF_INET, &ip[kIpv4At], text.data(), text.size())
                    : inet_ntop(AF_INET6, ip.data(), text.data(), text.size());
}

std::span<const Ip> AddressesOf(int node) {
  return std::span(MachineAt(node).ips).first(static_cast<size_t>(MachineAt(node).addresses));
}

bool IsConnected(int node) {
  return !TheNetwork().nodes[static_cast<size_t>(node)].off && !MachineAt(node).down;
}

class Router {
 public:
  explicit Router(int socket) : socket_(socket) {}

  [[noreturn]] void Run() {
    for (;;) {
      Receive();
      Deliver();
      const timespec timeout = ToTimespec(
          queue_.empty() ? kSecond : std::max<Nanos>(queue_.begin()->first - WorldTime(), 0));
      pollfd readable = {socket_, POLLIN, 0};
      ppoll(&readable, 1, &timeout, nullptr);
    }
  }

 private:
  struct Frame {
    int to;
    uint16_t protocol;
    std::string bytes;
  };

  // Reads a limited batch, so that a flood does not delay the frames that are due.
  void Receive() {
    for (int left = 64; left > 0; --left) {
      sockaddr_ll from = {};
      socklen_t from_size = sizeof from;
      const ssize_t size = recvfrom(socket_, bytes_.data(), bytes_.size(), 0,
                                    reinterpret_cast<sockaddr*>(&from), &from_size);
      if (size < 0) return;
      const int node = from.sll_ifindex - kFirstPort;
      if (node >= 0 && node < TheNodes().count && IsConnected(node))
        Route(node, from.sll_protocol, {bytes_.data(), static_cast<size_t>(size)});
    }
  }

  // The receiver's address chooses the link. For multicast, the sender's does.
  void Route(int from, uint16_t protocol, std::string_view bytes) {
    const bool is_ipv4 = protocol == htons(ETH_P_IP);
    if ((!is_ipv4 && protocol != htons(ETH_P_IPV6)) || bytes.size() < kIpAt + (is_ipv4 ? 20 : 40))
      return;
    const bool is_for_all = (bytes[kEthernetAt] & 1) != 0;
    Ip ip = kAnyIpv4;
    is_ipv4 ? std::memcpy(&ip[kIpv4At], &bytes[kIpAt + (is_for_all ? 12 : 16)], 4)
            : std::memcpy(ip.data(), &bytes[kIpAt + (is_for_all ? 8 : 24)], ip.size());
    for (int to = 0; to < TheNodes().count; ++to) {
      const std::span<const Ip> addresses = AddressesOf(is_for_all ? from : to);
      const auto ring = static_cast<size_t>(std::ranges::find(addresses, ip) - addresses.begin());
      if (to == from || ring == addresses.size()) continue;
      Link& link = TheNetwork().links[static_cast<size_t>(from)][static_cast<size_t>(to)][ring];
      const auto next_random = [this] { return random_.Next(); };
      const auto sent = link.cut
                            ? std::nullopt
                            : Departure(link, bytes.size() - kIpAt, 1, WorldTime(), next_random);
      if (!sent || std::ssize(queue_) >= kMostDatagrams) continue;
      ++TheNetwork().carried;
      queue_.emplace(Arrival(link, *sent, next_random), Frame{to, protocol, std::string(bytes)});
    }
  }

  void Deliver() {
    for (const Nanos now = WorldTime(); !queue_.empty() && queue_.begin()->first <= now;
         queue_.erase(queue_.begin())) {
      const Frame& frame = queue_.begin()->second;
      if (!IsConnected(frame.to)) continue;
      sockaddr_ll port = {};
      port.sll_family = AF_PACKET;
      port.sll_protocol = frame.protocol;
      port.sll_ifindex = kFirstPort + frame.to;
      sendto(socket_, frame.bytes.data(), frame.bytes.size(), 0,
             reinterpret_cast<const sockaddr*>(&port), sizeof port);
    }
  }

  const int socket_;
  Random random_{TheScenario().seed};
  std::multimap<Nanos, Frame> queue_;  // by arrival
  std::array<char, 1 << 17> bytes_ = {};
};

}  // namespace

std::string CommandsToConnect(int node, pid_t process) {
  return "link add port" + std::to_string(node) + " index " + std::to_string(kFirstPort + node) +
         " up type veth peer name eth0 index 2 address 02:00:00:00:00:01 gso_max_segs 1 netns " +
         std::to_string(process) + "\n";
}

std::string CommandsOfInterface(int node, bool is_down) {
  if (is_down) return "address flush dev eth0\nlink set eth0 down\n";
  std::string commands = "link set lo up\nlink set eth0 arp off up\n";
  const std::span<const Ip> own = AddressesOf(node);
  for (const Ip& ip : own)
    commands +=
        "address replace " + TextOf(ip) + (IsIpv4(ip) ? "/24" : "/64 nodad") + " dev eth0\n";
  // Add a route per address: a peer may be in another subnet, and two rings may share a subnet.
  for (int other = 0; other < TheNodes().count; ++other) {
    for (size_t ring = 0; other != node && ring < AddressesOf(other).size(); ++ring) {
      const Ip& ip = AddressesOf(other)[ring];
      const bool has_ring = ring < own.size() && IsIpv4(own[ring]) && IsIpv4(ip);
      commands += "route replace " + TextOf(ip) + " dev eth0" +
                  (has_ring ? " src " + TextOf(own[ring]) : "") + "\n";
    }
  }
  return commands;
}

ErrorOr<void> RunIp(const std::string& commands) {
  const MemoryFile input("cmapsim-ip");
  const MemoryFile errors("cmapsim-errors");
  if (!input.Fill(commands)) return SystemError("writing the input for ip(8)");
  const auto child =
      Spawn({.words = {FindInPath("ip", ":/usr/sbin:/sbin").value_or("ip"), "-batch", "-"},
             .descriptors = {{input.fd(), STDIN_FILENO}, {errors.fd(), STDERR_FILENO}}});
  if (!child) return Error("ip: " + child.error() + "; install the package iproute2");
  if (AwaitEnd(*child) == 0) return {};
  const std::string said = errors.Read();
  return Error("ip(8) could not set up a veth interface: " + said.substr(0, said.find('\n')));
}

std::string HostsOfCluster() {
  std::string text = "127.0.0.1 localhost\n::1 localhost\n";
  for (int node = 0; node < TheNodes().count; ++node) {
    const Machine& machine = MachineAt(node);
    for (size_t ring = 0; ring < AddressesOf(node).size(); ++ring) {
      const std::string names =
          machine.names[ring].data() + (ring == 0 ? " " + std::string(machine.name.data()) : "");
      if (!names.empty()) text += TextOf(machine.ips[ring]) + " " + names + "\n";
    }
  }
  return text;
}

ErrorOr<pid_t> StartRouter() {
  const int socket = ::socket(AF_PACKET, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, htons(ETH_P_ALL));
  const auto set = [socket](int level, int option, int value) {
    return setsockopt(socket, level, option, &value, sizeof value) == 0;
  };
  constexpr int kBuffer = 8 << 20;  // Linux gives at most net.core.rmem_max
  if (!set(SOL_PACKET, PACKET_VNET_HDR, 1) || !set(SOL_PACKET, PACKET_IGNORE_OUTGOING, 1) ||
      !set(SOL_SOCKET, SO_RCVBUF, kBuffer) || !set(SOL_SOCKET, SO_SNDBUF, kBuffer))
    return SystemError("opening a packet socket");
  const pid_t pid = fork();
  if (pid < 0) return SystemError("fork");
  if (pid == 0) {
    prctl(PR_SET_TIMERSLACK, kMicrosecond);  // the default 50 µs is 1/4 of a link's latency
    Router(socket).Run();
  }
  close(socket);
  return pid;
}

}  // namespace init
}  // namespace cmapsim
