#include "conformance/cluster/run/node_configuration.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/plan/corosync_2.h"
#include "sim/core/text.h"
#include "sim/world/corosync/configuration.h"
#include "sim/world/corosync/nodelist.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The first process reads totem's phases from the debug messages of TOTEM and SYNC. The black box
// is turned off, because it takes 8 MiB and nobody reads it.
constexpr std::string_view kLogging =
    "logging {\n  timestamp: off\n  blackbox: off\n  logfile_priority: info\n"
    "  logger_subsys {\n    subsys: TOTEM\n    debug: on\n  }\n"
    "  logger_subsys {\n    subsys: SYNC\n    debug: on\n  }\n}\n";

// Root of a user namespace may have neither a real-time priority nor knet's large buffers.
constexpr std::string_view kWithoutPrivileges =
    "system {\n  sched_rr: no\n  allow_knet_handle_fallback: yes\n}\n";

// Returns the user's own settings for the log file and the black box. cmapsim turns both off only
// for speed, so these settings are appended after its own, and override them.
std::string LoggingSettingsOfUser(const std::string& configuration) {
  const auto given = ConfigurationFile(configuration).Keys();
  ConfigurationFile again("");
  for (const char* const key : {"logging.to_logfile", "logging.blackbox"}) {
    if (given.contains(key)) again.Set(key, given.at(key));
  }
  return again.Text();
}

// A world has no multicast. udpu runs the same protocol over the nodelist's addresses.
std::string WithoutMulticast(const std::string& configuration) {
  auto given = ConfigurationFile(configuration).Keys();
  if (given["totem.transport"] != "udp") return {};
  ConfigurationFile changes("");
  changes.Set("totem.transport", "udpu");
  if (given.contains("totem.interface.0.ttl")) changes.Set("totem.interface.0.ttl", "1");
  return changes.Text();
}

bool NamesSecauth(const ClusterPlan& plan) {
  const auto names_it = [](const std::string& sections) {
    return ConfigurationFile(sections).Keys().contains("totem.secauth");
  };
  return names_it(plan.corosync) ||
         std::ranges::any_of(plan.nodes, names_it, &PlannedNode::corosync) ||
         std::ranges::any_of(plan.steps, names_it, &ClusterStep::sections);
}

// Returns the file that cmapsim has made for `nodes`, followed by the plan's sections. A node's id
// and addresses are moved from those sections into the node's entry in the first nodelist, because
// its machine is set up from that entry.
std::string WithPlansSections(ConfigurationFile file, const std::string& sections) {
  ConfigurationFile rest(sections);
  bool has_moved = false;
  for (const auto& [key, value] : rest.Keys()) {
    const std::string_view name = NameOfSetting(key);
    if (!key.starts_with("nodelist.node.") || (name != "nodeid" && !name.ends_with("_addr")))
      continue;
    if (value == kRemovedValue) {
      file.Delete(key);
    } else {
      file.Set(key, value);
    }
    rest.Delete(key);
    has_moved = true;
  }
  return WithSections(file.Text(), has_moved ? rest.Text() : sections);
}

// A machine has an address for each of the plan's `rings`, so that a reload can add a link.
void AddUnusedAddresses(const ClusterPlan& plan, const std::string& configuration,
                        std::vector<ListedNode>& nodes) {
  const auto keys = ConfigurationFile(configuration).Keys();
  for (size_t i = 0; i < nodes.size(); ++i) {
    for (size_t ring = 0; std::cmp_less(ring, plan.rings); ++ring) {
      if (keys.contains(fmt::format("nodelist.node.{}.ring{}_addr", i, ring))) continue;
      auto& addresses = nodes[i].addresses;
      addresses.insert(addresses.begin() + static_cast<ptrdiff_t>(ring),
                       AddressOf(UnusedAddress(static_cast<int>(i), static_cast<int>(ring),
                                               UsesIpv6(configuration)),
                                 ring, i + 1));
    }
  }
}

}  // namespace

ErrorOr<std::string> ConfigurationFor(const ClusterPlan& plan, const Builds& builds) {
  const std::vector<std::string> names = plan.NamesOf(plan.members());
  if (!plan.configuration.empty()) {
    const auto text = ReadClusterFile(plan.configuration, ClusterFileKind::kConfiguration);
    if (!text) return Error(text.error());
    return WithSections(AsCorosync3(*text, names).value_or(*text) + "\n", plan.corosync);
  }
  const CorosyncBuild& strictest = builds.first.encryption.empty() ? builds.other : builds.first;
  ConfigurationFile file(ClusterConfigurationOf(names, plan.rings, strictest.encryption));
  // If the plan sets secauth, the default cipher and hash must go, because they would override it.
  // The judges take a file with none of the three as unencrypted, so secauth is turned on for a
  // build that enforces encryption.
  if (NamesSecauth(plan)) {
    file.Delete("totem.crypto_cipher");
    file.Delete("totem.crypto_hash");
    if (!strictest.encryption.empty()) file.Set("totem.secauth", "on");
  }
  return WithPlansSections(std::move(file), plan.corosync);
}

ErrorOr<CorosyncSetup> SetupFor(const ClusterPlan& plan, const Builds& builds,
                                const std::string& configuration) {
  auto setup = SetUpCorosync(builds.first, std::string(configuration)
                                               .append(kLogging)
                                               .append(builds.real_time ? kWithoutPrivileges : ""));
  if (!setup) return setup;
  setup->configuration += LoggingSettingsOfUser(configuration);
  if (!builds.real_time) setup->configuration += WithoutMulticast(configuration);
  // A second nodelist in the file only changes the nodes of the first, so its entries are dropped.
  const auto members =
      static_cast<size_t>(std::ranges::count(plan.nodes, true, &PlannedNode::member));
  setup->nodes.resize(members);
  if (plan.configuration.empty()) AddUnusedAddresses(plan, configuration, setup->nodes);
  for (size_t i = 0; i < plan.nodes.size(); ++i) {
    const PlannedNode& node = plan.nodes[i];
    if (!node.member) setup->AddHost(node.name, node.address);
    if (!plan.cib.empty()) setup->nodes[i].name = node.name;  // the nodelist may lack names
  }
  setup->own.clear();
  for (const PlannedNode& node : plan.nodes) setup->own.push_back(node.corosync);
  return setup;
}

std::vector<PlannedFile> LogFilesOf(const std::string& configuration) {
  std::vector<PlannedFile> files;
  for (const auto& [key, path] : ConfigurationFile(configuration).Keys()) {
    // Skip paths below these directories: they are no regular files, or vanish at a reboot.
    constexpr std::string_view kSpecial[] = {"/dev/", "/proc/", "/run/", "/var/run/"};
    const bool is_special = BeginsWithOneOf(path, kSpecial);
    if (NameOfSetting(key) == "logfile" && path.starts_with('/') && !is_special)
      files.push_back({path});
  }
  return files;
}

}  // namespace cluster
}  // namespace cmapsim
