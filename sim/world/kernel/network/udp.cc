#include "sim/world/kernel/network/udp.h"

#include <poll.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <utility>

#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/options.h"
#include "sim/world/kernel/network/readiness.h"
#include "sim/world/kernel/network/socket_table.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// What Linux counts for a packet with so many bytes: its buffer, and its struct sk_buff. The
// numbers are those of SO_MEMINFO on x86-64.
uint32_t TrueSize(uint32_t size) {
  constexpr uint32_t kAround = 379;
  constexpr uint32_t kSmallest = 576;
  // From this size on, Linux stores the data in pages, and does not round up to a power of two.
  constexpr uint32_t kLargest = 16384;
  constexpr uint32_t kOfStruct = 256;
  if (size + kAround >= kLargest) return size + kSmallest + kOfStruct;
  return (size + kAround <= kSmallest ? kSmallest : std::bit_ceil(size + kAround)) + kOfStruct;
}

uint32_t ChargeOf(const NetworkSocket& socket, const DatagramHead& head) {
  const auto fragments = static_cast<uint32_t>(FragmentsOf(head));
  if (fragments == 1 || NodeOf(head.from.ip, socket.node) == socket.node)
    return TrueSize(head.size);
  return fragments * TrueSize(kMtu);
}

// Returns false, and queues nothing, if SO_RCVBUF or the world's memory is full.
bool Enqueue(NetworkSocket& socket, ByteQueue& queue, DatagramHead head, const ByteQueue& bytes) {
  const uint32_t charge = ChargeOf(socket, head);
  const bool is_full = socket.charged != 0 && socket.charged + charge > BufferOf<SO_RCVBUF>(socket);
  if (is_full || sizeof head + head.size > FreeBytes()) return false;
  socket.charged += charge;
  head.arrived = TheClock().now;
  Parts from(&head, sizeof head);
  Append(queue, from, sizeof head);
  Append(queue, bytes, head.size);
  return true;
}

// The socket that gets a datagram: preferably one connected to the sender, then one bound to
// exactly this address. Among equals the first in the table wins.
NetworkSocket* FindReceiver(int node, const SocketAddress& from, const SocketAddress& to) {
  NetworkSocket* best = nullptr;
  int best_score = -1;
  for (NetworkSocket* at = FirstAtPort(node, to.port); at != nullptr; at = NextAtPort(*at)) {
    NetworkSocket& socket = *at;
    if (socket.node != node || socket.local.port != to.port || !Accepts(socket, to.ip) ||
        (socket.connected && (socket.peer.ip != from.ip || socket.peer.port != from.port))) {
      continue;
    }
    const int score = (socket.connected ? 2 : 0) + (IsAny(socket.local.ip) ? 0 : 1);
    if (score < best_score || (score == best_score && at > best)) continue;
    best = &socket;
    best_score = score;
  }
  return best;
}

bool QueuesErrors(const NetworkSocket& socket, const Ip& to) {
  return IsIpv4(to) ? IsOn<IPPROTO_IP, IP_RECVERR>(socket)
                    : IsOn<IPPROTO_IPV6, IPV6_RECVERR>(socket);
}

// The socket that wants to hear that this datagram did not arrive, or nullptr.
NetworkSocket* FindSender(int node, const DatagramHead& head) {
  NetworkSocket* const socket = node < 0 ? nullptr : FindReceiver(node, head.to, head.from);
  return socket != nullptr && (socket->connected || QueuesErrors(*socket, head.to.ip)) ? socket
                                                                                       : nullptr;
}

void ReportErrorToSender(int node, const DatagramHead& head, const ByteQueue& bytes) {
  NetworkSocket* const socket = FindSender(node, head);
  if (socket == nullptr) return;
  if (QueuesErrors(*socket, head.to.ip)) Enqueue(*socket, socket->errors, head, bytes);
  socket->error = head.error;
  Notify(*socket);
}

// ICMP's "port unreachable", which has the beginning of the datagram.
void SendPortUnreachable(int node, DatagramHead head, ByteQueue& bytes) {
  const int sender = NodeOf(head.from.ip, node);
  if (FindSender(sender, head) == nullptr) return;
  head.error = ECONNREFUSED;
  head.size = std::min(head.size, IsIpv4(head.to.ip) ? 520U : 1184U);
  sender == node ? ReportErrorToSender(node, head, bytes) : ReturnOverLink(node, head, bytes);
}

