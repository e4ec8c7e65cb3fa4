#include "sim/service/model/shutdown.h"

#include <algorithm>
#include <utility>

namespace cmapsim::model {

void Shutdown::Ask(ConnectionId id) {
  pending_->replies[id].reset();
  membership_.Send(id, ShutdownQuestion{pending_->flags});
}

void Shutdown::Decide(bool has_timed_out) {
  const auto count = [this](std::optional<bool> reply) {
    return std::ranges::count_if(pending_->replies,
                                 [=](const auto& each) { return each.second == reply; });
  };
  if (count(std::nullopt) > 0 && !has_timed_out) return;
  const bool exits = count(true) == std::ssize(pending_->replies) ||
                     pending_->flags == COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS;
  const std::optional<ConnectionId> requester = pending_->requester;
  pending_.reset();
  if (requester) environment_.AnswerShutdown(*requester, exits ? CS_OK : CS_ERR_BUSY);
  if (exits) environment_.ShutDown(/*is_for_client=*/requester.has_value());
}

void Shutdown::Begin(Pending request) {
  pending_ = std::move(request);
  for (const ConnectionId id : trackers_) {
    if (id != pending_->requester) Ask(id);
  }
  Decide();
  const Nanos timeout_ns =
      membership_.keys().NumberOfType("cfg.shutdown_timeout", ValueType::kUInt32).value_or(5000) *
      kMillisecond;
  environment_.SetTimer(environment_.Now() + timeout_ns, [this, number = ++requests_] {
    if (pending_ && requests_ == number) Decide(/*has_timed_out=*/true);
  });
}

std::optional<cs_error_t> Shutdown::Request(ConnectionId id, corosync_cfg_shutdown_flags_t flags) {
  if (flags == COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE) {
    environment_.ShutDown(/*is_for_client=*/true);
    return CS_OK;
  }
  if (pending_) return CS_ERR_EXIST;
  Begin({flags, id});
  return std::nullopt;
}

bool Shutdown::RequestAsOtherClient(corosync_cfg_shutdown_flags_t flags) {
  if (pending_ || trackers_.empty()) return false;
  Begin({flags, std::nullopt});
  return true;
}

cs_error_t Shutdown::Reply(ConnectionId id, bool agrees) {
  if (!pending_) return CS_ERR_ACCESS;
  pending_->replies[id] = agrees;
  Decide();
  return CS_OK;
}

void Shutdown::Track(ConnectionId id) {
  if (trackers_.insert(id).second && pending_) Ask(id);
}

void Shutdown::Disconnect(ConnectionId id) {
  if (pending_ && pending_->requester == id) pending_.reset();
  if (trackers_.erase(id) > 0) Reply(id, /*agrees=*/true);
}

void Shutdown::DisconnectAll() {
  trackers_.clear();
  pending_.reset();
}

}  // namespace cmapsim::model
