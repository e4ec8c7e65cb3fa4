#include "sim/world/init/node_links.h"

#include <algorithm>
#include <cstddef>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

Link& LinkAt(int from, int to, int ring) {
  return TheNetwork()
      .links[static_cast<size_t>(from)][static_cast<size_t>(to)][static_cast<size_t>(ring)];
}

int RingsOf(int one, int other) {
  return std::min(MachineAt(one).addresses, MachineAt(other).addresses);
}

bool IsOpen(int from, int to, int ring) {
  return !MachineAt(from).down && !MachineAt(to).down && !LinkAt(from, to, ring).cut;
}

bool CanTalk(int one, int other, bool (*works)(int from, int to, int ring)) {
  for (int ring = 0; ring < RingsOf(one, other); ++ring) {
    if (works(one, other, ring) && works(other, one, ring)) return true;
  }
  return one == other;
}

void SetPartitions(const Partitions& partitions) {
  const auto partition_of = [&partitions](int node) {
    return std::ranges::find_if(partitions, [node](const std::vector<uint32_t>& ids) {
      return std::ranges::count(ids, MachineAt(node).id) > 0;
    });
  };
  for (int from = 0; from < TheNodes().count; ++from) {
    for (int to = 0; to < TheNodes().count; ++to) {
      for (int ring = 0; ring < MachineAt(to).addresses; ++ring)
        LinkAt(from, to, ring).cut = partition_of(from) != partition_of(to);
    }
  }
  TheNetwork().changed = true;
}

}  // namespace init
}  // namespace cmapsim
