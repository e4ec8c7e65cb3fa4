// The statistics of knet's links, `stats.knet.nodeX.linkY.`, which follow the nodelist.
//
//   links.Restart(first_keys);
//   links.Follow(keys_of_file);     // after a reload
//   links.MakeKeys();               // before anybody looks at these statistics
//
// Each link has 39 keys, and most runs never look at them. So they are made only on demand, and
// from then on at once.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/map.h"

namespace cmapsim::cmap {

class LinkStatistics {
 public:
  LinkStatistics(const Map& ordinary, Map& statistics)
      : ordinary_(ordinary), statistics_(statistics) {}

  // The statistics are those of a fresh daemon. `first_keys` must stay valid until the next call.
  void Restart(const KeyTable& first_keys);
  // Without a nodelist, or without knet, the links stay as they are.
  void Follow(const Configuration::Keys& keys);
  void MakeKeys();
  // Call this after `runtime.members` has the node's new status.
  void SetConnected(uint32_t node, bool is_connected);

 private:
  struct Node {
    uint32_t place = 0;
    uint16_t id = 0;    // knet has no wider ones
    uint8_t links = 0;  // one bit for each
  };

  void ReadKey(std::string_view key, std::string_view bytes);
  void Update();
  void AddKeys(const Node& node, unsigned link);
  [[nodiscard]] std::string_view TextAt(std::string_view key) const;

  const Map& ordinary_;
  Map& statistics_;
  const KeyTable* unread_ = nullptr;  // the first keys, until `listed_` has a nodelist
  std::vector<Node> listed_;
  uint32_t local_place_ = 0;
  std::vector<Node> made_;  // the statistics have the keys of these
  bool is_watched_ = false;
};

}  // namespace cmapsim::cmap
