// The healthy cluster that the nodelist describes.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/service/cmap/types.h"

namespace cmapsim {
inline namespace fuzz {

// Reads keys of the ordinary map, either from the running service or from its initial keys.
class KeyReader {
 public:
  using Lookup = std::function<std::optional<cmap::ValueView>(std::string_view key)>;
  explicit KeyReader(Lookup find) : find_(std::move(find)) {}

  [[nodiscard]] bool Has(std::string_view key) const { return find_(key).has_value(); }
  // These give 0 or an empty text if the key is missing, or has another type.
  [[nodiscard]] uint32_t Number(std::string_view key) const;
  [[nodiscard]] std::string Text(std::string_view key) const;

 private:
  Lookup find_;
};

struct ListedNode {
  uint32_t id = 0;
  uint32_t votes = 1;
  std::string name;
  struct Link {
    std::string host;     // as the nodelist has it
    std::string address;  // numeric
  };
  std::map<int, Link> links;
};

struct ClusterView {
  std::vector<ListedNode> nodes;  // by their ids; there is at least one
  std::vector<uint32_t> ids;
  uint32_t local_id = 0;
  uint64_t ring = 0;

  [[nodiscard]] const ListedNode* Find(uint32_t id) const;
};

// What votequorum makes of the nodelist and the section `quorum`.
struct ClusterVotes {
  uint32_t of_nodes = 0;
  uint32_t of_device = 0;
  bool has_device = false;  // it is configured
  uint32_t configured = 0;  // the expected votes, as corosync.conf gives them
  uint32_t expected = 0;
  unsigned flags = 0;  // VOTEQUORUM_INFO_*, of the options that corosync does not switch off
};

[[nodiscard]] bool IsNumericAddress(const std::string& host);
[[nodiscard]] ClusterView ReadCluster(const KeyReader& keys);
[[nodiscard]] ClusterVotes ReadVotes(const KeyReader& keys, const ClusterView& cluster);

}  // namespace fuzz
}  // namespace cmapsim
