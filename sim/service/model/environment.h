// What the model needs from the code that connects it to clients:
// sim/service/wire/served_cluster.h, or the stand-ins of a fuzzer. The model is not reentrant, so
// these functions must not call it.
#pragma once

#include <corosync/corotypes.h>

#include <cstdint>
#include <functional>
#include <string>

#include "sim/core/time.h"
#include "sim/service/model/events.h"
#include "sim/service/model/votequorum.h"

namespace cmapsim::model {

// The caller chooses the ids. Events go to connections in the order of their ids.
using ConnectionId = int64_t;

class Environment {
 public:
  virtual ~Environment() = default;

  [[nodiscard]] virtual Nanos Now() = 0;
  // Calls the function at that time, unless corosync's process has ended by then.
  virtual void SetTimer(Nanos at_ns, std::function<void()> function) = 0;
  // The events of a connection keep their order, whatever their delays are.
  virtual void Send(ConnectionId to, Event event, Nanos delay_ns) = 0;
  // Sends the deferred reply to Shutdown::Request.
  virtual void AnswerShutdown(ConnectionId to, cs_error_t result) = 0;
  // Updates `runtime.members` as a `member` step does. The model then follows those keys.
  virtual void SetMemberStatus(uint32_t id, bool has_joined, const std::string& address) = 0;
  // Ends corosync's process soon. `is_for_client`: one of the connections has asked for that.
  virtual void ShutDown(bool is_for_client) = 0;

  // What the nodes that join the next ring have learnt in their own partitions.
  [[nodiscard]] virtual Votequorum::Reports TakeReportsOfJoiners() { return {}; }
  virtual void OnVotequorumKeySet() {}
  virtual void OnNodeKilled(uint32_t /*id*/) {}
  // A local process has sent this to its group.
  virtual void OnMulticast(const GroupMessage& /*message*/) {}
};

}  // namespace cmapsim::model
