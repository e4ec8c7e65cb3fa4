// The one model of the cluster from which cfg, CPG, quorum and votequorum answer in a fuzzer.
//
//   ChangeMembers(/*leaving=*/{2, 3}, /*joining=*/{});
//   TheCluster().members;    // and all services have notified their clients
//
// A node of the nodelist is a member while `runtime.members` says so. So the `member` steps of a
// plan drive all services, and the steps of one instant make one new ring.
//
// A new ring is reported in corosync's order, in steps that are 100 virtual microseconds apart:
// CMAP updates `runtime.members` and the statistics; CPG reports the processes that left, those
// that joined, and the ring; quorum and votequorum report the node list, and then the quorum.
// Requests wait for the last step. With a quorum device, that step waits until the device polls
// with the new ring id, by default for at most 30 s.
//
// When quorum is lost, `runtime.votequorum.highest_node_id` changes and immediately changes back,
// so its trackers get notifications that corosync does not send.
#pragma once

#include <functional>

#include "sim/core/time.h"
#include "testing/fuzz/inputs/cluster_view.h"
#include "testing/fuzz/inputs/votequorum.h"
#include "testing/fuzz/services/quorum_device.h"

namespace cmapsim {
inline namespace fuzz {

// A node that has left and joined since the last ring is in both lists.
struct RingChange {
  NodeIds left;
  NodeIds joined;
};

// How the model reaches the services, which notify their clients in these functions.
struct MembershipObserver {
  bool (*has_clients)();
  void (*on_death)();
  void (*on_ring_of_cpg)(const RingChange& change);
  void (*on_ring_of_quorum)(const RingChange& change);  // and of votequorum
  void (*on_quorum)();
  void (*on_expected_votes)();
};

// Call this before each run.
void ResetMembership(const MembershipObserver& observer);
// From now until the end of the run, the model follows the service.
void FollowMembership();

[[nodiscard]] const KeyReader& TheKeys();  // as the service has them now
[[nodiscard]] const ClusterView& TheCluster();
// These two need FollowMembership.
[[nodiscard]] const Votequorum& TheVotes();
[[nodiscard]] QuorumDevice& TheDevice();
// Call this after each request that may have changed the device.
void CountVotesOfDevice();

// Applies the changes of keys and members that the service has made at this instant.
void UpdateMembership();
// Adds these `member` steps to the plan of the running input, and carries them out.
void ChangeMembers(const NodeIds& leaving, const NodeIds& joining);
// The local corosync exits soon, and starts again a second later. If that is a fault of the input,
// the plan lasts until then. A program could ask for shutdowns of its own forever.
void ShutDownService(bool is_fault);
// The services synchronise a new ring one after another. Until then, requests and other events
// wait.
[[nodiscard]] Nanos TimeUntilSynchronised();

// Calls the function at that time. A stopped service postpones it.
void RunAt(Nanos at_ns, std::function<void()> function);
// The same for a timer of the service's present process.
void SetServiceTimer(Nanos at_ns, std::function<void()> function);

}  // namespace fuzz
}  // namespace cmapsim
