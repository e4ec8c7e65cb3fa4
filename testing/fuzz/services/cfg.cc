// The service cfg: see connections.h.
#include <arpa/inet.h>
#include <corosync/cfg.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>
#include <span>
#include <vector>

#include "sim/host/machine/virtual_host.h"
#include "sim/injection/caller.h"
#include "sim/service/model/node_links.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// As in libcfg, the count includes the addresses for which there is no space.
cs_error_t GetAddresses(uint32_t id, std::span<corosync_cfg_node_address_t> out, int& count) {
  const auto addresses = AddressesOfNode(TheDaemon().membership(), id);
  if (!addresses) return CS_ERR_NOT_EXIST;
  count = static_cast<int>(addresses->size());
  for (size_t i = 0; i < std::min(addresses->size(), out.size()); ++i) {
    const model::LinkAddress& address = (*addresses)[i];
    const auto store = [&](auto socket, auto family, auto field) {
      socket.*family = static_cast<sa_family_t>(address.family);
      std::memcpy(&(socket.*field), address.bytes.data(), sizeof(socket.*field));
      out[i] = {};
      out[i].address_length = sizeof socket;
      std::memcpy(out[i].address, &socket, sizeof socket);
    };
    address.family == AF_INET
        ? store(sockaddr_in(), &sockaddr_in::sin_family, &sockaddr_in::sin_addr)
        : store(sockaddr_in6(), &sockaddr_in6::sin6_family, &sockaddr_in6::sin6_addr);
  }
  return CS_OK;
}

cs_error_t AskForNodeStatus(std::string_view function, uint64_t handle, uint32_t id,
                            corosync_cfg_node_status_version_t version, void* out) {
  if (out == nullptr || version != CFG_NODE_STATUS_V1) return CS_ERR_INVALID_PARAM;
  return SendRequest(function, handle, [=](ServiceConnection& /*connection*/) {
    return GetNodeStatus(TheDaemon().membership(), id,
                         *static_cast<corosync_cfg_node_status_v1*>(out));
  });
}

cs_error_t GetRingStatus(char**& names, char**& states, unsigned& count) {
  const std::vector<model::RingStatus> rings = StatusOfRings(TheDaemon().membership());
  // Allocate as the client, because the program owns these blocks and must free them.
  SetClient(Caller::kClient);
  names = static_cast<char**>(std::calloc(rings.size(), sizeof(char*)));
  states = static_cast<char**>(std::calloc(rings.size(), sizeof(char*)));
  count = 0;
  for (const model::RingStatus& ring : rings) {
    names[count] = strdup(ring.name.c_str());
    states[count++] = strdup(ring.status.c_str());
  }
  SetClient(Caller::kHarness);
  return CS_OK;
}

cs_error_t OpenCfg(std::string_view function, uint64_t* handle, corosync_cfg_callbacks_t given) {
  return OpenConnection(function, handle, given,
                        {CMAPSIM_NAMED(given, corosync_cfg_shutdown_callback)});
}

cs_error_t TryShutdown(ServiceConnection& of, corosync_cfg_shutdown_flags_t flags) {
  of.deferred_reply.reset();
  if (const auto result = TheDaemon().shutdown().Request(of.id, flags)) return *result;
  g_host->waits().Until(
      kForever, [&] { return !of.IsAlive() || of.deferred_reply; }, "corosync_cfg_try_shutdown");
  return of.deferred_reply.value_or(CS_ERR_LIBRARY);
}

// libcfg ignores corosync's error for a reply that nobody has asked for.
cs_error_t ReplyToShutdown(const ServiceConnection& of, corosync_cfg_shutdown_reply_flags_t reply) {
  TheDaemon().shutdown().Reply(of.id, reply != COROSYNC_CFG_SHUTDOWN_FLAG_NO);
  return CS_OK;
}

cs_error_t ReloadConfiguration() {
  g_host->CarryOut(RunningInput::Current()->AddLaterStep(Op::kReload));
  return static_cast<cs_error_t>(TheDaemon().membership().keys().Number("config.reload_status"));
}

}  // namespace

Functions CfgFunctions() {
  return {
      CMAPSIM_COMMON_CALLS(corosync_cfg),
      CMAPSIM_SERVED(
          corosync_cfg_initialize, (auto handle, auto given),
          OpenCfg(function, handle, given == nullptr ? corosync_cfg_callbacks_t() : *given)),
      CMAPSIM_ASKED(corosync_cfg_local_get, (auto handle, auto id),
                    StoreAnswer(id, TheCluster().local_id)),
      CMAPSIM_ASKED(corosync_cfg_get_node_addrs,
                    (auto handle, auto id, auto most, auto count, auto out),
                    GetAddresses(id, {out, most}, *count)),
      CMAPSIM_SERVED(corosync_cfg_node_status_get, (auto... arguments),
                     AskForNodeStatus(function, arguments...)),
      CMAPSIM_ASKED(corosync_cfg_ring_status_get,
                    (auto handle, auto names, auto states, auto count),
                    GetRingStatus(*names, *states, *count)),
      CMAPSIM_SERVED(
          corosync_cfg_kill_node, (auto handle, auto id, auto reason),
          std::strlen(reason) >= CS_MAX_NAME_LENGTH
              ? CS_ERR_NAME_TOO_LONG
              : SendRequest(function, handle, [=](auto&) { return TheDaemon().KillNode(id); })),
      CMAPSIM_ASKED(corosync_cfg_reload_config, (auto handle), ReloadConfiguration()),
      CMAPSIM_ASKED(corosync_cfg_reopen_log_files, (auto handle), CS_OK),
      CMAPSIM_ASKED(corosync_cfg_trackstart, (auto handle, auto),
                    (TheDaemon().shutdown().Track(connection.id), CS_OK)),
      CMAPSIM_ASKED(corosync_cfg_trackstop, (auto handle),
                    (TheDaemon().shutdown().Disconnect(connection.id), CS_OK)),
      CMAPSIM_ASKED(corosync_cfg_try_shutdown, (auto handle, auto flags),
                    TryShutdown(connection, flags)),
      CMAPSIM_ASKED(corosync_cfg_replyto_shutdown, (auto handle, auto reply),
                    ReplyToShutdown(connection, reply)),
  };
}

}  // namespace fuzz
}  // namespace cmapsim
