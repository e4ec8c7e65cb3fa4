// Whether votequorum(5) requires a membership to be quorate, or not to be.
//
//   DemandOn(voting, {.members = 3, .least = 3, .most = 3})->quorate     // two of three nodes
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "conformance/cluster/judge/votequorum/voting.h"

namespace cmapsim {
inline namespace cluster {

// A membership, and what is known of its past.
struct MembershipFacts {
  NodeSet members = 0;
  // The lower and upper bound of the members' expected votes.
  int64_t least = 0;
  int64_t most = 0;
  // None of the members can have seen all nodes, or have heard from a node that had.
  bool is_fresh = false;
  // The membership from which all members have come in one change. 0: there is none.
  NodeSet before = 0;
  bool was_quorate = false;
  std::optional<bool> has_device = {};  // whether the quorum device votes for it; nothing: unknown
};

// The state of quorum that a membership must have, and the rule that requires it.
struct RequiredQuorum {
  bool quorate = false;
  // The clause in conformance/spec/votequorum.yaml is "votequorum." plus `rule` up to a "-".
  std::string rule;
  std::string why;
};

// What votequorum(5) requires of the membership. Nothing: the page or the facts leave it open.
[[nodiscard]] std::optional<RequiredQuorum> DemandOn(const Voting& voting,
                                                     const MembershipFacts& standing);

}  // namespace cluster
}  // namespace cmapsim
