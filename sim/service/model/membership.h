// The members of the cluster and their votes, as one process of corosync knows them.
//
// A node of the nodelist is a member while `runtime.members` says so. So the `member` steps of a
// plan drive all services, and the steps of one instant make one new ring.
//
// A new ring is reported in corosync's order, in steps that are 100 microseconds apart: CMAP
// updates `runtime.members` and the statistics; CPG reports the processes that left, those that
// joined, and the ring; quorum and votequorum report the node list, and then the quorum. Requests
// wait for the last step. With a quorum device, that step waits until the device polls with the new
// ring id, by default for at most 30 s.
//
// When quorum is lost, `runtime.votequorum.highest_node_id` changes and immediately changes back,
// so its trackers get notifications that corosync does not send.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string_view>

#include "sim/core/time.h"
#include "sim/service/cmap/service.h"
#include "sim/service/model/cluster_view.h"
#include "sim/service/model/environment.h"
#include "sim/service/model/quorum_device.h"
#include "sim/service/model/votequorum.h"

namespace cmapsim::model {

// What corosync keeps in its state directory. It is all zeros before the first start.
struct StoredState {
  uint64_t ring = 0;
  uint32_t tracked_votes = 0;  // for `expected_votes_tracking`
};

class Membership {
 public:
  // How this class reaches the services, which notify their clients in these functions.
  class Observer {
   public:
    virtual ~Observer() = default;
    [[nodiscard]] virtual bool HasHadClients() const = 0;
    virtual void OnRingOfCpg(const RingChange& change) = 0;
    virtual void OnRingOfQuorum(const RingChange& change) = 0;  // and of votequorum
    virtual void OnQuorum() = 0;
    virtual void OnExpectedVotes() = 0;
  };

  // All arguments must outlive this object.
  Membership(cmap::Service& maps, Environment& environment, Observer& observer,
             StoredState& stored);
  Membership(const Membership&) = delete;
  Membership& operator=(const Membership&) = delete;

  // A process of corosync begins with the current keys. The functions below require one.
  void Start();
  // Call this for each change of a key (cmap::Service::SetWatch).
  void OnKeyChanged(std::string_view key, const cmap::ValueView* value);
  void OnReload();
  // Applies those changes now. Otherwise a timer does.
  void Update();
  void ChangeMembers(const NodeIds& leaving, const NodeIds& joining);

  // Runs a request that changes the votes or the device, and publishes its effects.
  cs_error_t ChangeVotes(const std::function<cs_error_t(Votequorum&, QuorumDevice&)>& request);

  [[nodiscard]] const KeyReader& keys() const { return keys_; }
  [[nodiscard]] const ClusterView& cluster() const { return cluster_; }
  [[nodiscard]] Ring ring() const { return {cluster_.members[0], cluster_.ring, cluster_.members}; }
  // Without a quorum provider, votes() is not in use.
  [[nodiscard]] bool has_votequorum() const { return process_->has_votequorum; }
  [[nodiscard]] const Votequorum& votes() const { return process_->votes; }
  [[nodiscard]] const QuorumDevice& device() const { return process_->device; }
  [[nodiscard]] bool is_update_due() const { return process_->is_update_due; }
  // The services synchronise a new ring one after another. Until then, requests and other events
  // wait.
  [[nodiscard]] Nanos TimeUntilSynchronised() const;
  // Sends the event once the services have synchronised.
  void Send(ConnectionId to, Event event, Nanos delay_ns = 0) const;

 private:
  struct Process {
    Votequorum votes;
    QuorumDevice device;
    bool has_votequorum;
    std::set<uint32_t> joined = {};  // according to `runtime.members`
    KeyValues published = {};        // the keys of votequorum, as it has last set them
    Nanos window_end_ns = 0;         // of last_man_standing
    Nanos synchronised_ns = 0;
    // What has happened since the last Update.
    bool is_update_due = false;
    bool has_new_keys = false;
    bool has_reloaded = false;
    std::set<uint32_t> have_left = {};
  };

  [[nodiscard]] std::string StatusOfNode(uint32_t id) const;
  [[nodiscard]] NodeIds ListedNodesAmong(const std::set<uint32_t>& ids) const;
  void SetMemberStatus(uint32_t id, bool has_joined);
  void EvictUnlistedNodes();
  void PublishKeysOfVotequorum();
  void BeginNextService();
  void SetWindowOfLastManStanding(std::optional<uint32_t> window_ms);
  void FormRing(NodeIds members, const RingChange& change);
  void EndRingUnlessDeviceIsAwaited();
  void CountVotesOfDevice();
  void ScheduleUpdate();
  void ApplyNewKeys();

  cmap::Service& maps_;
  Environment& environment_;
  Observer& observer_;
  StoredState& stored_;
  const KeyReader keys_;
  ClusterView cluster_;
  std::optional<Process> process_;
  bool is_starting_ = false;
  std::set<uint32_t> known_nodes_;  // listed, or joined, at some time
};

}  // namespace cmapsim::model
