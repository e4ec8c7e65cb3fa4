#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace corosync {

std::string ConfigurationOf(const std::vector<ConfiguredNode>& nodes, std::string_view encryption,
                            std::string_view transport) {
  std::string text = "totem {\n  version: 2\n  cluster_name: cmapsim\n  transport: ";
  text.append(transport).append("\n");
  text += encryption.empty() ? kWithoutEncryption : encryption;
  text += "}\nnodelist {\n";
  int id = 0;
  for (const ConfiguredNode& node : nodes) {
    text += "  node {\n    name: " + node.name + "\n    nodeid: " + std::to_string(++id) + "\n";
    for (size_t ring = 0; ring < node.addresses.size(); ++ring) {
      text += "    ring" + std::to_string(ring) + "_addr: " + node.addresses[ring] + "\n";
    }
    text += "  }\n";
  }
  return text + "}\n";
}

std::string ClusterConfigurationOf(const std::vector<std::string>& names, int rings,
                                   std::string_view encryption) {
  std::vector<ConfiguredNode> nodes;
  for (const std::string& name : names) {
    nodes.push_back({name, {}});
    for (int ring = 0; ring < rings; ++ring) {
      nodes.back().addresses.push_back("10.0." + std::to_string(ring) + "." +
                                       std::to_string(nodes.size()));
    }
  }
  return ConfigurationOf(nodes, encryption) + "quorum {\n  provider: corosync_votequorum\n}\n";
}

std::string ContainmentSections(std::string_view state_directory, std::string_view system) {
  return std::string("\nsystem {\n  state_dir: ")
      .append(state_directory)
      .append("\n  move_to_root_cgroup: no\n")
      .append(system)
      .append(
          "}\nlogging {\n  to_stderr: yes\n  to_logfile: no\n  to_syslog: no\n}\n"
          "resources {\n  watchdog_device: off\n}\n");
}

std::string TransportLine(Transport transport) {
  return transport == Transport::kShm ? "  qb_ipc_type: shm\n" : "  qb_ipc_type: socket\n";
}

std::string AuthKey() {
  constexpr size_t kSize = 256;  // the size of a key from corosync-keygen
  std::string key;
  while (key.size() < kSize) key += "cmapsim!";
  return key;
}

}  // namespace corosync
}  // namespace cmapsim
