// Whether corosync's timeouts alone decide what happens in a cluster at present: its links are
// good or fully cut, and its settings are those whose effect on time is known.
//
//   Conditions conditions(plan, text_of_corosync_conf);
//   conditions.TakeStep(step, now, cluster);
//   if (conditions.are_good()) ...
#pragma once

#include <bit>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>

#include "conformance/cluster/judge/observed_cluster.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {

class Conditions {
 public:
  // When one direction of a link became flawless, and when it then began to drop everything. A link
  // that is only degraded has neither time.
  struct LinkTimes {
    std::optional<Nanos> whole_since = {};
    std::optional<Nanos> silent_since = {};
  };

  Conditions(const ClusterPlan& plan, std::string_view configuration);

  // Returns whether the step is a reason for a new membership.
  bool TakeStep(const ClusterStep& step, Nanos now, const ObservedCluster& cluster);
  // All daemons have read the file of the last reload.
  void TakeReloaded() { shortest_ = longest_ = TimeoutsOfFile(); }

  // Whether the settings, the nodes and the jitter are such that the times are known.
  [[nodiscard]] bool are_known() const { return is_known_ && !sets_pings_; }
  // Whether they are known to a judge that follows knet's pings itself.
  [[nodiscard]] bool are_known_with_pings() const { return is_known_ && !was_down_; }
  // Whether the times are known, and all links are good or cleanly cut. A small loss is good too.
  [[nodiscard]] bool are_good() const { return are_known() && !degraded_ && !uneven_; }
  [[nodiscard]] bool loses() const { return loses_; }
  [[nodiscard]] const LinkTimes& TimesOf(int from, int to, int ring) const {
    return times_.at({from, to, ring});
  }
  [[nodiscard]] bool is_udpu() const { return udpu_; }
  // How long the token takes for one turn through all nodes.
  [[nodiscard]] Nanos turn() const;
  // The shortest timeout of the token that a daemon may have.
  [[nodiscard]] Nanos token() const { return shortest_.token; }
  // The bounds of the time from the silence of a node to the membership without it. The token may
  // have been held, or been under way, for a part of its timeout.
  [[nodiscard]] Nanos earliest_notice() const { return token() * 2 / 3 + shortest_.consensus; }
  [[nodiscard]] Nanos latest_notice() const { return longest_.token + longest_.consensus; }
  // With udpu, parts hear of each other within this time. A busy part sends its messages to all
  // nodes. An idle one announces itself `merge` after a token, and holds each token for less than a
  // fifth of its timeout. A second `merge` is to spare.
  [[nodiscard]] Nanos latest_meeting() const { return longest_.token / 5 + 2 * kDefaultMerge; }
  // A standstill of this length lets no timeout expire.
  [[nodiscard]] Nanos harmless_hold() const { return udpu_ && !loses_ ? token() / 2 : 0; }
  // A link that has come back may stay unused for this time.
  [[nodiscard]] Nanos longest_disuse() const;
  // When knet's pings have last become rarer. A reload derives their interval from the `token`
  // before it, so this happens at the next reload after one that raised `token`
  // (docs/corosync/findings-corosync.md).
  [[nodiscard]] std::optional<Nanos> late_pings_since() const { return late_pings_since_; }
  // Datagrams that the links have delayed arrive within this time.
  [[nodiscard]] Nanos longest_delay() const { return longest_delay_; }

 private:
  // corosync's default of `totem.merge`. With a file that sets it, the times are not known.
  static constexpr Nanos kDefaultMerge = 200 * kMillisecond;

  // One direction of one ring between two nodes.
  struct LinkFaults {
    bool is_cut = false;
    int64_t loss_ppm = 0;
    std::set<Verb> degraded_by = {};
  };

  void ReadSettings(std::string_view text);
  [[nodiscard]] TokenTimeouts TimeoutsOfFile() const {
    return settings_.TimeoutsFor(std::popcount(plan_.members()));
  }
  [[nodiscard]] bool IsTolerableLoss(int64_t loss) const;
  [[nodiscard]] bool DegradesLink(const ClusterStep& step) const;
  void ChangeLink(const ClusterStep& step, bool is_concerned, LinkFaults& link) const;
  static void FollowLink(const LinkFaults& link, Nanos now, LinkTimes& times);
  void ChangeNetwork(const ClusterStep& step, Nanos now);

  const ClusterPlan& plan_;
  TokenSettings settings_;
  // The bounds of the daemons' timeouts. They differ only while a reload is under way.
  TokenTimeouts shortest_;
  TokenTimeouts longest_;
  Nanos longest_delay_ = 0;
  Nanos token_of_pings_ = 0;  // the `token` from which knet's present ping times are derived
  std::optional<Nanos> late_pings_since_;
  bool udpu_ = false;
  bool is_known_ = true;
  std::map<std::tuple<int, int, int>, LinkFaults> links_;  // by sender, receiver and ring
  std::map<std::tuple<int, int, int>, LinkTimes> times_;
  NodeSet down_ = 0;
  bool was_down_ = false;    // knet may leave the links of such an interface unused
  bool sets_pings_ = false;  // a file has had knet's ping times
  bool degraded_ = false;    // links are slow, lossy or down
  bool uneven_ = false;      // the cuts are no clean partition
  bool loses_ = false;
};

}  // namespace cluster
}  // namespace cmapsim
