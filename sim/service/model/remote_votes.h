// The votequorum of the nodes that run outside the local partition. When they merge with it, the
// local node adopts the expected votes of a quorate partition, and stops waiting for all nodes.
// Their windows of last_man_standing never end.
#pragma once

#include <array>
#include <cstdint>
#include <map>

#include "sim/service/model/other_nodes.h"
#include "sim/service/model/votequorum.h"

namespace cmapsim::model {

class RemoteVotes {
 public:
  // The state of all running nodes, in a form that can outlive a process. It is all zeros at first.
  struct Saved {
    struct Node {
      uint32_t id;
      uint32_t ring;  // the lowest id of its members
      Votequorum::Report report;
    };
    size_t count;
    std::array<Node, kMaxClusterNodes> nodes;
  };
  void Save(const Votequorum& local, Saved& saved) const;
  // The local node is restored too, as the others remember it.
  void Restore(const Saved& saved, const KeyReader& keys);

  // A node has left the ring that `last` describes, but still runs.
  void Separate(uint32_t id, const Votequorum& last);
  // A node has started outside the local partition. A known node is left as it is.
  void Start(uint32_t id, const KeyReader& keys);
  void Stop(uint32_t id) { nodes_.erase(id); }
  [[nodiscard]] bool Has(uint32_t id) const { return nodes_.contains(id); }

  // Forms the rings of these nodes' partitions.
  void FormRings(const ClusterView& listed, const OtherNodes& others);
  // Removes the nodes that are members of the local ring, and returns their reports.
  [[nodiscard]] Votequorum::Reports TakeReportsOf(const NodeIds& members);

 private:
  std::map<uint32_t, Votequorum> nodes_;
};

}  // namespace cmapsim::model
