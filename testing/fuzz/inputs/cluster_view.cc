#include "testing/fuzz/inputs/cluster_view.h"

#include <arpa/inet.h>
#include <corosync/votequorum.h>

#include <algorithm>

#include "sim/service/cmap/rules.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

unsigned FlagsOfOptions(const KeyReader& keys, const ClusterView& cluster,
                        uint32_t votes_of_nodes) {
  const auto has = [&keys](const char* option) {
    return keys.Number(std::string("quorum.") + option) != 0;
  };
  const bool waits = has(keys.Has("quorum.wait_for_all") ? "wait_for_all" : "two_node");
  const bool has_single_votes =
      std::ranges::all_of(cluster.nodes, [](const ListedNode& node) { return node.votes <= 1; });
  unsigned flags = 0;
  if (has("two_node") && !has("auto_tie_breaker")) flags |= VOTEQUORUM_INFO_TWONODE;
  if (waits) flags |= VOTEQUORUM_INFO_WAIT_FOR_ALL;
  if (has("last_man_standing") && has_single_votes) flags |= VOTEQUORUM_INFO_LAST_MAN_STANDING;
  if (has("auto_tie_breaker") && (waits || votes_of_nodes % 2 == 0))
    flags |= VOTEQUORUM_INFO_AUTO_TIE_BREAKER;
  if (has("allow_downscale")) flags |= VOTEQUORUM_INFO_ALLOW_DOWNSCALE;
  return flags;
}

}  // namespace

const ListedNode* ClusterView::Find(uint32_t id) const {
  const auto at = std::ranges::find(nodes, id, &ListedNode::id);
  return at == nodes.end() ? nullptr : &*at;
}

uint32_t KeyReader::Number(std::string_view key) const {
  const auto value = find_(key);
  return value && IsIntegerType(value->type) ? cmap::NumberOf(value->bytes) : 0;
}

std::string KeyReader::Text(std::string_view key) const {
  const auto value = find_(key);
  return std::string(value && value->type == ValueType::kString ? cmap::BeforeNul(value->bytes)
                                                                : "");
}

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
    if (keys.Has(of_node + "quorum_votes")) node.votes = keys.Number(of_node + "quorum_votes");
    for (int link = 0; link < kLinks; ++link) {
      const std::string host = keys.Text(of_node + "ring" + std::to_string(link) + "_addr");
      if (host.empty()) continue;
      node.links[link] = {host, IsNumericAddress(host) ? host
                                                       : "10." + std::to_string(link) + "." +
                                                             std::to_string(place / 250) + "." +
                                                             std::to_string(place % 250 + 1)};
    }
    if (place > 0 && node.id == 0 && node.links.empty()) break;
    if (node.id == 0) node.id = place + 1;
    if (node.links.empty()) node.links[0] = {"localhost", "127.0.0.1"};
    if (place == 0 || place == keys.Number("nodelist.local_node_pos")) view.local_id = node.id;
    view.nodes.push_back(std::move(node));
  }
  std::ranges::sort(view.nodes, {}, &ListedNode::id);
  for (const ListedNode& node : view.nodes) view.ids.push_back(node.id);
  return view;
}

ClusterVotes ReadVotes(const KeyReader& keys, const ClusterView& cluster) {
  ClusterVotes votes;
  for (const ListedNode& node : cluster.nodes) votes.of_nodes += node.votes;
  votes.has_device = !keys.Text("quorum.device.model").empty();
  const bool is_implied = votes.has_device && !keys.Has("quorum.device.votes");
  if (votes.has_device)
    votes.of_device = is_implied ? votes.of_nodes - 1 : keys.Number("quorum.device.votes");
  const uint32_t given = keys.Number("quorum.expected_votes");
  votes.configured = given > 0 ? given : votes.of_nodes + (is_implied ? votes.of_device : 0);
  votes.expected = std::max(votes.configured, votes.of_nodes + votes.of_device);
  votes.flags = FlagsOfOptions(keys, cluster, votes.of_nodes);
  return votes;
}

}  // namespace fuzz
}  // namespace cmapsim
