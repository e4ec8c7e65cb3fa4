#include "sim/world/kernel/network/tcp.h"

#include <poll.h>

#include <algorithm>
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

using enum TcpState;

constexpr Nanos kShortestRto = 200 * kMillisecond;
constexpr Nanos kLongestRto = 120 * kSecond;
// Linux first sends a loss probe. Its timeouts count from the retransmission after that.
constexpr Nanos kFirstRetransmission = 2 * kShortestRto;
constexpr Nanos kUsualPatience = 924'600 * kMillisecond;  // net.ipv4.tcp_retries2 = 15

NetworkSocket* OtherEnd(const NetworkSocket& socket) {
  NetworkSocket& other = TheNetwork().sockets[static_cast<size_t>(socket.tcp.other)];
  return other.id == socket.tcp.other_id && other.tcp.state == kOpen &&
                 other.tcp.other_id == socket.id
             ? &other
             : nullptr;
}

bool IsOrphan(const NetworkSocket& socket) {
  return !HasDescriptor(socket) && socket.tcp.listener == 0;
}

bool GetsThrough(const NetworkSocket& socket) { return Reaches(socket.node, socket.peer.ip); }
bool GetsAnswers(const NetworkSocket& socket) {
  return Reaches(NodeOf(socket.peer.ip, socket.node), socket.local.ip);
}

size_t WritableBytes(const NetworkSocket& socket) {
  const size_t buffer = BufferOf<SO_SNDBUF>(socket);
  return buffer - std::min<size_t>(socket.unsent.size, buffer);
}

bool IsWritable(const NetworkSocket& socket) {
  return WritableBytes(socket) >= std::max(socket.unsent.size / 2, 1U);
}

Nanos UserTimeout(const NetworkSocket& socket) {
  return ValueOf<IPPROTO_TCP, TCP_USER_TIMEOUT>(socket) * kMillisecond;
}

void FindNextTimer() {
  Nanos next = kNever;
  for (const NetworkSocket& socket : UsedSockets()) {
    if (socket.tcp.due != 0) next = std::min(next, socket.tcp.due);
  }
  TheNetwork().next_timer = next == kNever ? 0 : next;
}

void SetDue(NetworkSocket& socket, Nanos due) {
  if (std::exchange(socket.tcp.due, due) != due) FindNextTimer();
}

Nanos TimeoutAfterBackoff(Nanos first, int times) {
  constexpr int kEnough = 10;
  return std::min(first << std::min(times, kEnough), kLongestRto);
}

// Arms the keepalive timer once the connection is broken. Probes due before count as answered.
void PlanKeepalive(NetworkSocket& socket) {
  TcpEnd& tcp = socket.tcp;
  if (tcp.stalled) return;
  const bool works = OtherEnd(socket) != nullptr && GetsThrough(socket) && GetsAnswers(socket);
  if (!IsOn<SOL_SOCKET, SO_KEEPALIVE>(socket) || (works && tcp.tries == 0)) {
    tcp.tries = 0;
    return SetDue(socket, 0);
  }
  if (tcp.tries != 0) return;
  const Nanos idle = ValueOf<IPPROTO_TCP, TCP_KEEPIDLE>(socket) * kSecond;
  if (tcp.due == 0) tcp.heard += (TheClock().now - tcp.heard) / idle * idle;
  SetDue(socket, std::max(tcp.heard + idle, TheClock().now));
}

void EndConnection(NetworkSocket& socket, int error) {
  NetworkSocket* const other = OtherEnd(socket);
  if (error == 0 && socket.tcp.ended_first) PutPortInTimeWait(socket);
  socket.tcp.state = kEnded;
  socket.error = error;
  socket.read_shut = socket.write_shut = true;
  socket.bound = socket.chose_port;
  Clear(socket.unsent);
  SetDue(socket, 0);
  IsOrphan(socket) ? FreeSocket(socket) : Notify(socket);
  if (other != nullptr && other != &socket) PlanKeepalive(*other);
}

void HandleTcpReset(NetworkSocket& socket) {
  EndConnection(socket, socket.tcp.got_end ? EPIPE : ECONNRESET);
}

