// cfg's requests to shut corosync down, as `corosync-cfgtool -H` makes them. corosync asks the
// connections that track cfg, and exits if all of them agree in time (exec/cfg.c). The timeout is
// 5 s by default, and a forced request ignores the replies.
//
// Unlike in corosync, a timeout causes no further callback.
#pragma once

#include <corosync/cfg.h>

#include <cstdint>
#include <map>
#include <optional>
#include <set>

#include "sim/service/model/membership.h"

namespace cmapsim::model {

class Shutdown {
 public:
  Shutdown(const Membership& membership, Environment& environment)
      : membership_(membership), environment_(environment) {}

  // This is also corosync_cfg_trackstop. It counts as consent to a pending request, and withdraws
  // the connection's own request. An unknown id is ignored.
  void Disconnect(ConnectionId id);
  void DisconnectAll();

  void Track(ConnectionId id);
  // Returns nothing if the reply goes to Environment::AnswerShutdown, now or later.
  [[nodiscard]] std::optional<cs_error_t> Request(ConnectionId id,
                                                  corosync_cfg_shutdown_flags_t flags);
  // A client without a connection here makes the request. Returns false, and does nothing, if no
  // connection tracks or a request is pending.
  bool RequestAsOtherClient(corosync_cfg_shutdown_flags_t flags);
  cs_error_t Reply(ConnectionId id, bool agrees);

 private:
  struct Pending {
    corosync_cfg_shutdown_flags_t flags;
    std::optional<ConnectionId> requester;
    std::map<ConnectionId, std::optional<bool>> replies = {};  // of those that were asked
  };

  void Begin(Pending request);
  void Ask(ConnectionId id);
  void Decide(bool has_timed_out = false);

  const Membership& membership_;
  Environment& environment_;
  std::set<ConnectionId> trackers_;
  std::optional<Pending> pending_;
  int64_t requests_ = 0;
};

}  // namespace cmapsim::model
