// The healthy cluster that the nodelist describes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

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

[[nodiscard]] ClusterView ReadCluster();
[[nodiscard]] bool HasKey(const std::string& name);
// The value of a key of the ordinary map, as a number or as a text. 0 or empty if there is none.
[[nodiscard]] uint32_t NumberAt(const std::string& name);
[[nodiscard]] std::string TextAt(const std::string& name);

}  // namespace fuzz
}  // namespace cmapsim
