// Reads requests from both transports, carries them out and answers them.
#include <algorithm>
#include <cerrno>
#include <csignal>
#include <optional>
#include <string>
#include <utility>

#include "sim/host/service/virtual_service.h"
#include "sim/service/wire/answer.h"
#include "sim/service/wire/messages.h"

namespace cmapsim {
inline namespace host {

bool VirtualService::IsFull(int index, size_t buffer) {
  VirtualConnection& c = connection(index);
  if (c.stage != VirtualConnection::Stage::kEstablished) return false;
  // Until the first reply the service's socket is unconnected, so kUnconnectedQueue limits it too.
  if (!c.answered && c.requests.size() >= kUnconnectedQueue) return true;
  return !c.sent_requests.HasSpace(buffer, c.requests.size());
}

int VirtualService::OnDatagram(int index, std::string_view bytes, size_t buffer) {
  VirtualConnection& c = connection(index);
  if (c.stage != VirtualConnection::Stage::kEstablished) return ECONNREFUSED;
  if (IsFull(index, buffer)) return EAGAIN;
  c.sent_requests.Add(bytes.size());
  c.requests.emplace_back(bytes);
  ScheduleReadable(index);
  return 0;
}

// A stopped service reads the request again when it goes on.
bool VirtualService::Admit(int index, std::string_view message) {
  const std::optional<model::Service> service = connection(index).service;
  if (service && wire::ClassifyRequest(*service, message).is_multicast()) return true;
  const bool admitted = endpoint_.Admit(index);
  if (stopped_)
    kept_.push_back({0, 0, static_cast<uint32_t>(TimelineEventKind::kServiceReadable), index});
  return admitted;
}

void VirtualService::CountRequestAtOnce() {
  for (int i = 0; i < connection_count_; ++i) {
    const VirtualConnection& c = connection(i);
    if (c.stage == VirtualConnection::Stage::kEstablished && c.shm) return void(Admit(i));
  }
}

bool VirtualService::Raise(int signal, std::optional<Nanos> undone_after_ns) {
  const bool kills = signal == SIGKILL;
  kills ? Kill() : Stop();
  if (undone_after_ns) {
    const TimelineEventKind due =
        kills ? TimelineEventKind::kServiceStart : TimelineEventKind::kServiceContinue;
    time_.At(time_.Now() + *undone_after_ns, due, pid_);
  }
  return false;
}

void VirtualService::ReadRequests(int index) {
  VirtualConnection& c = connection(index);
  // EndSync or FollowCluster schedules the reading again.
  const auto is_held = [&] { return IsHeld(c) && (has_held_requests_ = true); };
  if (is_held()) return;
  UpdateUptime();
  // The client has truncated a file of the connection, so the real daemon would die of SIGBUS when
  // it reads the request.
  if (c.truncated != 0 && (c.wakeups > 0 || !c.requests.empty())) return Kill();
  if (!c.shm) {
    while (!c.requests.empty()) {
      if (is_held() || !Admit(index, c.requests.front())) return;
      const std::string datagram = std::move(c.requests.front());
      c.requests.pop_front();
      const auto message = c.inbox.Take(datagram);
      if (!message) return Disconnect(index);
      --c.control[0];
      AnswerRequest(index, *message);
    }
    return;
  }
  while (c.wakeups > 0) {
    wire::Ring& ring = c.rings[kRequestRing];
    if (ring.Semaphore() <= 0) {  // discard a wakeup byte that has no request
      --c.wakeups;
      continue;
    }
    const auto message = ring.Peek();
    if (!message) return Disconnect(index);
    // Like libqb, ignore an empty chunk and never reclaim it, so that it blocks all later chunks.
    if (message->empty()) {
      ring.Take();
      --c.wakeups;
      continue;
    }
    if (is_held() || !Admit(index, *message)) return;
    c.block->MarkWritten(
        kRequestRing, message->data() - c.block->server.data(kRequestRing) + message->size() + 16);
    ring.Take();
    AnswerRequest(index, c.service ? *message : wire::ReadChunk(ring, *message));
    ring.Reclaim();
    --c.wakeups;
  }
}

void VirtualService::AnswerOtherRequest(int index, std::string_view message) {
  const wire::OtherRequest request = wire::ClassifyRequest(*connection(index).service, message);
  if (!request.is_simulated) refuse_(request.FullName());
  // Only a world intercepts the call of libqb into which this fault is injected.
  if (request.is_multicast() &&
      std::ranges::count(plan_->faults, FaultKind::kServiceMulticastRefuse, &Fault::kind) > 0)
    refuse_("the fault service.multicast.refuse");
  if (TraceWriter* line = request.is_multicast() ? nullptr : lines_.Line("service"))
    line->Field("connection", index).Field("request", request.FullName()).End();
  cluster_->CarryOut(index, request, message);
}

void VirtualService::AnswerRequest(int index, std::string_view message) {
  const wire::Request r = wire::ParseRequest(message);
  if (r.id == wire::kDisconnect) return Disconnect(index);
  if (connection(index).service) return AnswerOtherRequest(index, message);
  if (TraceWriter* line = lines_.Line("service")) {
    line->Field("connection", index).Field("request", wire::OperationName(r.id)).End();
  }
  endpoint_.CarryOut(index, r.id, [&] {
    if (wire::Answer(service_, index, r, connection(index).LargestReply(), reply_))
      endpoint_.Reply(index, reply_);
  });
}

}  // namespace host
}  // namespace cmapsim
