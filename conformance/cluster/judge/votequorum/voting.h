// What a corosync.conf says about votes, as votequorum(5) explains it.
//
//   VotingIn(text_of_corosync_conf, machines)->expected()
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/plan/cluster_plan.h"

namespace cmapsim {
inline namespace cluster {

// The settings that a reload does not change: they need a restart of the daemon.
struct VotingFeatures {
  std::optional<bool> wait_for_all = {};  // unset: follows two_node
  bool last_man_standing = false;
  Nanos window = 10 * kSecond;
  bool tie_breaker = false;
  std::string tie_breaker_node = "lowest";
  bool downscale = false;
  bool tracking = false;
  bool device = false;
  int64_t device_votes = 0;
  std::vector<int64_t> ids = {};  // nodeid of each node of the plan; 0: the file names none

  bool operator==(const VotingFeatures&) const = default;
};

// The votes of the nodes and the options of votequorum in one corosync.conf.
struct Voting {
  std::vector<int64_t> votes = {};  // of each node of the nodelist
  int64_t expected_votes = 0;       // 0: the file has none
  bool two_node = false;
  VotingFeatures features = {};
  NodeSet unlisted = 0;  // nodes that steps have removed from the nodelist

  [[nodiscard]] int64_t VotesOf(NodeSet nodes) const;
  [[nodiscard]] int64_t listed() const { return VotesOf(~unlisted); }
  [[nodiscard]] int64_t expected() const { return expected_votes > 0 ? expected_votes : listed(); }
  [[nodiscard]] bool waits_for_all() const { return features.wait_for_all.value_or(two_node); }
  [[nodiscard]] bool has_one_vote_each() const;
  // The node among `nodes` that auto_tie_breaker_node selects, if any.
  [[nodiscard]] std::optional<int> TieBreakerOf(NodeSet nodes) const;

  bool operator==(const Voting&) const = default;
};

// Parses the text of a corosync.conf. The first `machines` nodes of the nodelist are those of the
// plan. Returns nothing if the file does not use votequorum, or if votequorum(5) does not define
// its meaning.
[[nodiscard]] std::optional<Voting> VotingIn(std::string_view text, int machines);

}  // namespace cluster
}  // namespace cmapsim
