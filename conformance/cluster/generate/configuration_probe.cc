#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/generate/configuration_table.h"
#include "sim/core/lists.h"
#include "sim/core/random.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

namespace {

using KeysOfFile = std::map<std::string, std::string>;

constexpr char kOtherKeyFile[] = "/etc/corosync/other-key";

// The keys differ only in their last character, so that a daemon must use all of one.
std::string KeyEndingIn(char last) { return std::string(127, 'k') + last; }

// Makes the plan for one row. Each random choice is a statement of its own: C++ leaves the order of
// arguments open.
class ProbeMaker {
 public:
  ProbeMaker(ConfigurationRow row, uint64_t seed, const GeneratorOptions& options)
      : row_(std::move(row)), random_(seed), options_(options) {
    for (const auto& link : SplitAt(row_["links"], ' '))
      links_.push_back(ParseNumber<int>(link).value_or(0));
    last_link_ = links_.back();
  }

  ClusterPlan Make() {
    for (int i = 0; i < (row_["nodes"] == "2" ? 2 : 3); ++i) {
      plan_.nodes.push_back({"node" + std::to_string(i + 1)});
      if (options_.has_other) plan_.nodes.back().build = static_cast<int>(random_.Below(2));
    }
    // With knet the machines get a spare ring, so that a reload can add a link.
    plan_.rings =
        row_.has_udpu() ? 1 : std::max(last_link_ + 1, 2 + static_cast<int>(last_link_ == 1));
    plan_.corosync = SectionsOfChange(KeysOfRow(), {});
    plan_.files = {{"/etc/corosync/key", KeyEndingIn('1')}, {kOtherKeyFile, KeyEndingIn('2')}};
    plan_.seed = 1 + random_.Below(1'000'000);
    plan_.latency = kMillisecond;
    plan_.jitter = 500 * kMicrosecond;
    plan_.ordered = true;
    plan_.tools = options_.has_tools;
    timing_ = RulesOf(plan_, plan_.corosync).timing;
    // The good reload follows the bad one, to show that the daemons still accept a reload.
    if (random_.Below(3) == 0) ReloadBadFile();
    Reload();
    CutAndRepair();
    // This comes last, because the timing is not judged once nodes have different keys.
    FailPowerAndChangeKey();
    return std::move(plan_);
  }

 private:
  [[nodiscard]] bool has_ipv6() const {
    return row_["addresses"] == "IPv6" || row_["totem.ip_version"] == "ipv6";
  }

  [[nodiscard]] std::string IdOf(int node) const {
    // Without a `nodeid`, corosync uses the node's address, 10.0.0.N, as its id.
    if (row_["ids"].empty()) return std::to_string((10 << 24) + node + 1);
    return std::string(SplitAt(row_["ids"], ' ').at(static_cast<size_t>(node)));
  }

  // A link that a reload adds gets the address that its machine has had from the beginning.
  [[nodiscard]] std::string AddressOfLink(int node, int link) const {
    const bool is_added = link == added_link_;
    if (!is_added && row_["addresses"] == "names")
      return fmt::format("node{}-link{}", node + 1, link);
    return UnusedAddress(node, link, is_added ? row_["totem.ip_version"] == "ipv6" : has_ipv6());
  }

  [[nodiscard]] std::string ValueOfKey(std::string_view key) const {
    const std::string_view value = row_[key];
    const int votes = plan_.size() + (row_["nodelist.node.0.quorum_votes"].empty() ? 0 : 1);
    if (value == "all" || value == "one more")
      return std::to_string(votes + (value == "all" ? 0 : 1));
    if (value == "list") return IdOf(plan_.size() - 1) + " " + IdOf(0);
    return value == "given" ? KeyEndingIn('3') : std::string(value);
  }

