#include "conformance/cluster/text/corosync_2.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/core/text.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string KeyOfNode(size_t node, std::string_view name) {
  return fmt::format("nodelist.node.{}.{}", node, name);
}

// udpu had its nodes as the members of each `interface`. Returns their number.
size_t AddMembers(const std::vector<Setting>& settings, ConfigurationFile& file) {
  std::vector<std::vector<std::string>> rings;
  std::string last;  // the last key: an interface has its own settings, and its members together
  for (const Setting& setting : settings) {
    const bool is_member = setting.key == "totem.interface.member.memberaddr";
    if (is_member && last != setting.key) rings.emplace_back();
    if (is_member) rings.back().push_back(setting.value);
    last = setting.key;
  }
  for (size_t ring = 0; ring < rings.size(); ++ring) {
    for (size_t node = 0; node < std::min(rings[ring].size(), rings[0].size()); ++node)
      file.Set(KeyOfNode(node, fmt::format("ring{}_addr", ring)), rings[ring][node]);
  }
  return rings.empty() ? 0 : rings[0].size();
}

}  // namespace

std::optional<std::string> AsCorosync3(const std::string& text,
                                       const std::vector<std::string>& names) {
  constexpr size_t kMostNodes = 256;
  ConfigurationFile file(text);
  std::map<std::string, std::string> keys = file.Keys();
  const size_t listed = file.Nodes().size();
  if (listed > kMostNodes || file.settings().size() > 16 * kMostNodes) return std::nullopt;
  const size_t nodes = listed != 0 ? listed : AddMembers(file.settings(), file);
  bool lacks_name = false;
  bool has_knet_ids = true;
  for (size_t node = 0; node < nodes; ++node) {
    lacks_name = lacks_name || keys[KeyOfNode(node, "name")].empty();
    has_knet_ids = has_knet_ids && ParseNumber<uint16_t>(keys[KeyOfNode(node, "nodeid")]);
  }
  const std::string& transport = keys["totem.transport"];
  const bool is_knet = transport.empty() || transport == "knet";
  const bool has_rings = !keys[KeyOfNode(0, "ring1_addr")].empty();
  const std::string& cipher = keys["totem.crypto_cipher"];
  const std::string& hash = keys["totem.crypto_hash"];
  const bool has_crypto = (!cipher.empty() && cipher != "none") ||
                          (!hash.empty() && hash != "none") ||
                          (cipher.empty() && keys["totem.secauth"] == "on");
  const std::string& mode = keys["totem.rrp_mode"];
  const bool is_refused = listed == 0 || (has_rings && lacks_name) ||
                          (is_knet ? !has_knet_ids || mode == "none" : has_rings || has_crypto);
  // Only corosync 3 knows knet by name, so such a file is wrong in another way.
  if (nodes == 0 || !is_refused || transport == "knet") return std::nullopt;
  for (const char* const key : {"totem.interface.", "totem.rrp_mode", "totem.nodeid", "service."})
    file.Delete(key);
  file.Set("totem.transport", "knet");
  if (mode == "active") file.Set("totem.link_mode", mode);
  if (keys["totem.token"].empty()) file.Set("totem.token", "1000");  // its default
  if (keys["totem.cluster_name"].empty()) file.Set("totem.cluster_name", "cmapsim");
  if (!cipher.empty() && cipher != "none" && hash.empty()) file.Set("totem.crypto_hash", "sha1");
  if (cipher == "3des") file.Set("totem.crypto_cipher", "aes256");
  // Before corosync 2, pacemaker counted the votes itself.
  if (keys["quorum.provider"].empty()) file.Set("quorum.provider", "corosync_votequorum");
  for (size_t node = 0; node < std::min(nodes, names.size()); ++node) {
    file.Set(KeyOfNode(node, "name"), names[node]);
    if (!has_knet_ids) file.Set(KeyOfNode(node, "nodeid"), std::to_string(node + 1));
  }
  return file.Text();
}

}  // namespace cluster
}  // namespace cmapsim
