#include "sim/service/model/cluster_view.h"

#include <arpa/inet.h>

#include <algorithm>
#include <array>

#include "sim/service/cmap/rules.h"

namespace cmapsim::model {
namespace {

std::string InShortestForm(const std::string& address) {
  in6_addr number;
  std::array<char, INET6_ADDRSTRLEN> text;
  if (inet_pton(AF_INET6, address.c_str(), &number) != 1) return address;
  return inet_ntop(AF_INET6, &number, text.data(), text.size());
}

}  // namespace

bool ClusterView::IsMember(uint32_t id) const { return std::ranges::binary_search(members, id); }

const ListedNode* ClusterView::Find(uint32_t id) const {
  const auto at = std::ranges::find(nodes, id, &ListedNode::id);
  return at == nodes.end() ? nullptr : &*at;
}

std::string ListedNode::TextOfAddresses() const {
  std::string text;
  for (const auto& [number, link] : links)
    text += "r(" + std::to_string(number) + ") ip(" + link.address + ") ";
  return text;
}

uint32_t KeyReader::Number(std::string_view key) const {
  const auto value = find_(key);
  return value && IsIntegerType(value->type) ? cmap::NumberOf(value->bytes) : 0;
}

std::optional<uint32_t> KeyReader::NumberOfType(std::string_view key, ValueType type) const {
  const auto value = find_(key);
  if (!value || value->type != type) return std::nullopt;
  return cmap::NumberOf(value->bytes);
}

std::string KeyReader::Text(std::string_view key) const {
  const auto value = find_(key);
  return std::string(value && value->type == ValueType::kString ? cmap::BeforeNul(value->bytes)
                                                                : "");
}

std::string PrefixOfMember(uint32_t id) { return "runtime.members." + std::to_string(id) + "."; }

bool IsNumericAddress(const std::string& host) {
  in6_addr number;
  return inet_pton(AF_INET, host.c_str(), &number) == 1 ||
         inet_pton(AF_INET6, host.c_str(), &number) == 1;
}

ClusterView ReadCluster(const KeyReader& keys) {
  constexpr int kLinks = 8;
  ClusterView view;
  for (uint32_t place = 0;; ++place) {
    const std::string of_node = "nodelist.node." + std::to_string(place) + ".";
    ListedNode node = {
        .id = keys.Number(of_node + "nodeid"), .name = keys.Text(of_node + "name"), .links = {}};
    node.votes = keys.NumberOfType(of_node + "quorum_votes", ValueType::kUInt32).value_or(1);
    for (int link = 0; link < kLinks; ++link) {
      const std::string host = keys.Text(of_node + "ring" + std::to_string(link) + "_addr");
      if (host.empty()) continue;
      node.links[link] = {host, IsNumericAddress(host) ? InShortestForm(host)
                                                       : "10." + std::to_string(place / 250) + "." +
                                                             std::to_string(link) + "." +
                                                             std::to_string(place % 250 + 1)};
    }
    if (place > 0 && node.id == 0 && node.links.empty()) break;
    if (node.id == 0) node.id = place + 1;
    if (node.links.empty()) node.links[0] = {"localhost", "127.0.0.1"};
    if (place == 0 || place == keys.Number("nodelist.local_node_pos")) view.local_id = node.id;
    view.nodes.push_back(std::move(node));
  }
  std::ranges::sort(view.nodes, {}, &ListedNode::id);
  for (const ListedNode& node : view.nodes) view.members.push_back(node.id);
  return view;
}

}  // namespace cmapsim::model
