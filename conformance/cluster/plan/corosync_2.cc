#include "conformance/cluster/plan/corosync_2.h"

#include <arpa/inet.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/core/lists.h"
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
  std::string last;  // the previous key; any other key between two members begins a new interface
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

bool HasSetting(const ConfigurationFile& file, std::initializer_list<std::string_view> names) {
  return std::ranges::any_of(file.settings(), [&](const Setting& setting) {
    return std::ranges::any_of(
        names, [&](auto name) { return NameOfSetting(setting.key).starts_with(name); });
  });
}

bool HasSettingOfCorosync3(const ConfigurationFile& file) {
  auto keys = file.Keys();
  return HasSetting(file, {"link_mode", "linknumber", "knet_"}) ||
         keys["totem.transport"] == "knet" ||
         keys["totem.ip_version"].find('-') != std::string::npos;
}

// knet takes ids of 16 bits. They keep their order, by which tie breakers choose.
void RenumberNodeIds(size_t nodes, ConfigurationFile& file) {
  auto keys = ConfigurationFile(file.Text()).Keys();
  std::vector<std::pair<uint32_t, size_t>> order;
  for (size_t node = 0; node < nodes; ++node) {
    in_addr ip = {};
    inet_pton(AF_INET, keys[KeyOfNode(node, "ring0_addr")].c_str(), &ip);
    order.emplace_back(
        ParseNumber<uint32_t>(keys[KeyOfNode(node, "nodeid")]).value_or(ntohl(ip.s_addr)), node);
  }
  std::ranges::sort(order);
  std::map<std::string, std::string, std::less<>> ids;
  for (size_t i = 0; i < nodes; ++i)
    file.Set(KeyOfNode(order[i].second, "nodeid"),
             ids[std::to_string(order[i].first)] = std::to_string(i + 1));
  for (const char* const key : {"quorum.auto_tie_breaker_node", "quorum.device.net.tie_breaker"}) {
    std::string words;
    for (const std::string_view word : SplitAt(keys[key], ' '))
      AddListed(words, ids.contains(word) ? ids.find(word)->second : word, " ");
    if (!words.empty()) file.Set(key, words);
  }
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
  const auto is_on = [&](const std::string& value) {
    return value.empty() ? keys["totem.secauth"] == "on" : value != "none";
  };
  const bool has_crypto = is_on(cipher) || is_on(hash);
  // Unlike corosync 3, corosync 2 supported 3des, and had a hash by default.
  const bool lacks_hash = is_on(cipher) && hash.empty() && !is_on(hash);
  const std::string& mode = keys["totem.rrp_mode"];
  const bool is_refused = listed == 0 || cipher == "3des" || lacks_hash ||
                          (has_rings && lacks_name) ||
                          (is_knet ? !has_knet_ids || mode == "none" : has_rings || has_crypto);
  if (nodes == 0 || !is_refused || HasSettingOfCorosync3(file)) return std::nullopt;
  for (const char* const key : {"totem.interface.", "totem.rrp_mode", "totem.nodeid", "service."})
    file.Delete(key);
  file.Set("totem.transport", "knet");
  if (mode == "active") file.Set("totem.link_mode", mode);
  if (keys["totem.token"].empty()) file.Set("totem.token", "1000");  // corosync 2's default
  if (keys["totem.cluster_name"].empty()) file.Set("totem.cluster_name", "cmapsim");
  if (!cipher.empty() && is_on(cipher) && hash.empty()) file.Set("totem.crypto_hash", "sha1");
  if (cipher == "3des") file.Set("totem.crypto_cipher", "aes256");
  // Add the provider if it is missing: before corosync 2, pacemaker counted the votes itself.
  if (keys["quorum.provider"].empty()) file.Set("quorum.provider", "corosync_votequorum");
  for (size_t node = 0; node < std::min(nodes, names.size()); ++node)
    file.Set(KeyOfNode(node, "name"), names[node]);
  if (!names.empty() && !has_knet_ids) RenumberNodeIds(nodes, file);
  return file.Text();
}

std::string NoteOnCorosync2(const std::string& text) {
  const ConfigurationFile file(text);
  auto keys = file.Keys();
  std::string note;
  if (AsCorosync3(text)) {
    note = fmt::format(
        "is a corosync 2 configuration, so cmapsim converts it to an equivalent one that uses "
        "knet{}; the timing may differ slightly",
        keys["totem.token"].empty() ? " and the old default for `token`" : "");
    if (keys.contains("totem.interface.1.bindnetaddr") &&
        !HasSetting(file, {"ring1_addr", "memberaddr"}))
      note += "; the second ring is ignored unless you add a ring1_addr for each node";
    return note;
  }
  const bool lacks_names = !file.Nodes().empty() && keys[KeyOfNode(0, "name")].empty();
  const bool looks_old = !HasSettingOfCorosync3(file) &&
                         (HasSetting(file, {"rrp_mode", "ringnumber", "bindnetaddr"}) ||
                          (lacks_names && keys["totem.transport"].starts_with("udp")));
  if (!looks_old || !keys["totem.token"].empty()) return note;
  return "may be a corosync 2 configuration, but cmapsim uses corosync 3's default `token` of 3000 "
         "ms; if you run corosync 2, add `token: 1000` to the `totem` section, or the results for "
         "pauses and network outages may be wrong";
}

}  // namespace cluster
}  // namespace cmapsim