bool MayFragment(const NetworkSocket& socket, const Ip& to) {
  if (!IsIpv4(to) && IsOn<IPPROTO_IPV6, IPV6_DONTFRAG>(socket)) return false;
  // IP_PMTUDISC_* and IPV6_PMTUDISC_* have the same values.
  const int discovery = IsIpv4(to) ? ValueOf<IPPROTO_IP, IP_MTU_DISCOVER>(socket)
                                   : ValueOf<IPPROTO_IPV6, IPV6_MTU_DISCOVER>(socket);
  return discovery < IP_PMTUDISC_DO || discovery == IP_PMTUDISC_OMIT;
}

bool IsTooLarge(const NetworkSocket& socket, const Ip& to, size_t size) {
  if (size > (IsIpv4(to) ? 65507U : 65527U)) return true;
  return size + HeadersTo(to) > MtuTo(socket.node, to) && !MayFragment(socket, to);
}

}  // namespace

uint32_t EventsOfDatagrams(const NetworkSocket& socket) {
  uint32_t events = POLLOUT | POLLWRBAND;
  if (socket.unread.size != 0) events |= POLLIN;
  if (socket.error != 0 || socket.errors.size != 0) events |= POLLERR;
  if (socket.read_shut) events |= POLLIN | POLLRDHUP;
  if (socket.read_shut && socket.write_shut) events |= POLLHUP;
  return events;
}

long SendDatagram(NetworkSocket& socket, const SocketAddress& from, const SocketAddress& to,
                  Parts& bytes, bool more) {
  const bool ipv4 = IsIpv4(to.ip);
  DatagramHead head = {};
  head.from = from;
  head.to = to;
  head.service = static_cast<uint8_t>(ipv4 ? ValueOf<IPPROTO_IP, IP_TOS>(socket)
                                           : ValueOf<IPPROTO_IPV6, IPV6_TCLASS>(socket));
  head.hops = static_cast<uint8_t>(ipv4 ? ValueOf<IPPROTO_IP, IP_TTL>(socket)
                                        : ValueOf<IPPROTO_IPV6, IPV6_UNICAST_HOPS>(socket));
  long result = 0;
  if (IsTooLarge(socket, to.ip, socket.unsent.size + bytes.left())) {
    head.error = EMSGSIZE;
    if (ipv4) head.to.port = socket.connected ? socket.peer.port : 0;
    if (QueuesErrors(socket, to.ip) && Enqueue(socket, socket.errors, head, {})) Notify(socket);
    result = -EMSGSIZE;
  } else if (socket.error != 0) {
    result = -std::exchange(socket.error, 0);
  } else if (socket.write_shut) {
    result = -EPIPE;
  } else if (bytes.left() > FreeBytes()) {
    result = -ENOBUFS;
  } else {
    Append(socket.unsent, bytes, bytes.left());
  }
  socket.corked = more && result == 0;
  socket.corked_to = to;
  if (socket.corked) return 0;
  head.size = socket.unsent.size;
  if (result == 0 && NodeOf(to.ip, socket.node) == socket.node) {
    Arrive(socket.node, head, socket.unsent);
  } else if (result == 0) {
    SendOverLink(socket.node, head, socket.unsent);
  }
  Clear(socket.unsent);
  return result;
}

void Arrive(int node, DatagramHead head, ByteQueue& bytes) {
  if (head.error != 0) return ReportErrorToSender(node, head, bytes);
  NetworkSocket* const socket = FindReceiver(node, head.from, head.to);
  if (socket == nullptr) return SendPortUnreachable(node, head, bytes);
  if (Enqueue(*socket, socket->unread, head, bytes)) Notify(*socket);
}

void Answer(NetworkSocket& socket, const void* bytes, size_t size) {
  if (size > FreeBytes()) return;
  DatagramHead head = {};
  head.size = static_cast<uint32_t>(size);
  ByteQueue queue = {};
  Parts from(bytes, size);
  Append(queue, from, size);
  if (Enqueue(socket, socket.unread, head, queue)) Notify(socket);
  Clear(queue);
}

DatagramHead FirstHeadOf(const ByteQueue& queue) {
  DatagramHead head;
  Parts to(&head, sizeof head);
  Peek(queue, 0, to, sizeof head);
  return head;
}

void DropFirst(NetworkSocket& socket, ByteQueue& queue) {
  const DatagramHead head = FirstHeadOf(queue);
  socket.charged -= ChargeOf(socket, head);
  Drop(queue, sizeof head + head.size);
}

}  // namespace kernel
}  // namespace cmapsim
