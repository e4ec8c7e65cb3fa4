// Part of cmapsim/rapidcheck.hpp: generates failures, restarts, partitions and merges of a cluster.
//
//   const auto events = *cmapsim::SomeClusterEvents(3);
//   cmapsim::Property([&] {
//     cmapsim::UseCluster(3);
//     for (const cmapsim::ClusterEvent& event : events) event.Apply();
//   });
#pragma once

#include <rapidcheck.h>

#include <algorithm>
#include <cmapsim/test.hpp>
#include <cstddef>
#include <cstdint>
#include <ostream>
#include <stdexcept>
#include <utility>
#include <vector>

namespace cmapsim {

struct ClusterEvent {
  enum Kind { kLeave, kJoin, kRestart, kPartition, kHeal };

  Kind kind;
  std::vector<uint32_t> nodes;                    // that leave, join or restart
  std::vector<std::vector<uint32_t>> partitions;  // of all nodes, for kPartition

  // Returns when the change of the membership is complete.
  void Apply() const {
    if (kind == kLeave) LeaveNodes(nodes);
    if (kind == kJoin) JoinNode(nodes.at(0));
    if (kind == kRestart) RestartNode(nodes.at(0));
    if (kind == kPartition) Partition(partitions);
    if (kind == kHeal) Heal();
  }
};

// Prints the call that reproduces the event in a unit test.
inline std::ostream& operator<<(std::ostream& out, const ClusterEvent& event) {
  const auto print = [&out](const std::vector<uint32_t>& nodes) {
    for (const uint32_t& node : nodes) out << (&node == nodes.data() ? "{" : ", ") << node;
    out << "}";
  };
  out << "cmapsim::";
  if (event.kind == ClusterEvent::kHeal) return out << "Heal()";
  if (event.kind == ClusterEvent::kPartition) {
    for (const std::vector<uint32_t>& nodes : event.partitions) {
      out << (&nodes == event.partitions.data() ? "Partition({" : ", ");
      print(nodes);
    }
    return out << "})";
  }
  if (event.nodes.size() > 1) {
    out << "LeaveNodes(";
    print(event.nodes);
    return out << ")";
  }
  const char* const names[] = {"LeaveNode(", "JoinNode(", "RestartNode("};
  return out << names[event.kind] << event.nodes.at(0) << ")";
}

// RapidCheck uses this function to print a counterexample.
inline void showValue(const std::vector<ClusterEvent>& events, std::ostream& out) {
  if (events.empty()) out << "// no cluster events";
  for (const ClusterEvent& event : events) out << (&event == events.data() ? "" : "\n") << event << ";";
}

namespace internal {

// Generates a uniformly distributed number below `count`, regardless of the size of the case. It
// shrinks towards 0.
inline rc::Gen<size_t> Below(size_t count) {
  return rc::gen::resize(rc::kNominalSize, rc::gen::inRange<size_t>(0, count));
}

// The random choices for one event. They have a meaning in each state of the cluster, so the events
// stay possible in their order when shrinking removes some of them.
struct EventChoice {
  enum Kind { kLeaveOne, kJoin, kRestart, kSplit, kHeal, kLeaveSeveral, kSplitInThree, kCount };

  size_t kind;
  size_t node;
  std::vector<size_t> sides;  // for each node, from 0 to kSides - 1
  static constexpr size_t kSides = 6;
};

// Follows a cluster through its events, and turns each choice into one that changes the cluster.
class ClusterState {
 public:
  ClusterState(uint32_t nodes, uint32_t local_node) : size_(nodes) {
    for (uint32_t node = 1; node <= nodes; ++node) {
      if (node != local_node) running_.push_back(node);
    }
  }

  ClusterEvent Take(const EventChoice& choice) {
    const size_t kind = choice.kind;
    if (kind == EventChoice::kHeal && !partitions_.empty()) return Heal();
    if (kind == EventChoice::kHeal || kind == EventChoice::kSplit) return Split(choice, 2);
    if (kind == EventChoice::kSplitInThree) return Split(choice, 3);
    if (running_.empty() || (kind == EventChoice::kJoin && !gone_.empty()))
      return Move(ClusterEvent::kJoin, {gone_[choice.node % gone_.size()]}, gone_, running_);
    const uint32_t chosen = running_[choice.node % running_.size()];
    if (kind == EventChoice::kRestart) return {ClusterEvent::kRestart, {chosen}, {}};
    std::vector<uint32_t> nodes;
    for (const uint32_t node : running_) {
      const bool is_added = kind == EventChoice::kLeaveSeveral && choice.sides[node - 1] % 2 == 1;
      if (node == chosen || is_added) nodes.push_back(node);
    }
    return Move(ClusterEvent::kLeave, nodes, running_, gone_);
  }

 private:
  ClusterEvent Heal() {
    partitions_.clear();
    return {ClusterEvent::kHeal, {}, {}};
  }

  ClusterEvent Split(const EventChoice& choice, size_t count) {
    std::vector<std::vector<uint32_t>> partitions(count);
    for (uint32_t node = 1; node <= size_; ++node)
      partitions[choice.sides[node - 1] % count].push_back(node);
    // Sorting puts the empty partitions first, and makes equal splits compare equal.
    std::sort(partitions.begin(), partitions.end());
    while (partitions.front().empty()) partitions.erase(partitions.begin());
    if (partitions.size() == 1) {
      partitions.push_back({partitions[0][choice.node]});
      partitions[0].erase(partitions[0].begin() + static_cast<ptrdiff_t>(choice.node));
      std::sort(partitions.begin(), partitions.end());
    }
    if (partitions == partitions_) return Heal();
    partitions_ = partitions;
    return {ClusterEvent::kPartition, {}, partitions};
  }

  static ClusterEvent Move(ClusterEvent::Kind kind, const std::vector<uint32_t>& nodes,
                           std::vector<uint32_t>& from, std::vector<uint32_t>& to) {
    for (const uint32_t node : nodes) {
      from.erase(std::find(from.begin(), from.end(), node));
      to.insert(std::lower_bound(to.begin(), to.end(), node), node);
    }
    return {kind, nodes, {}};
  }

  uint32_t size_;
  std::vector<uint32_t> running_;  // without the local node
  std::vector<uint32_t> gone_;
  std::vector<std::vector<uint32_t>> partitions_;  // empty: the network is whole
};

}  // namespace internal

// Generates up to eight events for the cluster of UseCluster(nodes, local_node). Each is possible
// after those before it, and none stops or restarts the local node.
inline rc::Gen<std::vector<ClusterEvent>> SomeClusterEvents(uint32_t nodes, uint32_t local_node = 0) {
  using internal::Below;
  using internal::EventChoice;
  if (nodes < 2 || local_node > nodes) {
    throw std::logic_error(
        "SomeClusterEvents: expected at least 2 nodes, and a local node that is one of them");
  }
  const auto choice = rc::gen::apply(
      [](size_t kind, size_t node, std::vector<size_t> sides) {
        return EventChoice{kind, node, std::move(sides)};
      },
      Below(EventChoice::kCount), Below(nodes),
      rc::gen::container<std::vector<size_t>>(nodes, Below(EventChoice::kSides)));
  return rc::gen::map(rc::gen::resize(8, rc::gen::container<std::vector<EventChoice>>(choice)),
                      [nodes, local_node](const std::vector<EventChoice>& choices) {
                        internal::ClusterState state(nodes, std::max<uint32_t>(local_node, 1));
                        std::vector<ClusterEvent> events;
                        for (const EventChoice& one : choices) events.push_back(state.Take(one));
                        return events;
                      });
}

}  // namespace cmapsim
