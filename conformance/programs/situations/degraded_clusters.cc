#include <arpa/inet.h>
#include <netinet/in.h>

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/programs/situations/situations.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace programs {
namespace {

std::string KeyOfNode(uint32_t node, const std::string& name) {
  return "nodelist.node." + std::to_string(node) + "." + name;
}

std::string AddressKey(uint32_t node, uint32_t link) {
  return KeyOfNode(node, "ring" + std::to_string(link) + "_addr");
}

FirstKey NumberSetting(std::string key, uint32_t number) {
  return {std::move(key), Value::Integer(ValueType::kUInt32, number)};
}

// Returns a text that is equal for all spellings of an address, or of a host's name. corosync also
// recognises its node by the name without the domain.
std::string CanonicalHost(const std::string& host) {
  in6_addr ip = {};
  if (inet_pton(AF_INET, host.c_str(), &ip) == 1) return host;
  if (inet_pton(AF_INET6, host.c_str(), &ip) == 1)
    return {reinterpret_cast<const char*>(&ip), sizeof ip};
  return LowerCase(host.substr(0, host.find('.')));
}

// Returns the CanonicalHost of each name and address that a node has at the end of the run.
std::set<std::string> HostsOfNodes(const ProgramOutcome& run) {
  std::set<std::string> hosts;
  for (const FirstKey& one : KeysAtEnd(run)) {
    const std::string& key = one.key;
    if (key.starts_with("nodelist.node.") && (key.ends_with(".name") || key.ends_with("_addr")))
      hosts.insert(CanonicalHost(one.value.bytes));
    if (!key.starts_with("runtime.members.") || !key.ends_with(".ip")) continue;
    // "r(0) ip(10.0.0.1) " has the addresses of a node that is listed by names.
    for (std::string_view rest = one.value.bytes; !rest.empty();) {
      if (TakeTo(rest, "(").ends_with("ip"))
        hosts.insert(CanonicalHost(std::string(TakeTo(rest, ")"))));
    }
  }
  return hosts;
}

// The nodes and links of the cluster in the baseline run.
struct ClusterShape {
  explicit ClusterShape(const ProgramOutcome& run) : hosts(HostsOfNodes(run)) {
    const std::string& keys = run.keys;
    const auto has = [&keys](const std::string& key) { return !ValueIn(keys, key).empty(); };
    const auto number = [&keys](const std::string& key, uint32_t usual) {
      const std::string_view value = ValueIn(keys, key);
      return ParseNumber<uint32_t>(value.substr(value.find(':') + 1)).value_or(usual);
    };
    while (has(AddressKey(0, links))) ++links;
    // One colon follows the value's type, so further colons are those of an IPv6 address.
    has_ipv6 = std::ranges::count(ValueIn(keys, AddressKey(0, 0)), ':') > 1;
    for (; has(AddressKey(nodes, 0)) || has(KeyOfNode(nodes, "name")); ++nodes) {
      votes += number(KeyOfNode(nodes, "quorum_votes"), 1);
      last_id = std::max(last_id, number(KeyOfNode(nodes, "nodeid"), 0));
    }
    votes += number("quorum.device.votes", 0);
    local = number("nodelist.local_node_pos", 0);
  }

  // Returns a name or an address that no node has yet: `prefix`, and `number` or the next free one.
  Value TakeHost(const std::string& prefix, uint32_t number) {
    while (!hosts.insert(CanonicalHost(prefix + std::to_string(number))).second) ++number;
    return Value::String(prefix + std::to_string(number));
  }

  std::set<std::string> hosts;
  uint32_t nodes = 0;
  uint32_t links = 0;
  uint32_t votes = 0;
  uint32_t last_id = 0;
  uint32_t local = 0;  // the position of the program's node
  bool has_ipv6 = false;
};

Step ReloadWith(std::vector<FirstKey> keys, std::vector<std::string> deleted = {}) {
  Step reload;
  reload.op = Op::kReload;
  reload.keys = std::move(keys);
  reload.deleted = std::move(deleted);
  return reload;
}

// Adds a node to the nodelist, with addresses that a world gives to no other.
void ListFurtherNode(ClusterShape& shape, Step& reload) {
  const uint32_t node = shape.nodes++;
  const uint32_t id = ++shape.last_id;
  reload.keys.push_back({KeyOfNode(node, "name"), shape.TakeHost("node", id)});
  reload.keys.push_back(NumberSetting(KeyOfNode(node, "nodeid"), id));
  for (uint32_t link = 0; link < shape.links; ++link) {
    const std::string network = (shape.has_ipv6 ? "fd00:c::" : "10.0.") + std::to_string(link) +
                                (shape.has_ipv6 ? ":" : ".");
    reload.keys.push_back({AddressKey(node, link), shape.TakeHost(network, node + 101)});
  }
}

// Two further nodes are listed and never come, and the others have less than half of the votes.
Trial WithoutQuorum(ClusterShape shape) {
  Step reload = ReloadWith({NumberSetting("quorum.expected_votes", 2 * shape.votes + 1)},
                           {"quorum.two_node"});
  ListFurtherNode(shape, reload);
  ListFurtherNode(shape, reload);
  return {{}, {reload}};
}

// A further link has loopback addresses, at which no node reaches another. A link needs two nodes,
// so a single one gets a peer. corosync rejects this link with udpu or `ip_version: ipv6`.
Trial WithDeadLink(ClusterShape shape) {
  Trial trial = {{}, {ReloadWith({})}};
  if (shape.nodes == 1) {
    ListFurtherNode(shape, trial.steps[0]);
    Step& joins = trial.steps.emplace_back();
    joins.op = Op::kMember;
    joins.node = shape.last_id;
  }
  for (uint32_t node = 0; node < shape.nodes; ++node) {
    trial.steps[0].keys.push_back(
        {AddressKey(node, shape.links), shape.TakeHost("127.0.0.", node + 1)});
  }
  return trial;
}

// The device votes only once, so its timeout outlasts the run. corosync refuses a device beside the
// deleted settings. No corosync-qdevice runs.
Trial WithQuorumDevice() {
  return {{},
          {ReloadWith({{kDeviceHostKey, Value::String(kOwnDeviceHost)},
                       {"quorum.device.model", Value::String("net")},
                       {"quorum.device.net.algorithm", Value::String("ffsplit")},
                       NumberSetting("quorum.device.votes", 1),
                       NumberSetting("quorum.device.timeout", kDay / kMillisecond)},
                      {"quorum.two_node", "quorum.expected_votes"})}};
}

// /etc/hosts still has the names. corosync rejects this state if the cluster has several links.
Trial WithoutNodeNames(const ClusterShape& shape) {
  std::vector<std::string> names(shape.nodes);
  for (uint32_t node = 0; node < shape.nodes; ++node) names[node] = KeyOfNode(node, "name");
  return {{}, {ReloadWith({}, names)}};
}

// Gives the program's node the last position, and the last node that of the program's.
void MoveLocalNodeToEnd(const ProgramOutcome& run, const ClusterShape& shape, Step& reload) {
  const std::string local = KeyOfNode(shape.local, "");
  const std::string last = KeyOfNode(shape.nodes - 1, "");
  std::vector<FirstKey> own = KeysAtEnd(run);
  std::erase_if(own, [&local](const FirstKey& one) { return !one.key.starts_with(local); });
  if (own.empty()) return;
  for (FirstKey& added : reload.keys) {
    if (added.key.starts_with(last)) added.key.replace(0, last.size(), local);
  }
  for (const FirstKey& one : own) {
    // Deleting the whole prefix would remove a section of corosync.conf, and renumber the others.
    if (std::ranges::count(reload.keys, one.key, &FirstKey::key) == 0)
      reload.deleted.push_back(one.key);
    reload.keys.push_back({last + one.key.substr(local.size()), one.value});
  }
}

}  // namespace

void AddLargeNodelist(const Baseline& baseline, std::vector<Trial>& trials) {
  const auto reads = [&baseline](const char* prefix) {
    return baseline.run.trace.find(std::string(" key=") + prefix) != std::string::npos;
  };
  if (!baseline.real_corosync && !reads("nodelist") && !reads("runtime.members") &&
      !reads("stats.knet"))
    return;
  ClusterShape shape(baseline.run);
  if (shape.nodes == 0 || shape.nodes >= kLargeNodelist) return;
  Trial trial = {{}, {ReloadWith({})}};
  while (shape.nodes < kLargeNodelist) {
    ListFurtherNode(shape, trial.steps[0]);
    if (baseline.real_corosync) continue;  // each member would cost a daemon
    Step& joins = trial.steps.emplace_back();
    joins.op = Op::kMember;
    joins.node = shape.last_id;
  }
  MoveLocalNodeToEnd(baseline.run, shape, trial.steps[0]);
  trials.push_back(std::move(trial));
}

void AddDegradedClusters(const Baseline& baseline, std::vector<Trial>& trials) {
  const ClusterShape shape(baseline.run);
  if (!baseline.real_corosync || shape.nodes == 0) return;
  const bool has_quorum = !ValueIn(baseline.run.keys, "quorum.provider").empty();
  // Add the trials in the alphabetical order of their texts, because a finding takes its id from
  // the alphabetically first text, and its plan from the first trial.
  trials.push_back(WithDeadLink(shape));
  if (has_quorum) trials.push_back(WithQuorumDevice());
  trials.push_back(WithoutNodeNames(shape));
  if (has_quorum) trials.push_back(WithoutQuorum(shape));
}

}  // namespace programs
}  // namespace cmapsim
