#include "sim/cluster/init/probes/link_counters.h"

#include <corosync/cmap.h>

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/world/init/corosync_library.h"
#include "sim/world/init/corosync_types.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

// Between two messages. On usual links the token comes by in this time, so each gets its own
// packet.
constexpr Nanos kBetweenMessages = 5 * kMillisecond;

struct Counters {
  uint64_t connected = 0;
  uint64_t changes = 0;  // how often the link has gone up or down
  uint64_t packets = 0;
};
using AllCounters = std::map<int, std::map<int, Counters>>;  // by link and peer

class Statistics {
 public:
  explicit Statistics(int node) : node_(node) {
    cmap_.Insist("cmap_initialize_map", &handle_, CMAP_MAP_STATS);
  }
  ~Statistics() { cmap_.Call("cmap_finalize", handle_); }
  Statistics(const Statistics&) = delete;
  Statistics& operator=(const Statistics&) = delete;

  [[nodiscard]] AllCounters Read() const {
    AllCounters all;
    for (int peer = 0; peer < TheNodes().count; ++peer) {
      for (int link = 0; link < kMostLinks && peer != node_; ++link) {
        if (const auto connected = Get(link, peer, "connected")) {
          all[link][peer] = {*connected, Get(link, peer, "up_count").value_or(0) +
                                             Get(link, peer, "down_count").value_or(0)};
        }
      }
    }
    return all;
  }
  [[nodiscard]] uint64_t PacketsTo(int link, int peer) const {
    return Get(link, peer, "tx_data_packets").value_or(0);
  }

 private:
  // An unsigned number of any size.
  [[nodiscard]] std::optional<uint64_t> Get(int link, int peer, const char* name) const {
    const std::string key = "stats.knet.node" + std::to_string(MachineAt(peer).id) + ".link" +
                            std::to_string(link) + "." + name;
    uint64_t value = 0;
    size_t size = sizeof value;
    if (cmap_.Insist("cmap_get", handle_, key.c_str(), &value, &size, nullptr) != CS_OK) return {};
    return value;
  }

  const CorosyncLibrary cmap_{"libcmap.so.4"};
  const int node_;
  cmap_handle_t handle_ = 0;
};

// The answer has an entry for each link that is configured.
void AddRingStatus(std::vector<ev::Link>& links) {
  const CorosyncLibrary cfg("libcfg.so.7");
  uint64_t handle = 0;
  char** names = nullptr;
  char** states = nullptr;
  uint32_t count = 0;
  if (cfg.Insist("corosync_cfg_initialize", &handle, nullptr) != CS_OK) return;
  if (cfg.Insist("corosync_cfg_ring_status_get", handle, &names, &states, &count) != CS_OK)
    count = 0;
  for (size_t i = 0; i < count && i < links.size(); ++i) {
    links[i].name = names[i];
    links[i].states = states[i];
  }
  cfg.Call("corosync_cfg_finalize", handle);
}

}  // namespace

std::vector<ev::Link> MeasureLinkTraffic(int node, const std::function<void()>& send) {
  if (MachineAt(node).addresses < 2 || TheNodes().count > kMostNodesWithLinkCounters) return {};
  const Statistics statistics(node);
  AllCounters first = statistics.Read();
  std::vector<ev::Link> links;
  for (const auto& [number, peers] : first)
    links.push_back(
        {.number = number, .uses = std::vector<int64_t>(static_cast<size_t>(TheNodes().count))});
  AddRingStatus(links);
  // Count the intervals with packets, because one message may be many packets on one link. Skip the
  // first interval: knet chooses the links only a moment after a link has gone up or down.
  for (size_t interval = 0; interval <= 3 * links.size(); ++interval) {
    if (interval > 0) send();
    Sleep(kBetweenMessages);
    for (ev::Link& link : links) {
      for (auto& [peer, counters] : first[link.number]) {
        const uint64_t before =
            std::exchange(counters.packets, statistics.PacketsTo(link.number, peer));
        if (interval > 0 && counters.packets > before) ++link.uses[static_cast<size_t>(peer)];
      }
    }
  }
  AllCounters last = statistics.Read();
  for (ev::Link& link : links) {
    for (const auto& [peer, begin] : first[link.number]) {
      const Counters end = last[link.number][peer];
      if (end.connected != 0) link.connected |= Only(peer);
      if (end.connected != begin.connected || end.changes != begin.changes)
        link.changed |= Only(peer);
    }
  }
  return links;
}

}  // namespace init
}  // namespace cmapsim
