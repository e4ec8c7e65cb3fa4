// The types that the events and the plan of a cluster share: sets of nodes, and a daemon's phases.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace trace {

// A set of nodes: a bit for each, by its index in the plan. Only makes a set of one node.
using NodeSet = uint64_t;
[[nodiscard]] constexpr NodeSet Only(int node) { return NodeSet{1} << node; }
[[nodiscard]] constexpr bool Has(NodeSet nodes, int node) { return (nodes >> node & 1) != 0; }
// The indexes of the set's nodes, in ascending order.
[[nodiscard]] inline std::vector<int> NodesIn(NodeSet nodes) {
  std::vector<int> indexes;
  for (; nodes != 0; nodes &= nodes - 1) indexes.push_back(std::countr_zero(nodes));
  return indexes;
}

// What a daemon goes through when the membership changes, in this order.
enum class Phase : uint8_t {
  kGather,
  kCommit,
  kRecovery,
  kMembership,
  kSync,
  kCmap,
  kCpg,
  kQuorum,
  kVotequorum,
  kReady,
  kNone,
};
inline constexpr std::array<std::string_view, 10> kPhaseNames = {
    "gather", "commit", "recovery", "membership", "sync",
    "cmap",   "cpg",    "quorum",   "votequorum", "ready"};

}  // namespace trace
}  // namespace cmapsim
