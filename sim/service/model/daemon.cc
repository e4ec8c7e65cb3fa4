#include "sim/service/model/daemon.h"

namespace cmapsim::model {

bool Daemon::Connect(ConnectionId id, Service service) {
  if (service == Service::kVotequorum && !membership_.has_votequorum()) return false;
  has_had_clients_ = true;
  if (service == Service::kCpg) groups_.Connect(id);
  return true;
}

void Daemon::Disconnect(ConnectionId id) {
  groups_.Disconnect(id);
  quorum_.Disconnect(id);
  shutdown_.Disconnect(id);
}

void Daemon::DisconnectAll() {
  groups_.DisconnectAll();
  quorum_.DisconnectAll();
  shutdown_.DisconnectAll();
  killed_.clear();
}

cs_error_t Daemon::KillNode(uint32_t id) {
  const ClusterView& cluster = membership_.cluster();
  if (!cluster.IsMember(id)) return CS_ERR_NOT_EXIST;
  if (id == cluster.local_id) {
    environment_.ShutDown(/*is_for_client=*/true);
    return CS_OK;
  }
  // The other nodes notice that when the token is lost.
  const Nanos token_ns = membership_.keys().Number("runtime.config.totem.token") * kMillisecond;
  killed_.insert(id);
  environment_.OnNodeKilled(id);
  environment_.SetTimer(environment_.Now() + token_ns, [this, id] {
    if (!ForgetKill(id)) return;
    membership_.Update();
    groups_.EndProcessesOfNode(id);
    if (membership_.cluster().IsMember(id)) membership_.ChangeMembers({id}, {});
  });
  return CS_OK;
}

}  // namespace cmapsim::model
