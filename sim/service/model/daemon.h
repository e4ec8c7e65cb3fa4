// The local corosync's quorum, votequorum, CPG and cfg services, as one state machine beside that
// of CMAP. Requests are calls of its parts; events and timers go to the Environment.
//
//   Daemon daemon(maps, environment, stored);
//   daemon.Start();
//   daemon.Connect(1, Service::kCpg);
//   daemon.groups().Join(1, GroupNamed("votes"), /*pid=*/42, /*wants_first_ring=*/false);
//
// It does not simulate totem or knet. Not thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>

#include "sim/service/model/groups.h"
#include "sim/service/model/membership.h"
#include "sim/service/model/quorum_services.h"
#include "sim/service/model/shutdown.h"

namespace cmapsim::model {

enum class Service : uint8_t { kCfg, kCpg, kQuorum, kVotequorum };
// The names of their sockets.
inline constexpr std::string_view kServiceNames[] = {"cfg", "cpg", "quorum", "votequorum"};

[[nodiscard]] constexpr std::string_view NameOf(Service service) {
  return kServiceNames[static_cast<size_t>(service)];
}
[[nodiscard]] constexpr std::optional<Service> ServiceNamed(std::string_view name) {
  for (size_t i = 0; i < std::size(kServiceNames); ++i) {
    if (kServiceNames[i] == name) return static_cast<Service>(i);
  }
  return std::nullopt;
}

class Daemon : private Membership::Observer {
 public:
  // All arguments must outlive this object.
  Daemon(cmap::Service& maps, Environment& environment, StoredState& stored)
      : environment_(environment),
        membership_(maps, environment, *this, stored),
        groups_(membership_, environment),
        quorum_(membership_),
        shutdown_(membership_, environment) {}

  // A process of corosync begins with the current keys. The peers of an earlier process are still
  // there.
  void Start() { membership_.Start(); }
  // That process has ended.
  void DisconnectAll();

  // Returns false if corosync does not have that service.
  [[nodiscard]] bool Connect(ConnectionId id, Service service);
  void Disconnect(ConnectionId id);
  // While a new ring waits for the quorum device, corosync serves only votequorum (ipc_glue.c).
  [[nodiscard]] bool AwaitsDevice() const { return membership_.votes().is_synchronising(); }
  // corosync_cfg_kill_node: the corosync of that node exits.
  cs_error_t KillNode(uint32_t id);
  // Returns true if the node was killed, and its loss has not been noticed. That is then up to the
  // caller.
  bool ForgetKill(uint32_t id) { return killed_.erase(id) > 0; }

  [[nodiscard]] Membership& membership() { return membership_; }
  [[nodiscard]] const Membership& membership() const { return membership_; }
  [[nodiscard]] Groups& groups() { return groups_; }
  [[nodiscard]] QuorumServices& quorum() { return quorum_; }
  [[nodiscard]] Shutdown& shutdown() { return shutdown_; }

 private:
  [[nodiscard]] bool HasHadClients() const override { return has_had_clients_; }
  void OnRingOfCpg(const RingChange& change) override { groups_.Synchronise(change); }
  void OnRingOfQuorum(const RingChange& change) override { quorum_.AnnounceNodes(change); }
  void OnQuorum() override { quorum_.AnnounceQuorum(); }
  void OnExpectedVotes() override { quorum_.AnnounceExpectedVotes(); }

  Environment& environment_;
  Membership membership_;
  Groups groups_;
  QuorumServices quorum_;
  Shutdown shutdown_;
  std::set<uint32_t> killed_;
  bool has_had_clients_ = false;
};

}  // namespace cmapsim::model