  // The settings of the row as keys of the file. It has an empty value for one that it leaves out.
  [[nodiscard]] KeysOfFile KeysOfRow() const {
    constexpr std::string_view kOfLink = "link.";
    const std::string interface = fmt::format("totem.interface.{}.", last_link_);
    // A low value makes idle daemons hold the token sooner, so that a run is much cheaper.
    KeysOfFile keys = {{"totem.seqno_unchanged_const", "5"}};
    for (const auto& [key, values] : VariedSettings()) {
      if (key.find('.') == key.npos) continue;
      keys[key.starts_with(kOfLink) ? std::string(interface).append(key.substr(kOfLink.size()))
                                    : std::string(key)] = ValueOfKey(key);
    }
    // Set the ping timeout together with the ping interval, as corosync.conf(5) demands.
    keys[interface + "knet_ping_timeout"] = row_["link.knet_ping_interval"].empty() ? "" : "300";
    for (int node = 0; node < plan_.size(); ++node) {
      const std::string section = fmt::format("nodelist.node.{}.", node);
      keys[section + "nodeid"] = row_["ids"].empty() ? "" : IdOf(node);
      keys[section + "name"] = row_["names"].empty() ? "" : plan_.NameOf(node);
      for (int link = 0; link < plan_.rings; ++link)
        keys[fmt::format("{}ring{}_addr", section, link)] =
            IsListed(link, links_) ? AddressOfLink(node, link) : "";
    }
    return keys;
  }

  // Returns the sections that change the keys `before` into `keys`. If `before` is empty, they
  // apply to the file that cmapsim writes.
  [[nodiscard]] std::string SectionsOfChange(const KeysOfFile& keys,
                                             const KeysOfFile& before) const {
    ConfigurationFile file("");
    for (const auto& [key, value] : keys) {
      const bool is_written = key.starts_with("totem.crypto_") || key == "totem.transport" ||
                              (key.starts_with("nodelist.") && !key.ends_with("_votes"));
      if (before.empty() ? value.empty() && !is_written : value == before.at(key)) continue;
      file.Set(key, value.empty() ? kRemovedValue : value);
    }
    return file.Text();
  }

  void AddStep(ClusterStep step) {
    step.wait = std::exchange(wait_, 0);
    plan_.steps.push_back(std::move(step));
  }
  int AnyNode() { return static_cast<int>(random_.Below(plan_.nodes.size())); }

  // Waits until the links are at rest, and asks a node about each other one.
  void AddLinkStatusQueries(int node, bool has_cut = false) {
    const auto [up, down] = PingTimesOf(KeysOfRow(), timing_.token);
    wait_ = std::max(wait_, (has_cut && !row_.has_udpu() ? down : up) + 100 * kMillisecond);
    std::string calls;
    for (int peer = 0; peer < plan_.size(); ++peer) {
      if (peer == node) continue;
      AddListed(calls,
                fmt::format("corosync_cfg_node_status_get {0}; corosync_cfg_get_node_addrs {0}",
                            IdOf(peer)),
                "; ");
    }
    AddStep({.verb = Verb::kCall, .nodes = Only(node), .calls = calls});
    wait_ = 100 * kMillisecond;
  }

  // Adds or removes a link, or gives one setting another of its values. False: that is not allowed.
  bool TryChangeOfSetting() {
    const size_t setting = random_.Below(VariedSettings().size());
    const auto& [key, values] = VariedSettings()[setting];
    if (key == "links" || key == "addresses") {
      if (row_.has_udpu() || row_["names"].empty()) return false;
      if (key == "links" && links_.size() > 1) {
        links_.erase(links_.begin());
      } else {
        for (added_link_ = 0; IsListed(added_link_, links_);) ++added_link_;
        links_.push_back(added_link_);
      }
      return true;
    }
    ConfigurationRow changed = row_;
    changed.choices[setting] =
        (changed.choices[setting] + 1 + random_.Below(values.size() - 1)) % values.size();
    if (!IsReloadable(key) || changed.Conflicts(options_) != 0) return false;
    row_ = std::move(changed);
    return true;
  }

