#include "sim/api/fuzz/services/cluster_view.h"

#include <arpa/inet.h>

#include <algorithm>

#include "sim/host/machine/virtual_host.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/rules.h"

namespace cmapsim {
inline namespace fuzz {

const ListedNode* ClusterView::Find(uint32_t id) const {
  const auto at = std::ranges::find(nodes, id, &ListedNode::id);
  return at == nodes.end() ? nullptr : &*at;
}

bool HasKey(const std::string& name) { return g_host->service().maps().Peek(name).has_value(); }

uint32_t NumberAt(const std::string& name) {
  const auto value = g_host->service().maps().Peek(name);
  return value && IsIntegerType(value->type) ? cmap::NumberOf(value->bytes) : 0;
}

std::string TextAt(const std::string& name) {
  const auto value = g_host->service().maps().Peek(name);
  return value && value->type == ValueType::kString ? cmap::OfMap(*value).bytes : "";
}

ClusterView ReadCluster() {
  constexpr int kLinks = 8;
  ClusterView view;
  for (uint32_t place = 0;; ++place) {
    const std::string of_node = "nodelist.node." + std::to_string(place) + ".";
    ListedNode node = {
        .id = NumberAt(of_node + "nodeid"), .name = TextAt(of_node + "name"), .links = {}};
    if (HasKey(of_node + "quorum_votes")) node.votes = NumberAt(of_node + "quorum_votes");
    for (int link = 0; link < kLinks; ++link) {
      const std::string host = TextAt(of_node + "ring" + std::to_string(link) + "_addr");
      in6_addr number;
      if (host.empty()) continue;
      const bool is_numeric = inet_pton(AF_INET, host.c_str(), &number) == 1 ||
                              inet_pton(AF_INET6, host.c_str(), &number) == 1;
      node.links[link] = {host, is_numeric ? host
                                           : "10." + std::to_string(link) + "." +
                                                 std::to_string(place / 250) + "." +
                                                 std::to_string(place % 250 + 1)};
    }
    if (place > 0 && node.id == 0 && node.links.empty()) break;
    if (node.id == 0) node.id = place + 1;
    if (node.links.empty()) node.links[0] = {"localhost", "127.0.0.1"};
    if (place == 0 || place == NumberAt("nodelist.local_node_pos")) view.local_id = node.id;
    view.nodes.push_back(std::move(node));
  }
  std::ranges::sort(view.nodes, {}, &ListedNode::id);
  for (const ListedNode& node : view.nodes) view.ids.push_back(node.id);
  return view;
}

}  // namespace fuzz
}  // namespace cmapsim
