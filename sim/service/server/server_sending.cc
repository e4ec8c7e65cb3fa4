// Replies and notifications, on their way to clients.
#include <signal.h>
#include <sys/socket.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/service/server/server.h"
#include "sim/service/wire/messages.h"

namespace cmapsim::server {
namespace {

// The longest time between two attempts to send to clients without space. There is no wait while
// any client reads; otherwise the time doubles.
constexpr int kLastRetryMs = 32;

}  // namespace

std::optional<uint64_t> Server::SeedOfFaults() {
  return faults_.empty() ? std::nullopt : std::optional(options_.seed);
}

void Server::WakeAt(Endpoint::ClientId id, Nanos due_ns) {
  due_.emplace(due_ns, static_cast<cmap::ConnectionId>(id));
}

bool Server::Raise(int signal, std::optional<Nanos> undone_after_ns) {
  if (undone_after_ns) {
    Nanos& after_ns = signal == SIGKILL ? state_.restart_after_ns : state_.continue_after_ns;
    after_ns = std::max<Nanos>(*undone_after_ns, 1);
  }
  if (options_.tells_last_keys) options_.environment->OnLastKeys(EncodedKeys());
  raise(signal);
  return true;
}

void Server::SendReply(Endpoint::ClientId id, std::string_view bytes) {
  ClientOf(id).channel->Reply(bytes);
}

void Server::Notify(Client& client, const cmap::Notification& notification) {
  if (client.channel == nullptr) return;
  if (options_.environment != nullptr) options_.environment->OnEvent();
  wire::EncodeNotification(notification, head_);
  endpoint_.Event(client.id, {head_, notification.new_value.bytes, notification.old_value.bytes});
  LimitQueuedEvents();
}

void Server::SendOtherEvent(Endpoint::ClientId id, std::string_view bytes) {
  if (ClientOf(id).channel == nullptr || std::ranges::count(slow_clients_, id) > 0) return;
  endpoint_.Event(id, {bytes});
  LimitQueuedEvents();
}

void Server::LimitQueuedEvents() {
  if (endpoint_.queued_bytes() <= kMostQueuedBytes) return;
  slow_clients_.push_back(static_cast<cmap::ConnectionId>(endpoint_.ClientWithLargestQueue()));
  endpoint_.Forget(slow_clients_.back());
}

bool Server::SendEvent(Endpoint::ClientId id, Parts parts, bool again) {
  Client& client = ClientOf(id);
  size_t size = 0;
  for (const std::string_view part : parts) size += part.size();
  if (again && size > client.max_message) return false;
  if (!client.channel->SendEvent(parts)) {
    full_.insert(client.id);
    return false;
  }
  if (client.channel->wakes_by_stream()) {
    ++client.unsent_wakeups;
    SendWakeups(client);
  }
  return true;
}

// Like libqb, sends all outstanding bytes in one message. Bytes that find no space are sent later.
void Server::SendWakeups(Client& client) {
  static constexpr char kBytes[4096] = {};
  while (client.unsent_wakeups > 0) {
    const ssize_t sent = send(client.stream, kBytes, std::min(client.unsent_wakeups, sizeof kBytes),
                              MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent <= 0) break;
    client.unsent_wakeups -= static_cast<size_t>(sent);
  }
  if (client.unsent_wakeups > 0) full_.insert(client.id);
}

void Server::SendPendingMessages() {
  while (!due_.empty() && due_.begin()->first <= now_ns_) {
    const cmap::ConnectionId id = due_.extract(due_.begin()).value().second;
    const auto found = clients_.find(id);
    if (found == clients_.end()) continue;
    found->second->channel == nullptr ? AnswerSetup(*found->second) : void(endpoint_.Wake(id));
  }
  bool moved = full_.empty();
  for (const cmap::ConnectionId id : std::exchange(full_, {})) {
    Client& client = ClientOf(id);
    const size_t before = client.unsent_wakeups;
    SendWakeups(client);
    moved = endpoint_.Wake(id) || client.unsent_wakeups < before || moved;
  }
  retry_ms_ = moved ? 0 : std::clamp(2 * retry_ms_, 1, kLastRetryMs);
}

}  // namespace cmapsim::server
