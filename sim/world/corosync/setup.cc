#include "sim/world/corosync/setup.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>

#include "sim/core/machine/runfiles.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/operations.h"
#include "sim/service/server/server_faults.h"
#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace corosync {
namespace {

constexpr std::array<const char*, 4> kSetupVariables = {
    "CMAPSIM_WORLD_DAEMON", "CMAPSIM_WORLD_LIBRARIES", "CMAPSIM_WORLD_SHIM",
    "CMAPSIM_WORLD_CONFIGURATION"};

CorosyncSetup WithNodes(const CorosyncBuild& build, const std::string& shim,
                        const std::string& configuration) {
  CorosyncSetup setup = {build, shim, configuration, NodesOf(configuration), {}};
  setup.own.resize(setup.nodes.size());
  return setup;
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
    if (step.op != Op::kMember || !step.joined) continue;
    for (const ListedNode& node : NodesOf(text)) {
      if (node.id != step.node || std::ranges::count(nodes, node.id, &ListedNode::id) > 0) continue;
      nodes.push_back(node);
      own.emplace_back();
    }
  }
}

void CorosyncSetup::AdmitCaller() {
  if (getuid() != 0) configuration += "uidgid {\n  uid: " + std::to_string(getuid()) + "\n}\n";
}

void CorosyncSetup::UseTransport(Transport transport) {
  if (transport != Transport::kShm)
    configuration += "system {\n" + TransportLine(transport) + "}\n";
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
  return WithNodes(build, *shim, configuration + ContainmentSections("/var/lib/corosync"));
}

ErrorOr<void> CheckPlanFor(const CorosyncSetup& setup, const Plan& plan, const std::string& file) {
  using enum Op;
  constexpr std::array kCan = {kGet,     kSet,    kDelete, kInc,  kDec,    kInitialize, kFinalize,
                               kService, kSignal, kInput,  kSync, kMember, kReload};
  for (const Step& step : plan.steps) {
    const std::string name =
        file + ": step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) + ")";
    if (std::ranges::count(kCan, step.op) == 0 || step.map != kIcmap) {
      return Error(name +
                   " needs the simulated service; with --corosync, the only supported operations "
                   "are get, set, delete, inc, dec, initialize, finalize, service, signal, input, "
                   "sync, member and reload");
    }
    for (const FirstKey& one : step.keys) {
      if (SettingOf(one.value)) continue;
      return Error(name + ": corosync.conf cannot store the value of " + one.key +
                   "; expected an integer, or a single-line string without braces");
    }
    if (step.op == kMember && std::ranges::count(setup.nodes, step.node, &ListedNode::id) == 0) {
      return Error(name + ": there is no node " + std::to_string(step.node) +
                   "; use a nodeid from the --config file");
    }
  }
  if (plan.faults.size() > server::kMostFaults) {
    return Error(file + ": too many faults; expected at most " +
                 std::to_string(server::kMostFaults));
  }
  return {};
}

std::vector<std::string> VariablesOf(const CorosyncSetup& setup) {
  std::vector<std::string> variables = {setup.build.daemon, setup.build.libraries, setup.shim,
                                        setup.configuration};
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
  return WithNodes({values[0], values[1]}, values[2], values[3]);
}

}  // namespace corosync
}  // namespace cmapsim
