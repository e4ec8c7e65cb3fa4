// A cluster's plan as a value. docs/clusters/reference/cluster-plans.md explains each field.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/cluster/plan/cluster_step.h"
#include "sim/core/time.h"
#include "sim/plan/corosync/planned_file.h"

namespace cmapsim {
inline namespace plan {

// How many CPG messages the probe, cmapsim's test client on each node, sends.
enum class ProbeTraffic : uint8_t { kNone, kLittle, kMuch };
inline constexpr std::array<std::string_view, 3> kTalkNames = {"none", "little", "much"};

// A name with its value: a key of CMAP, a setting, a node attribute or a promotion score.
struct PlannedKey {
  std::string key;
  std::string value;  // of a first key: as FormatValue writes it

  bool operator==(const PlannedKey&) const = default;
};

// One machine of the cluster, with its own settings, programs and files.
struct PlannedNode {
  std::string name;
  std::string corosync = {};
  std::vector<std::string> programs = {};
  bool later = false;
  int build = 0;
  bool member = true;  // false: a machine without corosync. These come last.
  std::vector<PlannedFile> files = {};
  bool listed = true;                       // false: the nodelist lacks it until a step adds it
  std::string address = {};                 // of a host; empty: it gets one
  std::vector<PlannedKey> attributes = {};  // for pacemaker

  bool operator==(const PlannedNode&) const = default;
};

// A command of the user's that must succeed at the end of the run wherever corosync runs.
struct PlannedOracle {
  std::string command;
  std::string name = {};  // may be empty

  bool operator==(const PlannedOracle&) const = default;
};

// A primitive of the CIB.
struct PlannedResource {
  std::string id;
  std::vector<std::string> parents = {};  // its group and its clone
  std::string agent = {};                 // "ocf:heartbeat:IPaddr2", "stonith:fence_ipmilan"
  bool is_enabled = true;
  bool is_promotable = false;
  bool forgets_failures = false;  // it has a `failure-timeout`
  Nanos monitor = 0;              // the longest time until a monitor has ended; 0: it has none

  // What the plan says of it.
  bool is_real = false;
  int host = -1;                        // where a fence device is; -1: each node reaches it
  std::optional<NodeSet> runs_on = {};  // in the end
  std::optional<NodeSet> promoted_on = {};
  std::optional<Nanos> longest_outage = {};
  int reached_from = -1;                // the host of its clients; -1: they reach each node
  std::vector<PlannedKey> scores = {};  // for promotion, by the name of the node

  [[nodiscard]] bool is_fence_device() const { return agent.starts_with("stonith:"); }
  [[nodiscard]] bool IsNamedBy(std::string_view name) const {
    return id == name || std::ranges::count(parents, name) != 0;
  }
  bool operator==(const PlannedResource&) const = default;
};

// A pattern of `allow` or --clause. ReadClusterGlob (conformance/cluster/judge/spec/clauses.h)
// makes it.
struct ClusterGlob {
  std::string text;
  bool selects_rows = false;  // of the failure table, and not of the ids of findings

  bool operator==(const ClusterGlob&) const = default;
};

inline constexpr Nanos kUsualBoot = 60 * kSecond;
inline constexpr Nanos kNeverBoots = -1;

inline constexpr Nanos kUsualLatency = 200 * kMicrosecond;

// The last nine digits of a seed decide how the cluster forms, and the whole seed decides the rest.
// So runs with different seeds can go on from one formed cluster.
inline constexpr uint64_t kFormingSeeds = 1'000'000'000;

// All that defines a run of a cluster: its nodes, network, configuration, programs, steps and seed.
struct ClusterPlan {
  std::vector<PlannedNode> nodes;
  std::string configuration;  // a path; empty: cmapsim writes one
  std::string corosync;
  int rings = 1;
  std::vector<int> listed_links;  // the numbers in the nodelist, unless they follow from `rings`
  Nanos latency = kUsualLatency;
  Nanos jitter = 0;
  bool ordered = false;
  int64_t loss = 0;   // of a million
  int64_t turns = 0;  // of a million
  uint64_t seed = 1;
  NodeSet first = 0;       // these start before the others
  Nanos clock_offset = 0;  // of the wall clock of all nodes
  ProbeTraffic talk = ProbeTraffic::kLittle;
  std::vector<PlannedKey> keys;
  std::vector<PlannedFile> files;
  std::vector<std::string> shared;
  std::vector<std::string> programs;
  std::vector<PlannedOracle> oracles;
  bool tools = false;  // in the end, corosync's tools show the status on one node
  std::vector<std::string> once;
  std::vector<ClusterGlob> allow;
  std::vector<std::string> needs;  // versions of corosync
  std::vector<ClusterStep> steps;
  Nanos until = 0;
  bool generated = false;  // by a search, so its steps need not all happen

  Nanos boot = kUsualBoot;  // from a reset until the node's corosync starts
  Nanos watchdog = 0;       // a node resets itself after so long without a working quorum; 0: never
  std::vector<std::string> disks;
  std::string cib;  // a path; empty: pacemaker does not start by itself
  std::vector<PlannedResource> resources;
  std::vector<PlannedKey> sbd;  // its variables; empty: it does not start by itself
  bool refuses_sbd = false;     // though the CIB may need it
  int qnetd = -1;               // the machine that runs it; -1: no quorum device starts by itself

  [[nodiscard]] int size() const { return static_cast<int>(nodes.size()); }
  [[nodiscard]] const std::string& NameOf(int node) const {
    return nodes.at(static_cast<size_t>(node)).name;
  }
  [[nodiscard]] std::vector<std::string> NamesOf(NodeSet set) const {
    std::vector<std::string> names;
    for (const int node : NodesIn(set & all())) names.push_back(NameOf(node));
    return names;
  }
  [[nodiscard]] uint64_t forming_seed() const { return seed % kFormingSeeds; }
  [[nodiscard]] NodeSet all() const { return nodes.empty() ? 0 : (Only(size() - 1) << 1) - 1; }
  // The numbers of the links, in ascending order, which is also that of a node's addresses.
  [[nodiscard]] std::vector<int> links() const {
    std::vector<int> numbers = listed_links;
    for (int ring = 0; ring < rings && listed_links.empty(); ++ring) numbers.push_back(ring);
    return numbers;
  }
  // For how long at least the formed cluster is left alone.
  [[nodiscard]] Nanos rest_after_forming() const {
    if (steps.empty()) return until;
    const ClusterStep& first = steps.front();
    return first.after == 0 && first.when == Phase::kNone ? first.wait : first.after;
  }
  // The nodes for whose index it holds.
  [[nodiscard]] NodeSet Where(const auto& holds) const {
    NodeSet found = 0;
    for (int i = 0; i < size(); ++i) found |= holds(i) ? Only(i) : 0;
    return found;
  }
  // Those with a corosync.
  [[nodiscard]] NodeSet members() const {
    return Where([this](size_t i) { return nodes[i].member; });
  }
  // Those that the nodelist lacks in the beginning.
  [[nodiscard]] NodeSet unlisted() const {
    return Where([this](size_t i) { return !nodes[i].listed; });
  }
  // The members that start without a step.
  [[nodiscard]] NodeSet starting() const {
    return members() & ~unlisted() & Where([this](size_t i) { return !nodes[i].later; });
  }
  // Null: the CIB has none.
  [[nodiscard]] const PlannedResource* FindResource(std::string_view id) const {
    const auto found = std::ranges::find(resources, id, &PlannedResource::id);
    return found == resources.end() ? nullptr : &*found;
  }
  // A value of `sbd`. Empty: it has none.
  [[nodiscard]] std::string OfSbd(std::string_view key) const {
    const auto found = std::ranges::find(sbd, key, &PlannedKey::key);
    return found == sbd.end() ? "" : found->value;
  }
  [[nodiscard]] bool loses_unsynced() const {
    return std::ranges::any_of(steps, &ClusterStep::loses_unsynced);
  }
  [[nodiscard]] bool HasStep(Verb verb) const {
    return std::ranges::count(steps, verb, &ClusterStep::verb) != 0;
  }
  [[nodiscard]] bool has_programs() const {
    return Where([this](int i) { return !ProgramsOf(i).empty(); }) != 0;
  }
  // Whether code of the user's runs on a node: a program, a `run`, an oracle or a real agent.
  [[nodiscard]] bool has_commands() const {
    return has_programs() || !oracles.empty() || HasStep(Verb::kRun) ||
           std::ranges::any_of(resources, &PlannedResource::is_real);
  }
  // The commands that start on a node.
  [[nodiscard]] std::vector<std::string> ProgramsOf(int node) const {
    const PlannedNode& planned = nodes.at(static_cast<size_t>(node));
    std::vector<std::string> all = planned.member ? programs : std::vector<std::string>();
    all.insert(all.end(), planned.programs.begin(), planned.programs.end());
    return all;
  }
  bool operator==(const ClusterPlan&) const = default;
};

}  // namespace plan
}  // namespace cmapsim
