// Leads the daemons of a world through the plan, from the start of the program on: it takes the
// steps of others, and brings back a daemon that a fault has killed or stopped.
//
//   CorosyncLeader leader(world, plan, daemons, client, input);
//   leader.Begin();      // what comes before the program
//   leader.Run();        // until SIGTERM
#pragma once

#include <sys/types.h>

#include <array>
#include <map>
#include <string_view>
#include <vector>

#include "sim/core/scheduler.h"
#include "sim/init/corosync_client.h"
#include "sim/init/service/corosync_state.h"
#include "sim/init/service/service_trace.h"
#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace init {

class CorosyncLeader {
 public:
  // `daemons`: by node; -1: none runs. `client` is loaded. `input` is as for ServiceTrace.
  CorosyncLeader(WorldMemory& world, const Plan& plan, std::vector<pid_t> daemons,
                 const CorosyncClient& client, int input);

  void Begin();
  void Run();

 private:
  enum Due : uint32_t { kStep, kStart, kContinue };
  static constexpr int64_t kFirstKeys = -1;  // for the peers, in place of a step's index

  void Take(int64_t step);
  void Act(ServiceAction action, size_t node);
  void Tell(std::string_view word);
  void LookAtDaemons();
  void NoteEnd(size_t node, int status);
  void StoreKeysOfDaemon();

  // For a guest (corosync_orders.cc).
  void ListenToGuest();
  void TakeOrder();
  [[nodiscard]] std::string Obey(const Step& step);

  // Requests wait while the daemon is stopped. So the peers are a thread of their own.
  void AskPeers(int64_t step);
  void AwaitPeers(int timeout_ms);
  void ServePeers();
  void TakeAsPeer(int64_t step);

  WorldMemory& world_;
  CorosyncState& state_;
  const Plan& plan_;
  std::vector<pid_t> daemons_;
  const CorosyncClient& unconnected_;
  ServiceTrace trace_;
  Scheduler scheduler_;
  int signals_ = -1;
  int orders_ = -1;
  CorosyncClient of_guest_ = unconnected_;
  std::map<int32_t, CorosyncClient> peers_;
  std::array<int, 2> link_ = {-1, -1};  // to the peers: this end, and theirs
  int asked_ = 0;                       // steps that they have not taken yet
};

}  // namespace init
}  // namespace cmapsim
