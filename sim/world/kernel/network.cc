#include "sim/world/kernel/network.h"

#include <net/if.h>
#include <sys/utsname.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

bool HasIp(const Machine& machine, const Ip& ip) {
  const auto* const end = machine.ips.begin() + machine.addresses;
  return std::find(machine.ips.begin(), end, ip) != end;
}

}  // namespace

Ip Ipv4(uint8_t a, uint8_t b, uint8_t c, uint8_t d) {
  return {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, a, b, c, d};
}

bool IsAny(const Ip& ip) { return ip == kAnyIpv4 || ip == kAnyIpv6; }

bool IsLoopback(const Ip& ip) {
  constexpr uint8_t kNet = 127;
  return ip == kLoopbackIpv6 || (IsIpv4(ip) && ip[kIpv4At] == kNet);
}

int NodeOf(const Ip& ip, int node) {
  if (IsLoopback(ip)) return node;
  // Cache the answer by the address's last byte, because each datagram needs several lookups.
  static std::array<uint8_t, 256> last_answers;
  uint8_t& last = last_answers[ip.back()];
  if (last < TheNodes().count && HasIp(MachineAt(last), ip)) return last;
  for (int i = 0; i < TheNodes().count; ++i) {
    if (HasIp(MachineAt(i), ip)) return last = static_cast<uint8_t>(i);
  }
  return -1;
}

Ip SourceFor(const Ip& to, int node) {
  if (IsLoopback(to)) return IsIpv4(to) ? Ipv4(127, 0, 0, 1) : to;
  if (NodeOf(to, node) == node) return to;
  const Machine& own = MachineAt(node);
  Ip best = IsIpv4(to) ? kAnyIpv4 : kAnyIpv6;
  // Choose the address with the longest common prefix, which is that of the same ring.
  const auto in_common = [&](const Ip& ip) {
    return std::ranges::mismatch(ip, to).in1 - ip.begin();
  };
  for (int i = 0; i < own.addresses; ++i) {
    const Ip& ip = own.ips[static_cast<size_t>(i)];
    if (IsIpv4(ip) == IsIpv4(to) && (IsAny(best) || in_common(ip) > in_common(best))) best = ip;
  }
  return best;
}

std::string_view NameOfInterface(int interface) {
  if (interface == kLoopback) return "lo";
  return interface == kOwnInterface ? "eth0" : "";
}

int MtuOf(int interface) { return interface == kLoopback ? kLoopbackMtu : int{kMtu}; }

int FlagsOf(int interface) {
  constexpr int kLowerUp = 0x10000;
  return IFF_UP | IFF_RUNNING | kLowerUp |
         (interface == kLoopback ? IFF_LOOPBACK : IFF_BROADCAST | IFF_MULTICAST);
}

Ip BroadcastOf(const InterfaceAddress& address) {
  Ip ip = address.ip;
  for (size_t i = kIpv4At + static_cast<size_t>(address.prefix) / 8; i < ip.size(); ++i)
    ip[i] = 0xff;
  return ip;
}

void CopyHardwareAddress(int node, int interface, char* to) {
  // 02 marks a locally administered address, which belongs to no vendor.
  const std::array<char, 6> own = {2, 0, 0, 0, 0, static_cast<char>(node + 1)};
  std::memset(to, 0, own.size());
  if (interface != kLoopback) std::copy(own.begin(), own.end(), to);
}

void MakeFirstNode() {
  if (TheNodes().count != 0) return;
  Machine& node = TheNodes().all[0];
  utsname machine = {};
  Syscall(SYS_uname, &machine);
  std::string_view(machine.nodename).copy(node.name.data(), node.name.size() - 1);
  node.ips[0] = Ipv4(10, 0, 0, 1);
  node.ips[1] = {0xfd, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
  node.addresses = 2;
  TheNodes().count = 1;
}

}  // namespace kernel
}  // namespace cmapsim