// Resets the connection. As in TCP, a reset that is lost is not sent again.
void Abort(NetworkSocket& socket) {
  NetworkSocket* const other = socket.tcp.state == kOpen ? OtherEnd(socket) : nullptr;
  const bool heard = other != nullptr && GetsThrough(socket);
  if (other == nullptr && socket.tcp.state == kOpen && socket.tcp.got_end && GetsThrough(socket)) {
    ReopenPort(NodeOf(socket.peer.ip, socket.node), socket.peer);
  }
  EndConnection(socket, ECONNRESET);
  if (heard) HandleTcpReset(*other);
}

Nanos RetransmissionDeadline(const NetworkSocket& socket) {
  const Nanos timeout = UserTimeout(socket);
  return socket.tcp.stalled_since + kFirstRetransmission +
         (timeout != 0 ? timeout : kUsualPatience);
}

void Stall(NetworkSocket& socket) {
  TcpEnd& tcp = socket.tcp;
  if (!std::exchange(tcp.stalled, true)) {
    tcp.stalled_since = TheClock().now;
    tcp.tries = 0;
  }
  const Nanos next =
      TheClock().now + TimeoutAfterBackoff(kShortestRto, std::max(tcp.tries++ - 1, 0));
  SetDue(socket, std::min(next, RetransmissionDeadline(socket)));
}

// Records that a segment from the other end has arrived, which restarts keepalive.
void NoteSegmentFromPeer(NetworkSocket& socket) {
  socket.tcp.heard = TheClock().now;
  if (!socket.tcp.stalled) socket.tcp.tries = 0;
}

void EndIfDone(NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  if (tcp.state != kOpen) return;
  const bool done = !tcp.stalled && tcp.sent_end && (tcp.got_end || IsOrphan(socket));
  done ? EndConnection(socket, 0) : PlanKeepalive(socket);
}

void MoveBytesToPeer(NetworkSocket& socket, NetworkSocket& other) {
  const bool was_writable = IsWritable(socket);
  const size_t buffer = std::max(BufferOf<SO_RCVBUF>(other),
                                 static_cast<size_t>(ValueOf<SOL_SOCKET, SO_RCVLOWAT>(other)));
  const size_t window = buffer - std::min<size_t>(other.unread.size, buffer);
  const size_t size = std::min<size_t>({socket.unsent.size, window, FreeBytes()});
  Append(other.unread, socket.unsent, size);
  Drop(socket.unsent, size);
  const bool ends = socket.write_shut && socket.unsent.size == 0 && !socket.tcp.sent_end;
  if (ends) {
    socket.tcp.sent_end = other.tcp.got_end = true;
    socket.tcp.ended_first = !socket.tcp.got_end;
  }
  NoteSegmentFromPeer(other);
  if (size != 0 || ends) Notify(other);
  if (!was_writable && IsWritable(socket)) Notify(socket);
}

// Sends a segment, with or without bytes. Returns false if no answer comes.
bool SendSegment(NetworkSocket& socket) {
  if (!GetsThrough(socket)) return false;
  NetworkSocket* other = OtherEnd(socket);
  if (other != nullptr && socket.unsent.size != 0 && other->read_shut && other->write_shut) {
    EndConnection(*std::exchange(other, nullptr), ECONNRESET);  // the receiver has closed
  }
  if (other != nullptr) MoveBytesToPeer(socket, *other);
  const bool answered = GetsAnswers(socket);
  if (answered && other == nullptr) {
    const bool only_ends = socket.tcp.got_end && socket.write_shut && socket.unsent.size == 0;
    if (socket.tcp.got_end && !only_ends)
      ReopenPort(NodeOf(socket.peer.ip, socket.node), socket.peer);
    only_ends ? EndConnection(socket, 0) : HandleTcpReset(socket);
  } else if (answered) {
    socket.tcp.stalled = false;
    NoteSegmentFromPeer(socket);
    SetDue(socket, 0);
    EndIfDone(socket);
  }
  if (other != nullptr) EndIfDone(*other);
  return answered;
}

