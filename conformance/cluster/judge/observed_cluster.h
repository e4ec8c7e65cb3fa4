// The state of a cluster after the events so far. The judges share one while the run goes on, and
// whoever goes through a trace has another.
// No other code turns events of quorum, reach or power into state.
//
//   ObservedCluster cluster(plan, files);
//   cluster.TakeEvent(event);                   // each one
//   cluster[node].quorum().members == (cluster[node].reach & cluster.running())
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/cluster/plan/cluster_plan.h"
#include "sim/cluster/plan/services.h"
#include "sim/cluster/trace/events.h"

namespace cmapsim {
inline namespace cluster {

// The state of one corosync daemon, from its start to its end, as the events show it.
struct ObservedDaemon {
  bool runs = false;
  bool shuts_down = false;  // the programs that depend on it have been asked to end
  bool stops = false;       // a step has asked it to end
  Phase phase = Phase::kNone;
  Nanos phase_at = 0;
  // The daemon's phase in its last membership, even if it already forms the next one.
  Phase synchronised = Phase::kReady;
  Nanos quorate_at = 0;         // when it last became quorate
  ev::Quorum last_quorum = {};  // what the daemon last told a probe
  bool has_probe = false;       // a probe still listens to the daemon

  // What the daemon's clients know now. `members` is 0 if they know nothing.
  [[nodiscard]] ev::Quorum quorum() const { return has_probe ? last_quorum : ev::Quorum(); }
};

// The state of one node and of its daemon, as the events show it.
struct ObservedNode : ObservedDaemon {
  bool has_power = false;       // from the start of its daemon until it is killed or reset
  bool has_lost_power = false;  // at some time of the run
  bool stays_out = false;  // it has power, but its pacemaker has ended for good, or never starts
  bool lacks_storage = false;   // a fence device has cut it off from the shared storage
  bool may_have_edits = false;  // a command has written in /etc/corosync; a reload reveals what
  NodeSet reach = 0;
  Nanos held_until = 0;     // the end of its last pause or freeze
  Nanos awaited_until = 0;  // the end of the last wait of a fencer for its watchdog
  // It has become quorate during that wait or just before it, and has not been off since.
  bool has_rejoined = false;
};

// The keys of a corosync.conf, named as in CMAP.
using Settings = std::map<std::string, std::string>;
// The value of the key, or `usual` if it is not set.
[[nodiscard]] std::string SettingIn(const Settings& settings, const std::string& key,
                                    const std::string& usual);
[[nodiscard]] bool HasUdpu(const Settings& settings);
// The cipher and the hash, as corosync.conf(5) derives them: "aes256 and sha256".
[[nodiscard]] std::string CryptoIn(const Settings& settings);
// Whether the node at this position has a first address, but neither an id nor a name.
[[nodiscard]] bool HasOnlyAddress(const Settings& settings, int node);
// The numbers of the links for which the node at this position has an address, as a set of bits.
[[nodiscard]] uint32_t LinksOfNode(const Settings& settings, int node);

// Whether pacemaker ends with the status by which it asks not to be started again.
[[nodiscard]] bool PacemakerStaysDown(const ClusterEvent& event);

// Whether the `source` and the `index` of these fields name the service. False for null.
[[nodiscard]] bool IsOfService(const auto* fields, Service service) {
  return fields != nullptr && fields->source == Source::kService &&
         static_cast<Service>(fields->index) == service;
}

class ObservedCluster {
 public:
  // For a trace without its plan. It knows no files and no settings.
  ObservedCluster() = default;
  // `files`: the corosync.conf with which each node begins.
  ObservedCluster(const ClusterPlan& plan, const std::vector<std::string>& files);

  void TakeEvent(const ClusterEvent& event);

  [[nodiscard]] const ObservedNode& operator[](int node) const {
    return nodes_.at(static_cast<size_t>(node));
  }
  // The node of the last event, as it was before that event.
  [[nodiscard]] const ObservedNode& previous() const { return previous_; }
  [[nodiscard]] NodeSet With(bool ObservedNode::*fact) const;
  [[nodiscard]] NodeSet running() const { return With(&ObservedNode::runs); }
  // The nodes whose daemons have last called themselves quorate.
  [[nodiscard]] NodeSet quorate() const;
  // The quorate nodes beside which another partition is quorate, too. Fenced ones do not count.
  [[nodiscard]] NodeSet InSplitBrain() const;
  // When the plan's time began. Nothing: it has not yet.
  [[nodiscard]] std::optional<Nanos> formed() const { return formed_; }
  [[nodiscard]] size_t steps_taken() const { return steps_taken_; }
  // When the probes were last asked what they see.
  [[nodiscard]] Nanos looked_at() const { return looked_at_; }

  // The node's corosync.conf, as the steps have changed it. Of what commands do to it, only the
  // options of `quorum` are known, from when the daemon reads them.
  [[nodiscard]] const std::string& FileOf(int node) const {
    return configurations_.at(static_cast<size_t>(node)).file;
  }
  // The settings that the node's daemon has read at its start or its last reload. The transport is
  // always that of the start, because a reload does not change it.
  [[nodiscard]] const Settings& SettingsOf(int node) const {
    return configurations_.at(static_cast<size_t>(node)).in_force;
  }

 private:
  struct Configuration {
    std::string file;
    Settings in_force;
    std::string next_sections;     // the settings of a `start` that has not happened yet
    bool is_being_killed = false;  // the daemon still runs, but a `start` begins a new one
  };

  void EditFiles(const ClusterStep& step);
  static void ReadFile(const ClusterEvent& event, Configuration& configuration);

  const ClusterPlan* plan_ = nullptr;
  std::array<ObservedNode, kStranger + 1> nodes_ = {};
  int size_ = 0;  // no node from this index on has had an event
  ObservedNode previous_;
  std::vector<Configuration> configurations_;
  std::optional<Nanos> formed_;
  size_t steps_taken_ = 0;
  Nanos looked_at_ = 0;
};

}  // namespace cluster
}  // namespace cmapsim
