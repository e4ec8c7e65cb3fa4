#include "sim/init/cluster/probes/link_counters.h"

#include <corosync/cmap.h>

#include <map>
#include <optional>
#include <string>

#include "sim/init/corosync_library.h"
#include "sim/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr int kMostLinks = 8;  // of knet
// Between two messages. On usual links the token comes by in this time, so each gets its own
// packet.
constexpr Nanos kBetweenMessages = 5 * kMillisecond;

struct Counters {
  uint64_t connected = 0;
  uint64_t changes = 0;  // how often the link has gone up or down
  uint64_t sent = 0;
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
        const std::string prefix = "stats.knet.node" + std::to_string(MachineAt(peer).id) +
                                   ".link" + std::to_string(link) + ".";
        const auto connected = Get(prefix + "connected");
        if (!connected) continue;
        all[link][peer] = {
            *connected,
            Get(prefix + "up_count").value_or(0) + Get(prefix + "down_count").value_or(0),
            Get(prefix + "tx_data_packets").value_or(0)};
      }
    }
    return all;
  }

 private:
  // An unsigned number of any size.
  [[nodiscard]] std::optional<uint64_t> Get(const std::string& key) const {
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

std::vector<ev::Link> WatchLinks(int node, const std::function<void()>& send) {
  if (MachineAt(node).addresses < 2 || TheNodes().count > kMostNodesWithLinkCounters) return {};
  const Statistics statistics(node);
  AllCounters first = statistics.Read();
  std::vector<ev::Link> links;
  for (const auto& [number, peers] : first) links.push_back({.number = number});
  AddRingStatus(links);
  // Another thread of knet chooses the links, a moment after one has gone up or down.
  Sleep(kBetweenMessages);
  AllCounters before = statistics.Read();
  for (size_t i = 0; i < 3 * links.size(); ++i) {
    send();
    Sleep(kBetweenMessages);
  }
  AllCounters after = statistics.Read();
  for (ev::Link& link : links) {
    link.sent.resize(static_cast<size_t>(TheNodes().count));
    for (const auto& [peer, begin] : first[link.number]) {
      const Counters end = after[link.number][peer];
      const auto sent = static_cast<int64_t>(end.sent - before[link.number][peer].sent);
      if (end.connected != 0) link.connected |= Only(peer);
      if (end.connected != begin.connected || end.changes != begin.changes || sent < 0)
        link.changed |= Only(peer);
      link.sent[static_cast<size_t>(peer)] = sent;
    }
  }
  return links;
}

}  // namespace init
}  // namespace cmapsim