NetworkSocket* FindListener(int node, const SocketAddress& to) {
  NetworkSocket* with_any = nullptr;
  for (NetworkSocket& socket : UsedSockets()) {
    if (socket.tcp.state != kListens || socket.node != node || socket.local.port != to.port ||
        !Accepts(socket, to.ip)) {
      continue;
    }
    if (!IsAny(socket.local.ip)) return &socket;
    if (with_any == nullptr) with_any = &socket;
  }
  return with_any;
}

void EstablishConnectionTo(NetworkSocket& socket, const NetworkSocket& other) {
  socket.tcp.state = kOpen;
  socket.tcp.other = IndexOf(other);
  socket.tcp.other_id = other.id;
  NoteSegmentFromPeer(socket);
  SetDue(socket, 0);
}

// Returns false if no answer comes. A listener whose queue is full gives none.
bool SendSyn(NetworkSocket& socket) {
  if (!GetsThrough(socket) || !GetsAnswers(socket)) return false;
  NetworkSocket* const listener = FindListener(NodeOf(socket.peer.ip, socket.node), socket.peer);
  if (listener == nullptr) {
    EndConnection(socket, ECONNREFUSED);
    return true;
  }
  if (listener->tcp.waiting > listener->tcp.backlog) return false;
  NetworkSocket* const other = NewSocket(listener->node);
  if (other == nullptr) return false;
  other->family = listener->family;
  other->type = listener->type;
  other->protocol = listener->protocol;
  other->options = listener->options;
  other->bound = true;
  other->local = socket.peer;
  other->peer = socket.local;
  other->tcp.listener = listener->id;
  ++listener->tcp.waiting;
  EstablishConnectionTo(*other, socket);
  EstablishConnectionTo(socket, *other);
  Notify(*listener);
  Notify(socket);
  return true;
}

void TryToConnect(NetworkSocket& socket) {
  TcpEnd& tcp = socket.tcp;
  const Nanos timeout = UserTimeout(socket);
  const Nanos end = timeout != 0 ? tcp.stalled_since + timeout : kNever;
  if (timeout != 0 ? TheClock().now >= end : tcp.tries > ValueOf<IPPROTO_TCP, TCP_SYNCNT>(socket)) {
    return EndConnection(socket, ETIMEDOUT);
  }
  if (!SendSyn(socket))
    SetDue(socket, std::min(TheClock().now + TimeoutAfterBackoff(kSecond, tcp.tries++), end));
}

void Retransmit(NetworkSocket& socket) {
  if (TheClock().now >= RetransmissionDeadline(socket)) return EndConnection(socket, ETIMEDOUT);
  if (!SendSegment(socket)) Stall(socket);
}

void SendKeepalive(NetworkSocket& socket) {
  TcpEnd& tcp = socket.tcp;
  const Nanos timeout = UserTimeout(socket);
  if (timeout != 0 ? tcp.tries > 0 && TheClock().now - tcp.heard >= timeout
                   : tcp.tries >= ValueOf<IPPROTO_TCP, TCP_KEEPCNT>(socket)) {
    return EndConnection(socket, ETIMEDOUT);
  }
  if (SendSegment(socket)) return;
  ++tcp.tries;
  SetDue(socket, TheClock().now + ValueOf<IPPROTO_TCP, TCP_KEEPINTVL>(socket) * kSecond);
}

void ResetQueuedConnections(const NetworkSocket& listener) {
  while (NetworkSocket* const waiting = FirstQueuedConnection(listener)) {
    waiting->tcp.listener = 0;
    Abort(*waiting);
  }
}

}  // namespace

