#include "sim/service/cmap/statistics/links.h"

#include <algorithm>
#include <string>
#include <utility>

#include "sim/service/cmap/rules.h"

namespace cmapsim::cmap {
namespace {

constexpr unsigned kMostLinks = 8;

// In the order in which the daemon creates the keys (stats.c).
constexpr std::string_view kOfLink[] = {"enabled",          "connected",        "mtu",
                                        "tx_data_packets",  "rx_data_packets",  "tx_data_bytes",
                                        "rx_data_bytes",    "tx_ping_packets",  "rx_ping_packets",
                                        "tx_ping_bytes",    "rx_ping_bytes",    "tx_pong_packets",
                                        "rx_pong_packets",  "tx_pong_bytes",    "rx_pong_bytes",
                                        "tx_pmtu_packets",  "rx_pmtu_packets",  "tx_pmtu_bytes",
                                        "rx_pmtu_bytes",    "tx_total_packets", "rx_total_packets",
                                        "tx_total_bytes",   "rx_total_bytes",   "tx_total_errors",
                                        "rx_total_retries", "tx_pmtu_errors",   "tx_pmtu_retries",
                                        "tx_ping_errors",   "tx_ping_retries",  "tx_pong_errors",
                                        "tx_pong_retries",  "tx_data_errors",   "tx_data_retries",
                                        "latency_min",      "latency_max",      "latency_ave",
                                        "latency_samples",  "down_count",       "up_count"};

ValueType TypeOfLinkKey(std::string_view name) {
  if (name == "enabled" || name == "connected") return ValueType::kUInt8;
  const bool is_wide =
      name.ends_with("_packets") || name.ends_with("_bytes") || name.find("_total_") != name.npos;
  return is_wide ? ValueType::kUInt64 : ValueType::kUInt32;
}

// As observed with 3.1.7. The link of the local node is a loopback.
uint32_t FirstNumberOfLink(std::string_view name, bool is_local, bool is_connected) {
  if (name == "enabled") return 1;
  if (name == "connected" || name == "up_count") return is_connected ? 1 : 0;
  if (name == "mtu") return is_local ? 65'535 : is_connected ? 1446 : 522;
  if (name == "down_count") return is_local ? 0 : 1;
  return name == "latency_min" ? UINT32_MAX : 0;
}

std::string KeyOfLink(uint32_t node, unsigned link, std::string_view name) {
  return "stats.knet.node" + std::to_string(node) + ".link" + std::to_string(link) + "." +
         std::string(name);
}

}  // namespace

void LinkStatistics::Restart(const KeyTable& first_keys) {
  unread_ = &first_keys;
  listed_.clear();
  local_place_ = 0;
  made_ = {{.id = 1, .links = 1}};
  is_watched_ = false;
}

void LinkStatistics::Follow(const Configuration::Keys& keys) {
  unread_ = nullptr;
  listed_.clear();
  for (const auto& [key, value] : keys) ReadKey(key, value.bytes);
  if (is_watched_) Update();
}

void LinkStatistics::MakeKeys() {
  if (std::exchange(is_watched_, true)) return;
  if (unread_ != nullptr)
    unread_->ForEach(
        [this](std::string_view key, const ValueView& value) { ReadKey(key, value.bytes); });
  if (TextAt("runtime.members.1.status") == "left") SetConnected(1, false);
  Update();
}

void LinkStatistics::SetConnected(uint32_t node, bool is_connected) {
  for (unsigned link = 0; is_watched_ && link < kMostLinks; ++link) {
    const std::string key = KeyOfLink(node, link, "connected");
    if (statistics_.store.Find(key) != kNoNode)
      statistics_.Set(key, ValueType::kUInt8, std::string(1, is_connected ? '\1' : '\0'));
  }
}

void LinkStatistics::ReadKey(std::string_view key, std::string_view bytes) {
  if (key == "nodelist.local_node_pos") local_place_ = NumberOf(bytes);
  const auto parsed = ParseNodeKey(key);
  if (!parsed) return;
  // The keys of one node mostly follow each other.
  const auto known = std::find_if(listed_.rbegin(), listed_.rend(),
                                  [&](const Node& each) { return each.place == parsed->place; });
  Node& node = known != listed_.rend() ? *known : listed_.emplace_back(Node{parsed->place});
  const std::string_view field = parsed->field;
  if (field == "nodeid") node.id = static_cast<uint16_t>(NumberOf(bytes));
  if (field.starts_with("ring") && field.size() > 5 && field.substr(5) == "_addr" &&
      field[4] >= '0' && field[4] <= '7')
    node.links |= 1U << (field[4] - '0');
}

// For each link number, the daemon first removes nodes and then adds others (totemconfig.c).
void LinkStatistics::Update() {
  std::erase_if(listed_, [](const Node& node) { return node.id == 0; });
  if (listed_.empty() || TextAt("totem.transport").starts_with("udp")) return;
  std::ranges::sort(listed_, {}, &Node::place);
  for (Node& node : listed_) {
    if (node.place == local_place_) node.links = 1;
  }
  for (unsigned link = 0; link < kMostLinks; ++link) {
    const auto has_link = [link](const Node& node) { return (node.links >> link & 1) != 0; };
    const auto is_only_here = [&](const Node& node, const std::vector<Node>& others) {
      return has_link(node) && std::ranges::none_of(others, [&](const Node& other) {
               return other.id == node.id && has_link(other);
             });
    };
    for (const Node& node : made_) {
      if (!is_only_here(node, listed_)) continue;
      for (const std::string_view name : kOfLink)
        statistics_.Delete(KeyOfLink(node.id, link, name));
    }
    for (const Node& node : listed_) {
      if (is_only_here(node, made_)) AddKeys(node, link);
    }
  }
  made_ = listed_;
}

void LinkStatistics::AddKeys(const Node& node, unsigned link) {
  const bool is_local = node.place == local_place_;
  const bool is_connected =
      is_local || TextAt("runtime.members." + std::to_string(node.id) + ".status") == "joined";
  for (const std::string_view name : kOfLink) {
    const Value value =
        Value::Integer(TypeOfLinkKey(name), FirstNumberOfLink(name, is_local, is_connected));
    const std::string key = KeyOfLink(node.id, link, name);
    // A plan may have given the statistic.
    if (statistics_.store.Find(key) == kNoNode) statistics_.Set(key, value.type, value.bytes);
  }
}

std::string_view LinkStatistics::TextAt(std::string_view key) const {
  const NodeId node = ordinary_.store.Find(key);
  return node == kNoNode ? std::string_view() : BeforeNul(ordinary_.store.ValueOf(node).bytes);
}

}  // namespace cmapsim::cmap
