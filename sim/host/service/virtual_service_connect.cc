// How clients come and go: the set-up of a connection, the files that it has, and its end.

#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstring>

#include "sim/host/service/virtual_service.h"
#include "sim/host/tasks/signals.h"

namespace cmapsim {
inline namespace host {
namespace {

unsigned Bit(FileKind kind, int ring) { return 1U << (static_cast<int>(kind) + ring); }

// Whether neither side still has a part of the connection.
bool IsUnused(const VirtualConnection& c) {
  return c.stage == VirtualConnection::Stage::kGone && c.stream == nullptr &&
         c.replies == nullptr && c.events == nullptr && !c.accepts_later && c.files == 0 &&
         !c.directory && c.open == 0 && c.mapped == 0 && c.damaged == 0;
}

constexpr std::string_view kRingNames[] = {"request", "response", "event"};

}  // namespace

int VirtualService::AllocateConnection() {
  if (connection_count_ >= kNumberedConnections && any_closed_) {
    for (int i = 0; i < connection_count_; ++i) {
      VirtualConnection& c = connection(i);
      if (!IsUnused(c)) continue;
      if (c.block != nullptr) rings_.Release(c.block);
      return i;
    }
  }
  if (connection_count_ >= static_cast<int>(kServiceConnections)) return -1;
  if (connections_.size() == static_cast<size_t>(connection_count_)) {
    connections_.push_back(std::make_unique<VirtualConnection>());
  }
  return connection_count_++;
}

int VirtualService::Connect(ServiceStream* stream, std::optional<model::Service> service) {
  if (!alive_) return -ECONNREFUSED;
  const int index = AllocateConnection();
  if (index < 0) return -ECONNREFUSED;
  VirtualConnection& c = connection(index);
  c.stage = VirtualConnection::Stage::kAuthenticating;
  c.service = service;
  c.stream = stream;
  c.received.clear();
  c.requests.clear();
  c.wakeups = c.unsent_wakeups = 0;
  c.files = c.open = c.mapped = c.truncated = 0;
  c.directory = false;
  c.damaged = 0;
  c.block = nullptr;
  c.control = nullptr;
  c.replies = c.events = nullptr;
  c.accepts_later = false;
  c.answered = false;
  return index;
}

void VirtualService::ScheduleReadable(int index) {
  time_.At(time_.Now(), TimelineEventKind::kServiceReadable, index);
}

void VirtualService::OnStreamBytes(int index, std::string_view bytes) {
  VirtualConnection& c = connection(index);
  if (c.stage == VirtualConnection::Stage::kAuthenticating) {
    c.received.append(bytes);
  } else {
    c.wakeups += bytes.size();
  }
  ScheduleReadable(index);
}

void VirtualService::OnClientClosed(int index) {
  connection(index).stream = nullptr;
  any_closed_ = true;
  ScheduleReadable(index);
}

void VirtualService::ReadFromClient(int index) {
  VirtualConnection& c = connection(index);
  if (!alive_ || c.stage == VirtualConnection::Stage::kGone) return;
  if (c.stage == VirtualConnection::Stage::kEstablished) {
    ReadRequests(index);
  } else if (!c.accepts_later && c.received.size() >= wire::kSetupRequestSize) {
    c.received.resize(wire::kSetupRequestSize);
    if (wire::ReadSetupRequest(c.received.data()).id != wire::kAuthenticate)
      return Disconnect(index);
    if (const auto delay_ns = endpoint_.Accept(index)) {
      c.accepts_later = true;
      time_.At(time_.Now() + *delay_ns, TimelineEventKind::kAccept, index);
    } else {
      Accept(index);
    }
  }
  if (c.stream == nullptr) Disconnect(index);
  ScheduleStats();
}

void VirtualService::Accept(int index) {
  VirtualConnection& c = connection(index);
  c.accepts_later = false;
  if (!alive_ || c.stage != VirtualConnection::Stage::kAuthenticating) return;
  if (c.stream == nullptr) return Disconnect(index);
  const wire::SetupRequest request = wire::ReadSetupRequest(c.received.data());
  c.received.clear();
  if (const int error = endpoint_.Refusal(index)) return Refuse(c, error);
  c.max_message = request.max_message;
  Establish(c, index);
  ScheduleStats();
}

void VirtualService::Establish(VirtualConnection& c, int index) {
  constexpr uint32_t kMaxMessage = 64U << 20;  // the virtual host has no memory for more
  c.shm = plan_->transport == Transport::kShm;
  AssignFileNames(c, index);
  if (c.max_message > kMaxMessage) return Refuse(c, ENOMEM);
  if (const int error = c.service ? cluster_->Connect(index, *c.service) : 0)
    return Refuse(c, error);
  if (c.shm) {
    SetUpShm(c);
    c.block->connection = index;
  } else {
    SetUpSocket(c, index);
  }
  c.directory = true;
  c.stage = VirtualConnection::Stage::kEstablished;
  if (IsInSyncStep(c) || is_cluster_synchronising_) SetFlowControl(c);
  if (!c.service) service_.Connect(index, plan_->transport);
  c.stream->PushWithoutCopy(c.response);
}

void VirtualService::AssignFileNames(VirtualConnection& c, int index) const {
  const VirtualConnection::NamedFor named_for = {pid_, c.shm, c.max_message, c.service};
  if (c.named_for == named_for) return;
  c.named_for = named_for;
  char base[96];
  std::snprintf(base, sizeof base, "/dev/shm/qb-%d-%d-%d-%06d/qb", pid_, kClientPid, 30 + index,
                index);
  c.base = base;
  const std::string service = "-" + std::string(c.ServiceName());
  std::string names[kRingCount];
  for (size_t ring = 0; ring < kRingCount; ++ring) {
    names[ring] = c.base + "-" + std::string(kRingNames[ring]) + service;
    c.paths[ring] = names[ring] + "-header";
    c.paths[kRingCount + ring] = names[ring] + "-data";
  }
  c.paths[static_cast<size_t>(FileKind::kControl)] = c.base + "-control" + service;
  c.response.resize(wire::kSetupResponseSize);
  const std::string socket = c.base + service;
  const auto connection = static_cast<uint64_t>(index) + 1;
  wire::WriteSetupResponse(
      {.type = c.shm ? wire::kTypeShm : wire::kTypeSocket,
       .max_message = c.max_message,
       .connection = connection,
       .request = c.shm ? names[0] : c.paths[static_cast<size_t>(FileKind::kControl)],
       .response = c.shm ? names[1] : socket,
       .event = c.shm ? std::string_view(names[2]) : std::string_view()},
      c.response.data());
}

// Like libqb, sends an answer with the error and then closes the stream.
void VirtualService::Refuse(VirtualConnection& c, int error) {
  wire::WriteSetupResponse({.error = -error}, refusal_.data());
  c.stream->Give(refusal_);
  c.stream->End(false);
  c.stage = VirtualConnection::Stage::kGone;
}

void VirtualService::SetUpShm(VirtualConnection& c) {
  c.block = rings_.Acquire(wire::RingDataSize(c.max_message));
  for (int ring = 0; ring < kRingCount; ++ring) {
    const auto i = static_cast<size_t>(ring);
    c.rings[i] =
        wire::Ring(c.block->server.header(ring), c.block->server.data(ring), c.block->data_size());
    c.rings[i].Format(c.paths[i], c.paths[kRingCount + i]);
    c.files |= Bit(FileKind::kHeader, ring) | Bit(FileKind::kData, ring);
  }
}

void VirtualService::SetUpSocket(VirtualConnection& c, int index) {
  c.control =
      reinterpret_cast<int32_t*>(control_pages_ + static_cast<size_t>(index) * kControlPage);
  std::memset(c.control, 0, 64);
  c.inbox = wire::Inbox(c.max_message, /*is_of_cmap=*/!c.service);
  for (SentDatagrams* const sent : {&c.sent_requests, &c.sent_replies, &c.sent_events})
    sent->Clear();
  c.files = Bit(FileKind::kControl, 0);
}

// The directory's name ends with the connection's number: see AssignFileNames.
int VirtualService::FindConnection(std::string_view path) const {
  const auto has = [&](int index) {
    if (index < 0 || index >= connection_count_) return false;
    const std::string_view directory = connections_[static_cast<size_t>(index)]->Directory();
    return !directory.empty() && path.starts_with(directory) &&
           (path.size() == directory.size() || path[directory.size()] == '/');
  };
  int index = connection_count_ - 1;  // most paths belong to the newest connection
  if (has(index)) return index;

  constexpr std::string_view kBegin = "/dev/shm/qb-";
  constexpr size_t kDigits = 6;
  if (!path.starts_with(kBegin)) return -1;
  const std::string_view directory = path.substr(0, path.find('/', kBegin.size()));
  std::from_chars(directory.end() - kDigits, directory.end(), index);
  return has(index) ? index : -1;
}

ServiceDatagrams** VirtualService::FindClientSocketSlot(std::string_view name) {
  const int index = FindConnection(name);
  if (index < 0) return nullptr;
  VirtualConnection& c = connection(index);
  const std::string_view socket = c.SocketOf(name);
  return socket == "-response" ? &c.replies : socket == "-event" ? &c.events : nullptr;
}

int VirtualService::FindConnectionOfServiceSocket(std::string_view name) const {
  const int index = FindConnection(name);
  if (index < 0) return -1;
  const VirtualConnection& c = *connections_[static_cast<size_t>(index)];
  if (c.stage != VirtualConnection::Stage::kEstablished) return -1;
  return c.SocketOf(name) == "-event-tx" || c.SocketOf(name) == "-request" ? index : -1;
}

int VirtualService::FindControl(const void* address) const {
  const size_t index =
      (reinterpret_cast<uintptr_t>(address) - reinterpret_cast<uintptr_t>(control_pages_)) /
      kControlPage;
  const bool is_it =
      index < static_cast<size_t>(connection_count_) && connections_[index]->control == address;
  return is_it ? static_cast<int>(index) : -1;
}

void VirtualService::Disconnect(int index) {
  VirtualConnection& c = connection(index);
  if (c.stage == VirtualConnection::Stage::kGone) return;
  if (c.stage == VirtualConnection::Stage::kEstablished) {
    c.stage = VirtualConnection::Stage::kGone;
    c.service ? cluster_->Disconnect(index) : service_.Disconnect(index);
    if (c.shm && c.block != nullptr) {
      for (wire::Ring& ring : c.rings) ring.DropReference();
    }
  }
  c.stage = VirtualConnection::Stage::kGone;
  c.files = 0;
  c.directory = false;
  c.unsent_wakeups = 0;
  endpoint_.Forget(index);
  if (c.stream != nullptr) c.stream->End(c.wakeups > 0);
}

}  // namespace host
}  // namespace cmapsim
