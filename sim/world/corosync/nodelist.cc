#include "sim/world/corosync/nodelist.h"

#include <arpa/inet.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace corosync {
namespace {

using IpBytes = decltype(NodeAddress::ip);

std::optional<IpBytes> ReadIp(const std::string& text) {
  IpBytes ip = {};
  if (inet_pton(AF_INET6, text.c_str(), ip.data()) == 1) return ip;
  ip[10] = ip[11] = 0xff;
  if (inet_pton(AF_INET, text.c_str(), ip.data() + 12) == 1) return ip;
  return std::nullopt;
}

}  // namespace

NodeAddress AddressOf(const std::string& text, size_t ring, size_t number, bool is_ipv6) {
  if (const auto ip = ReadIp(text)) return {*ip};
  if (is_ipv6)
    return {{0xfd, 0, 0, 0, 0, 0, 0, static_cast<uint8_t>(ring), 0, 0, 0, 0, 0, 0, 0,
             static_cast<uint8_t>(number)},
            text};
  // From the 256th node on this is no valid address. A cluster of so many nodes is refused anyway.
  return {ReadIp("10.0." + std::to_string(ring) + "." + std::to_string(number)).value_or(IpBytes()),
          text};
}

bool UsesIpv6(std::string_view configuration) {
  return ConfigurationFile(configuration).Keys()["totem.ip_version"] == "ipv6";
}

std::vector<ListedNode> NodesOf(std::string_view configuration) {
  std::vector<ListedNode> nodes;
  const bool is_ipv6 = UsesIpv6(configuration);
  for (const auto& section : ConfigurationFile(configuration).Nodes()) {
    ListedNode& node = nodes.emplace_back();
    // Sort the keys, so that the addresses come in link order. The last value of a key wins.
    for (const auto& [key, value] : std::map(section.settings.rbegin(), section.settings.rend())) {
      if (key == "name") node.name = value;
      if (key == "nodeid") node.id = ParseNumber<uint32_t>(value).value_or(0);
      if (key.starts_with("ring") && key.ends_with("_addr")) {
        node.addresses.push_back(
            AddressOf(value, static_cast<size_t>(key[4] - '0'), nodes.size(), is_ipv6));
      }
    }
  }
  if (nodes.empty()) nodes.push_back({.addresses = {AddressOf("10.0.0.1", 0, 1)}});
  for (size_t i = 0; i < nodes.size(); ++i) {
    ListedNode& node = nodes[i];
    const NodeAddress first = node.addresses.empty() ? NodeAddress() : node.addresses.front();
    // If a node has no id, use its IPv4 address as the id, as corosync does.
    for (size_t part = 12, given = node.id; part < first.ip.size() && given == 0; ++part) {
      node.id = node.id << 8 | first.ip[part];
    }
    if (node.name.empty())
      node.name = first.name.empty() ? "node" + std::to_string(i + 1) : first.name;
  }
  return nodes;
}

std::vector<std::string> NamesInNodelist(std::string_view configuration) {
  std::vector<std::string> names;
  for (const ListedNode& node : NodesOf(configuration)) names.push_back(node.name);
  return names;
}

std::string WithUnlisted(std::string_view configuration, uint64_t unlisted) {
  constexpr std::string_view kMark = "# not listed: ";
  std::vector<std::string> lines;
  std::string text;
  while (!configuration.empty()) {
    if (configuration.starts_with(kMark)) configuration.remove_prefix(kMark.size());
    const size_t end = std::min(configuration.find('\n'), configuration.size() - 1) + 1;
    text += lines.emplace_back(configuration.substr(0, end));
    configuration.remove_prefix(end);
  }
  for (const auto& node : ConfigurationFile(std::exchange(text, {})).Nodes()) {
    if (node.position >= 64 || (unlisted >> node.position & 1) == 0) continue;
    for (int line = node.first_line; line <= node.last_line; ++line)
      lines[static_cast<size_t>(line - 1)].insert(0, kMark);
  }
  for (const std::string& line : lines) text += line;
  return text;
}

}  // namespace corosync
}  // namespace cmapsim
