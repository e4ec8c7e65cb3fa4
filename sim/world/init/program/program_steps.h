// Takes the steps of a program's plan beside the real corosync, from the start of the program on.
// It also brings back a daemon that a fault has killed or stopped.
//
//   ProgramSteps steps(plan, nodes, client, input);
//   steps.BeginRun();   // what comes before the program
//   steps.Run();        // until SIGTERM
//
// The program starts one second after a `reload` without `after` has finished, or after such a step
// has started a node or changed the links, and the memberships have formed.
#pragma once

#include <sys/types.h>

#include <array>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/scheduler.h"
#include "sim/plan/plan.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/node.h"
#include "sim/world/init/program/group_peers.h"
#include "sim/world/init/program/stall_watch.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/service/service_trace.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

class ProgramSteps {
 public:
  // `client` is loaded. `input` is as for ServiceTrace.
  ProgramSteps(const Plan& plan, std::deque<Node>& nodes, const CorosyncClient& client, int input);

  void BeginRun();
  void Run();

 private:
  using Reply = GroupPeers::OnAnswer;
  enum Due : uint32_t { kStep, kStart, kContinue };
  static constexpr int64_t kFirstKeys = -1;  // for the peers, in place of a step's index

  void TakeStep(int64_t step);
  void AwaitEffect(const Step& step);
  void AskGroupPeer(const Step& step, const Reply& reply);
  void ChangeMembership(const Step& step);
  [[nodiscard]] Node* FindNode(uint32_t id) const;
  void ApplyToDaemon(ServiceAction action, Node& node);
  void TraceDaemonChange(std::string_view word);
  void ReapDaemons();
  static void NoteEnd(const Node& node);
  void StoreKeysOfDaemon();
  [[nodiscard]] cs_error_t ReloadAll(const Step& reload);
  void AddListedNodes(const std::string& configuration);

  // The requests of an adopted process (sim/service/server/planned_service.h): program_requests.cc.
  void ListenForRequests();
  void ReadRequest();
  // `reply` is called once, perhaps later or by another thread.
  void AnswerRequest(int64_t number, const std::vector<Step>& steps, const Reply& reply);
  void ChangeMembershipAndReply(const std::vector<Step>& steps, const Reply& reply);
  // Calls `then` in another thread, with whether the memberships have formed in time.
  void AfterMemberships(bool has_started_node, std::function<void(bool)> then);
  [[nodiscard]] std::string AnswerAtOnce(int64_t number, const Step& step);

  // The peers run in a thread of their own, because their requests block on a stopped daemon.
  void AskPeers(int64_t step);
  void AwaitPeers(int timeout_ms);
  void ServePeers();
  void RunStepAsPeer(int64_t step);

  CorosyncState& state_;
  const Plan& plan_;
  std::deque<Node>& nodes_;
  Node& first_ = nodes_.front();  // the node on which the program runs
  const CorosyncClient& unconnected_;
  ServiceTrace trace_;
  Scheduler scheduler_;
  int signals_ = -1;
  int requests_ = -1;
  CorosyncClient of_adopted_ = unconnected_;
  std::map<int32_t, CorosyncClient> peers_;
  GroupPeers group_peers_;
  Partitions partitions_;
  int awaited_changes_ = 0;  // of the membership, each with a thread that waits for it
  StallWatch stall_watch_{nodes_};
  std::array<int, 2> link_ = {-1, -1};  // a socket pair: this thread's end, and the peers'
  int asked_ = 0;                       // steps sent to the peers and not yet done
};

}  // namespace init
}  // namespace cmapsim