uint32_t EventsOfStream(const NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  if (tcp.state == kListens) return tcp.waiting != 0 ? POLLIN : 0;
  uint32_t events = socket.error != 0 ? POLLERR : 0;
  if (tcp.state == kConnects) return events;
  const bool ends = socket.read_shut || tcp.got_end;
  if (tcp.state == kNew || (ends && socket.write_shut)) events |= POLLHUP;
  if (ends) events |= POLLIN | POLLRDHUP;
  const bool at_mark = tcp.urgent_end == tcp.taken + 1 && !IsOn<SOL_SOCKET, SO_OOBINLINE>(socket);
  if (std::cmp_greater_equal(socket.unread.size,
                             ValueOf<SOL_SOCKET, SO_RCVLOWAT>(socket) + (at_mark ? 1L : 0L))) {
    events |= POLLIN;
  }
  if (HasUrgent(socket)) events |= POLLPRI;
  if (socket.write_shut || IsWritable(socket)) events |= POLLOUT;
  return events;
}

void BeginConnecting(NetworkSocket& socket) {
  socket.tcp = {};
  socket.tcp.state = kConnects;
  socket.tcp.stalled_since = TheClock().now;
  socket.error = 0;
  TryToConnect(socket);
}

NetworkSocket* FirstQueuedConnection(const NetworkSocket& listener) {
  NetworkSocket* first = nullptr;
  for (NetworkSocket& socket : UsedSockets()) {
    if (socket.tcp.listener != listener.id) continue;
    if (first == nullptr || socket.id < first->id) first = &socket;
  }
  return first;
}

void Disconnect(NetworkSocket& socket) {
  if (socket.tcp.state == kListens) ResetQueuedConnections(socket);
  if (socket.tcp.state == kOpen || socket.tcp.state == kConnects) Abort(socket);
  Clear(socket.unread);
  socket.tcp = {};
  socket.read_shut = socket.write_shut = false;
  Unbind(socket);
  Notify(socket);
}

void CloseStream(NetworkSocket& socket) {
  if (socket.tcp.state == kListens) ResetQueuedConnections(socket);
  if (socket.tcp.state != kOpen || socket.unread.size != 0 || IsOn<SOL_SOCKET, SO_LINGER>(socket)) {
    return Abort(socket);
  }
  socket.read_shut = socket.write_shut = true;
  Advance(socket);
}

void WriteStream(NetworkSocket& socket, Parts& bytes) {
  while (socket.tcp.state == kOpen) {
    // Use at most half of the free memory: MoveBytesToPeer copies the bytes before it frees them.
    const size_t size = std::min({bytes.left(), WritableBytes(socket), FreeBytes() / 2});
    if (size == 0) return;
    Append(socket.unsent, bytes, size);
    socket.tcp.written += size;
    Advance(socket);
  }
}

void MarkUrgent(const NetworkSocket& socket, char byte) {
  NetworkSocket* const other = OtherEnd(socket);
  if (other == nullptr) return;
  other->tcp.urgent_end = socket.tcp.written;
  other->tcp.urgent = byte;
  other->tcp.has_urgent = true;
  Notify(*other);
}

bool HasUrgent(const NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  return tcp.has_urgent && tcp.taken < tcp.urgent_end &&
         tcp.taken + socket.unread.size >= tcp.urgent_end;
}

void TakeFromStream(NetworkSocket& socket, size_t size) {
  Drop(socket.unread, size);
  socket.tcp.taken += size;
  if (NetworkSocket* const other = OtherEnd(socket)) Advance(*other);
}

void Advance(NetworkSocket& socket) {
  const TcpEnd& tcp = socket.tcp;
  if (tcp.state != kOpen || tcp.stalled) return;
  if (socket.unsent.size == 0 && (!socket.write_shut || tcp.sent_end)) return EndIfDone(socket);
  if (!SendSegment(socket)) Stall(socket);
}

Nanos NextTcpTimer() { return TheNetwork().next_timer == 0 ? kNever : TheNetwork().next_timer; }

void FireTcpTimers() {
  if (NextTcpTimer() > TheClock().now) return;
  for (NetworkSocket& socket : UsedSockets()) {
    if (socket.tcp.due == 0 || socket.tcp.due > TheClock().now) continue;
    if (socket.tcp.state == kConnects) {
      TryToConnect(socket);
    } else {
      socket.tcp.stalled ? Retransmit(socket) : SendKeepalive(socket);
    }
  }
  FindNextTimer();
}

}  // namespace kernel
}  // namespace cmapsim
