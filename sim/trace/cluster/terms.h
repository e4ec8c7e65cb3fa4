// What the events of a cluster have in common with its plan and with the kernel.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace trace {

// A bit for each node, by its index in the plan.
using NodeSet = uint64_t;
[[nodiscard]] constexpr NodeSet Only(int node) { return NodeSet{1} << node; }
[[nodiscard]] constexpr bool Has(NodeSet nodes, int node) { return (nodes >> node & 1) != 0; }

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

// The list of the plan that an index is about. A node's own programs follow those of all nodes.
enum class Source : uint8_t { kStep, kProgram, kOracle, kKey, kService };

// What a command, a call or an initial key of the plan has done to a node.
enum class CommandEffect : uint8_t {
  kSetsKey,          // or deletes it; only one for which IsKeyOfDaemon holds
  kEditsSetting,     // corosync reads a file in which a command has changed this key
  kSetsVotes,        // or expected votes
  kUsesSockets,      // as the transport to corosync, on which the kernel does not see its requests
  kRegistersDevice,  // a quorum device
  kReloads,
  kWritesFile,  // in /etc/corosync
  kSignalsDaemon,
  kEndsDaemon,  // by corosync_cfg_try_shutdown
  kStartsDaemon,
  kWritesDisk,  // a shared one, and not as sbd does
};

// Whether corosync itself acts on this key of CMAP.
[[nodiscard]] constexpr bool IsKeyOfDaemon(std::string_view key) {
  constexpr std::string_view kPrefixes[] = {"totem.",  "quorum.", "nodelist.",           "logging.",
                                            "uidgid.", "pload.",  "runtime.force_gather"};
  return std::ranges::any_of(kPrefixes, [&](auto prefix) { return key.starts_with(prefix); });
}

}  // namespace trace
}  // namespace cmapsim
