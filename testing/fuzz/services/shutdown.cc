#include "testing/fuzz/services/shutdown.h"

#include <corosync/cfg.h>

#include <algorithm>
#include <any>
#include <deque>
#include <map>
#include <optional>
#include <utility>

#include "sim/host/machine/virtual_host.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

struct ShutdownRequest {
  corosync_cfg_shutdown_flags_t flags;
  bool is_of_other_client;
  std::map<uint64_t, std::optional<bool>> replies = {};  // by the handles that were asked
  std::optional<cs_error_t> result = {};
};

std::deque<ShutdownRequest> g_requests;          // of this run
constinit ShutdownRequest* g_request = nullptr;  // the pending one

bool TracksShutdown(const ServiceConnection& connection) {
  return connection.is_tracking && connection.IsAlive() && connection.service == "corosync";
}

void AskAboutShutdown(ServiceConnection& to) {
  g_request->replies[to.handle].reset();
  to.Send([&to, flags = g_request->flags] {
    CallBack(std::any_cast<corosync_cfg_callbacks_t&>(to.state).corosync_cfg_shutdown_callback,
             to.handle, flags);
  });
}

void DecideShutdown(bool has_timed_out = false) {
  const auto count = [](std::optional<bool> reply) {
    return std::ranges::count_if(g_request->replies,
                                 [=](const auto& each) { return each.second == reply; });
  };
  if (count(std::nullopt) > 0 && !has_timed_out) return;
  const bool exits = count(true) == std::ssize(g_request->replies) ||
                     g_request->flags == COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS;
  ShutdownRequest& request = *std::exchange(g_request, nullptr);
  request.result = exits ? CS_OK : CS_ERR_BUSY;
  if (exits) ShutDownService(/*is_fault=*/request.is_of_other_client);
}

// `requester` is null for another client.
const ShutdownRequest* BeginShutdown(corosync_cfg_shutdown_flags_t flags,
                                     const ServiceConnection* requester) {
  const ShutdownRequest* const request = g_request =
      &g_requests.emplace_back(ShutdownRequest{flags, requester == nullptr});
  for (ServiceConnection& each : ServiceConnections()) {
    if (TracksShutdown(each) && &each != requester) AskAboutShutdown(each);
  }
  DecideShutdown();
  const Nanos timeout_ns =
      TheKeys().NumberOfType("cfg.shutdown_timeout", ValueType::kUInt32).value_or(5000) *
      kMillisecond;
  SetServiceTimer(g_host->Now() + timeout_ns, [request] {
    if (!request->result) DecideShutdown(/*has_timed_out=*/true);
  });
  return request;
}

cs_error_t TryShutdown(const ServiceConnection& of, corosync_cfg_shutdown_flags_t flags) {
  if (flags == COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE) {
    ShutDownService(/*is_fault=*/false);
    return CS_OK;
  }
  if (g_request != nullptr) return CS_ERR_EXIST;
  const std::optional<cs_error_t>* const result = &BeginShutdown(flags, &of)->result;
  g_host->waits().Until(
      kForever, [&] { return !of.IsAlive() || result->has_value(); }, "corosync_cfg_try_shutdown");
  return result->value_or(CS_ERR_LIBRARY);
}

// libcfg ignores corosync's error for a reply that nobody has asked for.
cs_error_t ReplyToShutdown(const ServiceConnection& of, bool agrees) {
  if (g_request == nullptr) return CS_OK;
  g_request->replies[of.handle] = agrees;
  DecideShutdown();
  return CS_OK;
}

// That counts as the connection's consent to a pending request.
void StopTrackingShutdown(ServiceConnection& of) {
  if (std::exchange(of.is_tracking, false)) ReplyToShutdown(of, /*agrees=*/true);
}

cs_error_t TrackShutdown(ServiceConnection& of) {
  of.on_finalize = &StopTrackingShutdown;
  if (!std::exchange(of.is_tracking, true) && g_request != nullptr) AskAboutShutdown(of);
  return CS_OK;
}

}  // namespace

bool RequestShutdown(bool is_regardless) {
  if (g_request != nullptr || std::ranges::none_of(ServiceConnections(), &TracksShutdown))
    return false;
  BeginShutdown(
      is_regardless ? COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS : COROSYNC_CFG_SHUTDOWN_FLAG_REQUEST,
      nullptr);
  return true;
}

void CancelShutdown() { g_request = nullptr; }

void ResetShutdown() {
  CancelShutdown();
  g_requests.clear();
}

Functions ShutdownFunctions() {
  return {
      CMAPSIM_ASKED(corosync_cfg_trackstart, (auto handle, auto), TrackShutdown(connection)),
      CMAPSIM_ASKED(corosync_cfg_trackstop, (auto handle),
                    (StopTrackingShutdown(connection), CS_OK)),
      CMAPSIM_ASKED(corosync_cfg_try_shutdown, (auto handle, auto flags),
                    TryShutdown(connection, flags)),
      CMAPSIM_ASKED(corosync_cfg_replyto_shutdown, (auto handle, auto reply),
                    ReplyToShutdown(connection, reply != COROSYNC_CFG_SHUTDOWN_FLAG_NO)),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
