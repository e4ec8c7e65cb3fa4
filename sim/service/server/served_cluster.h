// Connects the model of cfg, CPG, quorum and votequorum (sim/service/model) to a server's clients
// and to the steps of a plan. Both servers use one such object for each process of corosync.
//
//   if (const int error = cluster.Connect(client, model::Service::kCpg)) ...
//   if (!cluster.Holds(service)) cluster.CarryOut(client, request, bytes);
//   cluster.RunDueTimers();
//
// The model starts at the first such connection, at a step that needs it, or with a plan's
// `cluster`. Until then this class changes nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/plan/plan.h"
#include "sim/service/model/daemon.h"
#include "sim/service/model/other_nodes.h"
#include "sim/service/model/remote_votes.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/wire/other_requests.h"

namespace cmapsim::server {

// What outlives a process of corosync.
struct LastingCluster {
  // This part can be in shared memory. It is all zeros at first.
  struct Plain {
    model::StoredState stored;
    model::RemoteVotes::Saved votes;

    [[nodiscard]] bool has_model_run() const { return stored.ring != 0; }
  };

  model::OtherNodes& others;
  Plain& plain;
};

// Whether the step is for a cluster that runs beside a dead corosync. Without the model, a `member`
// step only changes keys, and is lost.
[[nodiscard]] bool OutlivesCorosync(const Step& step, const Plan& plan,
                                    const LastingCluster& lasting);

class ServedCluster : private model::Environment {
 public:
  class Host : public Endpoint::Below {
   public:
    virtual void SendOtherEvent(Endpoint::ClientId client, std::string_view bytes) = 0;
    // Calls RunDueTimers at that time, unless the server asks NextDue.
    virtual void WakeClusterAt(Nanos /*due_ns*/) {}
    // This class has changed OtherNodes without a step: a `member` has been killed, or the peer of
    // a `say` has received a message of that node, whose pid is in `context`.
    virtual void OnChangeOfOtherNodes(const Step& /*change*/) {}
  };

  // All arguments must outlive this object.
  ServedCluster(Host& host, Endpoint& endpoint, cmap::Service& maps, const Plan& plan,
                LastingCluster lasting);

  // Call this when the process has its initial keys. Only a restart has a downtime.
  void BeginProcess(std::optional<Nanos> downtime_ns, std::span<const Step> reloads);
  void OnKeyChanged(std::string_view key, const cmap::ValueView* value);
  void OnReload(const Step& reload);

  // Returns 0, or ECONNREFUSED for votequorum if there is no quorum provider.
  [[nodiscard]] int Connect(Endpoint::ClientId client, model::Service service);
  void Disconnect(Endpoint::ClientId client);
  // Requires a simulated request, which the endpoint has admitted unless it is a multicast.
  void CarryOut(Endpoint::ClientId client, const wire::OtherRequest& request,
                std::string_view message);
  // Whether requests of this service wait for a new ring. Nothing stands for CMAP.
  [[nodiscard]] bool Holds(std::optional<model::Service> service) const;
  // Whether clients see flow control, so that libcpg refuses a multicast.
  [[nodiscard]] bool IsSynchronising() const;

  // Returns nothing if the step is one for CMAP's state machine.
  [[nodiscard]] std::optional<cmap::CsError> TakeStep(const Step& step);
  // For kAsksForMembers and kAsksIfSettled.
  [[nodiscard]] std::string AnswerQuestion(int64_t question);

  [[nodiscard]] bool has_started() const { return daemon_.has_value(); }
  [[nodiscard]] std::optional<Nanos> NextDue() const;
  void RunDueTimers();

 private:
  struct Client {
    int64_t serial = 0;  // because a server may reuse ids
    Nanos last_due_ns = 0;
    int64_t delayed_events = 0;
  };

  void AddTimer(Nanos at_ns, std::function<void()> function);
  void EndProcessSoon(std::optional<Nanos> restart_after_ns);
  void SendNow(model::ConnectionId to, const model::Event& event);
  void StoreForPeers(std::string_view group, uint32_t node, uint32_t pid, const std::string& bytes);

  // The other nodes (served_cluster_steps.cc).
  void Start();
  void SaveVotes();
  void PrepareKeysOfMembers();
  void RestoreRemoteVotes(const model::ClusterView& listed);
  void RecordRunningNodes(const model::ClusterView& listed);
  [[nodiscard]] bool HasJoined(uint32_t id) const;
  [[nodiscard]] bool ShouldBeMember(const model::ClusterView& listed, uint32_t id) const;
  void ListIfUnknown(uint32_t id, const std::string& address);
  [[nodiscard]] bool NamesUnknownNode(const Step& step, const model::ClusterView& listed) const;
  void ChangeMembership(const Step& step, const model::ClusterView& listed);
  void FollowOtherNodes(const model::ClusterView& listed, uint32_t id, const std::string& address);
  [[nodiscard]] cmap::CsError TakeStepOfPeer(const Step& step);

  // model::Environment
  Nanos Now() override { return host_.Now(); }
  void SetTimer(Nanos at_ns, std::function<void()> function) override;
  void Send(model::ConnectionId to, model::Event event, Nanos delay_ns) override;
  void AnswerShutdown(model::ConnectionId to, cs_error_t result) override;
  void SetMemberStatus(uint32_t id, bool has_joined, const std::string& address) override;
  void ShutDown(bool /*is_for_client*/) override { EndProcessSoon(std::nullopt); }
  model::Votequorum::Reports TakeReportsOfJoiners() override;
  void OnNodeKilled(uint32_t id) override;
  void OnMulticast(const model::GroupMessage& message) override;

  Host& host_;
  Endpoint& endpoint_;
  cmap::Service& maps_;
  const Plan& plan_;
  model::OtherNodes& others_;
  LastingCluster::Plain& lasting_;
  const model::KeyReader keys_;
  std::optional<Nanos> downtime_ns_;
  bool has_reloaded_nodelist_ = false;
  bool is_ending_ = false;
  std::optional<model::Daemon> daemon_;
  model::RemoteVotes remote_votes_;
  std::map<Endpoint::ClientId, Client> clients_;
  int64_t connections_ = 0;
  std::multimap<Nanos, std::function<void()>> timers_;  // those of one instant keep their order
  std::map<std::pair<uint32_t, std::string>, std::string> fragments_;  // by pid and group
};

}  // namespace cmapsim::server