  void Reload() {
    const KeysOfFile before = KeysOfRow();
    while (!TryChangeOfSetting()) {
    }
    AddStep({.verb = Verb::kReload, .sections = SectionsOfChange(KeysOfRow(), before)});
    timing_ = RulesOf(plan_, plan_.corosync).timing;
    AddLinkStatusQueries(AnyNode());
    // Wait, because the time rules need a cluster that has been stable since the reload.
    wait_ = timing_.token / 2;
  }

  // corosync finds each of these mistakes at another stage of a reload. The file also has changes
  // that would be right, and that must not take effect either.
  void ReloadBadFile() {
    std::vector<KeysOfFile> mistakes = {
        {{"totem.max_messages", "many"}},
        {{"totem.crypto_cipher", "aes256"}, {"totem.crypto_hash", "none"}},
        {{"totem.token_retransmit", "29"}}};
    if (!row_["ids"].empty() && row_["addresses"] != "names")
      mistakes.push_back({{fmt::format("nodelist.node.1.ring{}_addr", last_link_),
                           UnusedAddress(plan_.size(), last_link_, has_ipv6())}});
    ConfigurationFile file("");
    for (const auto& [key, value] : mistakes[random_.Below(mistakes.size())]) file.Set(key, value);
    file.Set("totem.token", "5000");
    for (const char* const key : {"quorum.two_node", "quorum.expected_votes"})
      file.Set(key, row_[key].empty() ? "1" : kRemovedValue);
    AddStep({.verb = Verb::kBadReload, .sections = file.Text()});
  }

  void CutAndRepair() {
    const int node = AnyNode();
    const bool cuts_one_link = links_.size() > 1 && random_.Below(2) == 0;
    if (cuts_one_link) {
      const int link = links_[random_.Below(links_.size())];
      AddStep({.verb = Verb::kCut,
               .nodes = Only(node),
               .others = plan_.all() & ~Only(node),
               .ring = link});
    } else {
      AddStep({.verb = Verb::kCut, .nodes = Only(node)});
      wait_ = timing_.detect + timing_.token / 2;
    }
    AddLinkStatusQueries(AnyNode(), /*has_cut=*/true);
    AddStep({.verb = Verb::kHeal});
    wait_ = timing_.detect + timing_.token / 2;
  }

  // The node comes back with another key, and then with the right one. Starts are most of a run's
  // cost, so one of them serves both. Without a cipher or a hash the key does not count.
  void FailPowerAndChangeKey() {
    const int node = AnyNode();
    const bool has_file = !row_["totem.keyfile"].empty();
    const std::string key = has_file ? "totem.keyfile" : "totem.key";
    const auto start_with = [&](const std::string& value) {
      AddStep({.verb = Verb::kStart,
               .nodes = Only(node),
               .sections = SectionsOfChange({{key, value}}, {{key, "another"}})});
      wait_ = timing_.detect;
    };
    AddStep({.verb = Verb::kKill, .nodes = Only(node), .loses_unsynced = true});
    wait_ = timing_.detect + timing_.token / 2;
    start_with(has_file ? kOtherKeyFile : KeyEndingIn('4'));
    AddStep({.verb = Verb::kStop, .nodes = Only(node)});
    wait_ = timing_.token / 2;
    start_with(ValueOfKey(key));
    AddLinkStatusQueries(node);
  }

  ConfigurationRow row_;
  Random random_;
  const GeneratorOptions& options_;
  std::vector<int> links_;
  int last_link_ = 0;  // it has the `interface` section, and stays
  int added_link_ = -1;
  ClusterPlan plan_;
  Timing timing_;
  Nanos wait_ = 0;  // before the next step
};

}  // namespace

ClusterPlan ProbeOf(const ConfigurationRow& row, uint64_t seed, const GeneratorOptions& options) {
  return ProbeMaker(row, seed, options).Make();
}

}  // namespace cluster
}  // namespace cmapsim
