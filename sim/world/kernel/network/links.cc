#include "sim/world/kernel/network/links.h"

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/core/random.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/shared/link_faults.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// `ip` must be an address of another node.
Link& LinkTo(int node, const Ip& ip) {
  const int to = NodeOf(ip, node);
  const auto& ips = MachineAt(to).ips;
  const auto address = static_cast<size_t>(std::find(ips.begin(), ips.end(), ip) - ips.begin());
  return TheNetwork().links[static_cast<size_t>(node)][static_cast<size_t>(to)][address];
}

bool IsOff(int node) { return TheNetwork().nodes[static_cast<size_t>(node)].off; }

bool IsCut(int node, const Ip& to) {
  return MachineAt(node).down || MachineAt(NodeOf(to, node)).down || LinkTo(node, to).cut;
}

auto RandomNumbersOf(uint64_t& state) {
  return [&state] { return NextRandom(state); };
}

void PutInFlight(Link& link, Nanos sent, uint64_t& random, Datagram datagram, ByteQueue& bytes) {
  datagram.due = Arrival(link, sent, RandomNumbersOf(random));
  if (DatagramsInFlight().is_full()) return;  // the datagram is lost, as on a congested network
  datagram.bytes = std::exchange(bytes, {});
  DatagramsInFlight().Add(datagram);
}

}  // namespace

DatagramQueue DatagramsInFlight() {
  return {TheNetwork().datagrams, TheNetwork().under_way, TheNetwork().order};
}

bool HasAddress(int node, const Ip& ip) {
  return IsLoopback(ip) || (!MachineAt(node).down && NodeOf(ip, node) == node);
}

long Route(const NetworkSocket& socket, SocketAddress& to) {
  const Ip& own = socket.local.ip;
  if (to.ip == kAnyIpv6 && socket.chose_address && IsIpv4(own)) to.ip = kAnyIpv4;
  if (to.ip == kAnyIpv4) to.ip = IsIpv4(own) && !IsAny(own) ? own : Ipv4(127, 0, 0, 1);
  if (to.ip == kAnyIpv6) to.ip = kLoopbackIpv6;
  if (IsIpv4(to.ip) && IsOn<IPPROTO_IPV6, IPV6_V6ONLY>(socket)) return -ENETUNREACH;
  if (!IsAny(own) && !HasAddress(socket.node, own)) return -ENETUNREACH;
  if (IsLoopback(to.ip)) return 0;
  const int node = NodeOf(to.ip, socket.node);
  if (MachineAt(socket.node).down || node < 0) return -ENETUNREACH;
  const Ip from = IsAny(own) ? SourceFor(to.ip, socket.node) : own;
  if (IsAny(from)) return -ENETUNREACH;
  return IsLoopback(from) && node != socket.node ? -EINVAL : 0;
}

bool Reaches(int node, const Ip& to) {
  const int other = NodeOf(to, node);
  if (other == node) return HasAddress(node, to);
  return other >= 0 && !IsOff(node) && !IsOff(other) && !IsCut(node, to) &&
         LinkTo(node, to).loss < kTotalLoss;
}

size_t MtuTo(int node, const Ip& to) {
  constexpr size_t kLargestIpv4 = 65535;
  if (NodeOf(to, node) != node) return kMtu;
  return IsIpv4(to) ? kLargestIpv4 : kLoopbackMtu;
}

size_t HeadersTo(const Ip& to) { return IsIpv4(to) ? 28 : 48; }

size_t FragmentsOf(const DatagramHead& head) {
  constexpr size_t kOfUdp = 8;
  if (head.size + HeadersTo(head.to.ip) <= kMtu) return 1;
  const size_t in_one = IsIpv4(head.to.ip) ? 1480 : 1448;
  return (head.size + kOfUdp + in_one - 1) / in_one;
}

void SendOverLink(int node, const DatagramHead& head, ByteQueue& bytes) {
  Link& link = LinkTo(node, head.to.ip);
  const size_t fragments = FragmentsOf(head);
  const size_t size = head.size + fragments * HeadersTo(head.to.ip);
  if (IsCut(node, head.to.ip)) return;
  const auto sent =
      Departure(link, size, fragments, TheClock().now, RandomNumbersOf(TheNetwork().random));
  if (!sent) return;
  ++TheNetwork().carried;
  PutInFlight(link, *sent, TheNetwork().random, {0, 0, NodeOf(head.to.ip, node), head, {}}, bytes);
}

void ReturnOverLink(int node, const DatagramHead& head, ByteQueue& bytes) {
  // Limit ICMP errors as Linux does: by net.ipv4.icmp_ratelimit, or IPv6's limit for a /64 prefix.
  const Nanos interval = IsIpv4(head.from.ip) ? kSecond : kSecond / 4;
  constexpr int kBurst = 6;
  const Nanos now = TheClock().now;
  if (!Reaches(node, head.from.ip)) return;
  Link& link = LinkTo(node, head.from.ip);
  if (link.errors_until > now + (kBurst - 1) * interval) return;
  link.errors_until = std::max(link.errors_until, now) + interval;
  // A separate generator keeps ICMP errors from changing the losses and delays of datagrams.
  uint64_t random = ~TheNetwork().random + TheNetwork().order;
  if (IsLost(link, 1, RandomNumbersOf(random))) return;
  PutInFlight(link, now, random, {0, 0, NodeOf(head.from.ip, node), head, {}}, bytes);
}

}  // namespace kernel
}  // namespace cmapsim
