// The part of ServedCluster that serves clients and runs timers.
#include "sim/service/server/served_cluster.h"

#include <signal.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "sim/service/wire/other_answers.h"
#include "sim/service/wire/other_events.h"

namespace cmapsim::server {

ServedCluster::ServedCluster(Host& host, Endpoint& endpoint, cmap::Service& maps, const Plan& plan,
                             LastingCluster lasting)
    : host_(host),
      endpoint_(endpoint),
      maps_(maps),
      plan_(plan),
      others_(lasting.others),
      lasting_(lasting.plain),
      keys_([&maps](std::string_view key) { return maps.Peek(key); }) {}

void ServedCluster::OnKeyChanged(std::string_view key, const cmap::ValueView* value) {
  if (daemon_) daemon_->membership().OnKeyChanged(key, value);
}

// Clients -----------------------------------------------------------------------------------------

int ServedCluster::Connect(Endpoint::ClientId client, model::Service service) {
  Start();
  if (!daemon_->Connect(client, service)) return ECONNREFUSED;
  endpoint_.MarkAsOfOtherService(client);
  clients_[client] = {.serial = ++connections_};
  return 0;
}

void ServedCluster::Disconnect(Endpoint::ClientId client) {
  if (clients_.erase(client) > 0) daemon_->Disconnect(client);
}

void ServedCluster::CarryOut(Endpoint::ClientId client, const wire::OtherRequest& request,
                             std::string_view message) {
  if (!request.is_multicast() && endpoint_.RefuseOtherRequest(client, request.needs_ring)) return;
  std::string reply = wire::AnswerOther(*daemon_, maps_, client, request, message);
  if (request.service == model::Service::kVotequorum) SaveVotes();
  if (!reply.empty()) endpoint_.Reply(client, reply);
}

bool ServedCluster::IsSynchronising() const {
  return daemon_ && (daemon_->membership().TimeUntilSynchronised() > 0 || daemon_->AwaitsDevice());
}

bool ServedCluster::Holds(std::optional<model::Service> service) const {
  if (!daemon_) return false;
  const model::Membership& membership = daemon_->membership();
  return membership.is_update_due() || membership.TimeUntilSynchronised() > 0 ||
         (daemon_->AwaitsDevice() && service != model::Service::kVotequorum);
}

void ServedCluster::SendNow(model::ConnectionId to, const model::Event& event) {
  for (const std::string& bytes : wire::EncodeEvent(event, daemon_->quorum().UsesModelV1(to)))
    host_.SendOtherEvent(to, bytes);
}

void ServedCluster::Send(model::ConnectionId to, model::Event event, Nanos delay_ns) {
  Client& client = clients_.at(to);
  if (delay_ns == 0 && client.delayed_events == 0) return SendNow(to, event);
  ++client.delayed_events;
  client.last_due_ns = std::max(client.last_due_ns, Now() + delay_ns);
  AddTimer(client.last_due_ns, [this, to, serial = client.serial, event = std::move(event)] {
    const auto at = clients_.find(to);
    if (at == clients_.end() || at->second.serial != serial) return;
    --at->second.delayed_events;
    SendNow(to, event);
  });
}

void ServedCluster::AnswerShutdown(model::ConnectionId to, cs_error_t result) {
  std::string reply = wire::EncodeShutdownReply(result);
  endpoint_.Reply(to, reply);
}

void ServedCluster::StoreForPeers(std::string_view group, uint32_t node, uint32_t pid,
                                  const std::string& bytes) {
  for (const int32_t peer : others_.ReceiversOf(node, group)) {
    others_.Store(peer, {node, pid, bytes});
    Step change;
    change.op = Op::kSay;
    change.peer = peer;
    change.node = node;
    change.context = pid;
    change.bytes = bytes;
    host_.OnChangeOfOtherNodes(change);
  }
}

void ServedCluster::OnMulticast(const model::GroupMessage& message) {
  if (others_.peers().empty()) return;
  const std::string_view group = model::TextOf(message.group);
  const model::Fragment::Position position = message.fragment.position;
  if (position == model::Fragment::kWhole)
    return StoreForPeers(group, message.node, message.pid, *message.bytes);
  const auto at = fragments_.try_emplace({message.pid, std::string(group)}).first;
  if (position == model::Fragment::kFirst) at->second.clear();
  at->second += *message.bytes;
  if (position != model::Fragment::kLast) return;
  if (at->second.size() == message.fragment.message_size)
    StoreForPeers(group, message.node, message.pid, at->second);
  fragments_.erase(at);
}

// Timers ------------------------------------------------------------------------------------------

void ServedCluster::AddTimer(Nanos at_ns, std::function<void()> function) {
  if (!timers_.contains(at_ns)) host_.WakeClusterAt(at_ns);
  timers_.emplace(at_ns, std::move(function));
}

// The steps of one instant reach a server one by one, so an immediate timer waits for the others.
void ServedCluster::SetTimer(Nanos at_ns, std::function<void()> function) {
  AddTimer(at_ns > Now() ? at_ns : Now() + kMillisecond, std::move(function));
}

void ServedCluster::EndProcessSoon(std::optional<Nanos> restart_after_ns) {
  is_ending_ = true;
  AddTimer(Now() + kMillisecond, [this, restart_after_ns] {
    timers_.clear();
    static_cast<void>(host_.Raise(SIGKILL, restart_after_ns));
  });
}

std::optional<Nanos> ServedCluster::NextDue() const {
  return timers_.empty() ? std::nullopt : std::optional(timers_.begin()->first);
}

void ServedCluster::RunDueTimers() {
  if (!daemon_) return;
  while (!timers_.empty() && timers_.begin()->first <= Now()) {
    timers_.extract(timers_.begin()).mapped()();
    SaveVotes();
  }
  // Wake the server when held requests can go on.
  const Nanos end_ns = Now() + daemon_->membership().TimeUntilSynchronised();
  if (end_ns > Now() && !timers_.contains(end_ns)) AddTimer(end_ns, [] {});
}

}  // namespace cmapsim::server
