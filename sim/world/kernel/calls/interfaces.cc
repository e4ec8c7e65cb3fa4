// ioctl(2) about network interfaces: a program sees the loopback interface and that of its node.
#include <arpa/inet.h>
#include <net/if.h>
#include <net/if_arp.h>
#include <netinet/in.h>
#include <sys/ioctl.h>

#include <cerrno>
#include <cstring>
#include <string_view>

#include "sim/world/kernel/calls/network_calls.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr uint64_t kFirstRequest = 0x8900;
constexpr uint64_t kLastRequest = 0x89ff;

void PutIpv4(sockaddr& address, const Ip& ip) {
  sockaddr_in ipv4 = {};
  ipv4.sin_family = AF_INET;
  std::memcpy(&ipv4.sin_addr, ip.data() + kIpv4At, sizeof ipv4.sin_addr);
  std::memcpy(&address, &ipv4, sizeof address);
}

Ip NetmaskOf(int prefix) {
  const uint32_t mask = htonl(~uint32_t{0} << (32 - prefix));
  Ip ip = kAnyIpv4;
  std::memcpy(ip.data() + kIpv4At, &mask, sizeof mask);
  return ip;
}

// SIOCGIFCONF: lists the node's IPv4 addresses, or only gives the size if there is no buffer.
long ListInterfaces(ifconf& list) {
  int size = 0;
  ForEachAddress(Me().node, [&](const InterfaceAddress& own) {
    if (!IsIpv4(own.ip)) return;
    ifreq one = {};
    NameOfInterface(own.interface).copy(one.ifr_name, IFNAMSIZ - 1);
    PutIpv4(one.ifr_addr, own.ip);
    if (list.ifc_buf != nullptr) {
      if (size + static_cast<int>(sizeof one) > list.ifc_len) return;
      std::memcpy(list.ifc_buf + size, &one, sizeof one);
    }
    size += static_cast<int>(sizeof one);
  });
  list.ifc_len = size;
  return 0;
}

long AddressOf(uint64_t request, int interface, ifreq& asked) {
  long result = -EADDRNOTAVAIL;
  ForEachAddress(Me().node, [&](const InterfaceAddress& own) {
    if (own.interface != interface || !IsIpv4(own.ip) || result == 0) return;
    result = 0;
    Ip ip = own.ip;
    if (request == SIOCGIFNETMASK) ip = NetmaskOf(own.prefix);
    if (request == SIOCGIFBRDADDR) ip = interface == kLoopback ? kAnyIpv4 : BroadcastOf(own);
    PutIpv4(asked.ifr_addr, ip);
  });
  return result;
}

}  // namespace

bool IsAboutInterfaces(uint64_t request) {
  return request >= kFirstRequest && request <= kLastRequest && request != SIOCATMARK;
}

long ControlInterface(const Call& call) {
  const uint64_t request = call.arguments[1];
  if (request == SIOCGIFCONF) return ListInterfaces(*call.Pointer<ifconf>(2));
  auto& asked = *call.Pointer<ifreq>(2);
  if (request == SIOCGIFNAME) {
    const std::string_view name = NameOfInterface(asked.ifr_ifindex);
    if (name.empty()) return -ENODEV;
    std::memset(asked.ifr_name, 0, IFNAMSIZ);
    name.copy(asked.ifr_name, IFNAMSIZ - 1);
    return 0;
  }
  int interface = 0;
  for (const int known : {kLoopback, kOwnInterface}) {
    if (NameOfInterface(known) == asked.ifr_name) interface = known;
  }
  if (interface == 0) return -ENODEV;
  switch (request) {
    case SIOCGIFINDEX:
      asked.ifr_ifindex = interface;
      return 0;
    case SIOCGIFMTU:
      asked.ifr_mtu = MtuOf(interface);
      return 0;
    case SIOCGIFFLAGS:
      asked.ifr_flags = static_cast<short>(FlagsOf(interface));
      return 0;
    case SIOCGIFHWADDR:
      asked.ifr_hwaddr = {};
      asked.ifr_hwaddr.sa_family = interface == kLoopback ? ARPHRD_LOOPBACK : ARPHRD_ETHER;
      CopyHardwareAddress(Me().node, interface, asked.ifr_hwaddr.sa_data);
      return 0;
    case SIOCGIFTXQLEN:
      asked.ifr_qlen = kQueueLength;
      return 0;
    case SIOCGIFADDR:
    case SIOCGIFNETMASK:
    case SIOCGIFBRDADDR:
      return AddressOf(request, interface, asked);
    default:
      return -EPERM;  // nobody changes the world's interfaces
  }
}

}  // namespace kernel
}  // namespace cmapsim
