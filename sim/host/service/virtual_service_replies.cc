// Sends replies and notifications to the client.

#include <string>

#include "sim/host/service/virtual_service.h"
#include "sim/service/wire/messages.h"

namespace cmapsim {
inline namespace host {

Nanos VirtualService::Now() { return time_.Now(); }

std::optional<uint64_t> VirtualService::SeedOfFaults() {
  const Plan& plan = *plan_;
  return plan.faults.empty() ? std::nullopt : std::optional(plan.seed);
}

void VirtualService::WakeAt(server::Endpoint::ClientId index, Nanos due_ns) {
  time_.At(due_ns, TimelineEventKind::kDelayed, index);
}

void VirtualService::SendReply(server::Endpoint::ClientId index, std::string_view bytes) {
  VirtualConnection& c = connection(static_cast<int>(index));
  if (c.stage != VirtualConnection::Stage::kEstablished) return;
  if (c.shm) {
    if (WriteChunk(c, kResponseRing, {bytes})) c.rings[kResponseRing].Post();
  } else if (c.replies != nullptr) {
    c.answered = true;
    const size_t waiting = c.replies->waiting();
    if (bytes.size() > c.LargestReply() || !c.sent_replies.HasSpace(c.SendBuffer(), waiting))
      return;
    c.sent_replies.Add(bytes.size());
    c.replies->Give() = bytes;
    ++c.control[2];
  }
}

bool VirtualService::WriteChunk(VirtualConnection& c, RingIndex index, server::Parts parts) {
  wire::Ring& ring = c.rings[index];
  const size_t before = ring.Written();
  if (!ring.Write(parts)) return false;
  // If the write index has wrapped around, treat the whole ring as written.
  c.block->MarkWritten(index, ring.Written() < before ? c.block->data_size() : ring.Written());
  if (!c.service && endpoint_.CorruptsChunk()) ring.CorruptMark(before);
  return true;
}

void VirtualService::Notify(int index, const cmap::Notification& n) {
  wire::EncodeNotification(n, head_);
  endpoint_.Event(index, {head_, n.new_value.bytes, n.old_value.bytes});
}

void VirtualService::SendOtherEvent(server::Endpoint::ClientId index, std::string_view bytes) {
  endpoint_.Event(index, {bytes});
}

void VirtualService::WakeClusterAt(Nanos due_ns) {
  time_.At(due_ns, TimelineEventKind::kOtherServices, 0);
}

bool VirtualService::SendEvent(server::Endpoint::ClientId index, server::Parts parts, bool again) {
  VirtualConnection& c = connection(static_cast<int>(index));
  if (c.stage != VirtualConnection::Stage::kEstablished) return true;
  size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  if (again && size > c.max_message) return false;
  const bool sent = c.shm ? WriteChunk(c, kEventRing, parts) : SendDatagram(c, parts, size);
  full_ = full_ || !sent;
  if (!sent || !c.shm) return sent;
  c.rings[kEventRing].Post();
  ++c.unsent_wakeups;
  SendWakeups(c);
  return true;
}

bool VirtualService::SendDatagram(VirtualConnection& c, server::Parts parts, size_t size) {
  if (c.events == nullptr || !c.sent_events.HasSpace(c.SendBuffer(), c.events->waiting()))
    return false;
  if (size > c.LargestReply()) return true;  // corosync logs EMSGSIZE and drops the message
  c.sent_events.Add(size);
  std::string& datagram = c.events->Give();
  for (const std::string_view part : parts) datagram += part;
  ++c.control[4];
  return true;
}

void VirtualService::SendWakeups(VirtualConnection& c) {
  if (c.stream == nullptr || !c.stream->HasSpace()) {
    full_ = true;
    return;
  }
  // Like libqb, sends all outstanding bytes in one message.
  c.stream->Give(std::string(c.unsent_wakeups, '\0'));
  c.unsent_wakeups = 0;
}

void VirtualService::FlushQueues() {
  if (!alive_ || stopped_) return;
  full_ = false;
  for (int i = 0; i < connection_count_; ++i) {
    if (connection(i).unsent_wakeups > 0) SendWakeups(connection(i));
    endpoint_.Wake(i);
  }
}

}  // namespace host
}  // namespace cmapsim
