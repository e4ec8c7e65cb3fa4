#include "sim/world/corosync/setup.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/operations.h"
#include "sim/service/server/server_faults.h"
#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace corosync {
namespace {

constexpr std::array<const char*, 5> kSetupVariables = {
    "CMAPSIM_WORLD_DAEMON", "CMAPSIM_WORLD_LIBRARIES", "CMAPSIM_WORLD_ENCRYPTION",
    "CMAPSIM_WORLD_SHIM", "CMAPSIM_WORLD_CONFIGURATION"};

constexpr char kStateDirectory[] = "/var/lib/corosync";

CorosyncSetup WithNodes(const CorosyncBuild& build, const std::string& shim,
                        const std::string& configuration) {
  CorosyncSetup setup = {build, shim, configuration, NodesOf(configuration), {}};
  setup.own.resize(setup.nodes.size());
  return setup;
}

std::string NoSuchNode(const CorosyncSetup& setup, uint32_t id) {
  std::string ids;
  for (const ListedNode& node : setup.nodes) AddListed(ids, std::to_string(node.id));
  return "there is no node " + std::to_string(id) + "; expected one of " + ids;
}

ErrorOr<void> ChooseCluster(const PlannedCluster& cluster, CorosyncSetup& setup) {
  if (cluster.nodes > 0 || !cluster.config.empty()) {
    if (!setup.file.empty())
      return Error("both `cluster` and --config=" + setup.file + " define the nodes; remove one");
    std::vector<std::string> names;
    while (names.size() < cluster.nodes) names.push_back("node" + std::to_string(names.size() + 1));
    const std::string text =
        names.empty() ? cluster.config : ClusterConfigurationOf(names, 1, setup.build.encryption);
    setup = WithNodes(setup.build, setup.shim, text + ContainmentSections(kStateDirectory));
    if (setup.nodes.size() > kMaxClusterNodes) {
      return Error("the cluster has " + std::to_string(setup.nodes.size()) +
                   " nodes; expected at most " + std::to_string(kMaxClusterNodes));
    }
  }
  if (cluster.local_node == 0) return {};
  const auto local = std::ranges::find(setup.nodes, cluster.local_node, &ListedNode::id);
  if (local == setup.nodes.end())
    return Error("invalid local node: " + NoSuchNode(setup, cluster.local_node));
  std::rotate(setup.nodes.begin(), local, local + 1);
  return {};
}

// The end of a message that begins with the step. Empty: a real corosync can take the step.
std::string ProblemOfStep(const CorosyncSetup& setup, const Step& step) {
  using enum Op;
  constexpr std::array kOfPeers = {kGet, kSet, kDelete, kInc, kDec, kInitialize, kFinalize};
  if ((!HappensOutsideClient(step.op) && std::ranges::count(kOfPeers, step.op) == 0) ||
      step.map != kIcmap) {
    return " needs the simulated service; with --corosync, a peer can only get, set, delete, inc, "
           "dec, initialize and finalize, and cannot use statistics";
  }
  for (const FirstKey& one : step.keys) {
    if (SettingOf(one.value)) continue;
    return ": corosync.conf cannot store the value of " + one.key +
           "; expected an integer, or a single-line string without braces";
  }
  for (const uint32_t id : NodesNamedBy(step)) {
    if (std::ranges::count(setup.nodes, id, &ListedNode::id) == 0)
      return ": " + NoSuchNode(setup, id);
  }
  return {};
}

}  // namespace

void CorosyncSetup::AddHost(const std::string& name, const std::string& address) {
  constexpr size_t kFirstHost = 201;  // where the host numbers in default addresses begin
  nodes.push_back({.name = name,
                   .addresses = {AddressOf(address.empty() ? name : address, 0,
                                           kFirstHost + nodes.size(), UsesIpv6(configuration))}});
  own.emplace_back();
}

void CorosyncSetup::AddJoiningNodes(const Plan& plan) {
  std::string text = configuration;
  for (const Step& step : plan.steps) {
    if (step.op == Op::kReload) text = Reloaded(text, step);
    if (!StartsNode(step)) continue;
    for (const ListedNode& node : NodesOf(text)) {
      if (node.id != step.node || std::ranges::count(nodes, node.id, &ListedNode::id) > 0) continue;
      nodes.push_back(node);
      own.emplace_back();
    }
  }
}

std::string Reloaded(const std::string& configuration, const Step& reload) {
  ConfigurationFile file(configuration);
  for (const std::string& key : reload.deleted) file.Delete(key);
  for (const FirstKey& one : reload.keys) file.Set(one.key, SettingOf(one.value).value_or(""));
  return file.Text();
}

ErrorOr<CorosyncSetup> SetUpCorosync(const CorosyncBuild& build, const std::string& configuration) {
  const auto shim = FindPreload(kServiceShim);
  if (!shim) return Error(shim.error());
  return WithNodes(build, *shim, configuration + ContainmentSections(kStateDirectory));
}

ErrorOr<CorosyncSetup> SetupForPlan(CorosyncSetup setup, const Plan& plan) {
  if (auto chosen = ChooseCluster(plan.cluster, setup); !chosen) return Error(chosen.error());
  setup.AddJoiningNodes(plan);
  for (const Step& step : plan.steps) {
    if (const std::string problem = ProblemOfStep(setup, step); !problem.empty()) {
      return Error("step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) + ")" +
                   problem);
    }
  }
  if (plan.faults.size() > server::kMostFaults)
    return Error("too many faults; expected at most " + std::to_string(server::kMostFaults));
  // Root may always connect.
  if (getuid() != 0)
    setup.configuration += "uidgid {\n  uid: " + std::to_string(getuid()) + "\n}\n";
  if (plan.transport != Transport::kShm)
    setup.configuration += "system {\n" + TransportLine(plan.transport) + "}\n";
  return setup;
}

std::vector<std::string> VariablesOf(const CorosyncSetup& setup) {
  std::vector<std::string> variables = {setup.build.daemon, setup.build.libraries,
                                        setup.build.encryption, setup.shim, setup.configuration};
  for (size_t i = 0; i < variables.size(); ++i)
    variables[i].insert(0, std::string(kSetupVariables.at(i)) + "=");
  return variables;
}

std::optional<CorosyncSetup> SetupFromEnvironment() {
  std::vector<std::string> values;
  for (const char* const name : kSetupVariables) {
    const char* const value = std::getenv(name);
    if (value == nullptr) return std::nullopt;
    values.emplace_back(value);
  }
  return WithNodes({values[0], values[1], values[2]}, values[3], values[4]);
}

}  // namespace corosync
}  // namespace cmapsim
