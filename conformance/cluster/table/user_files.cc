#include "conformance/cluster/table/user_files.h"

#include <bit>

#include "conformance/cluster/plan/cluster_files.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

FenceDevice DeviceOf(const XmlElement& primitive, const PlannedResource& resource,
                     const ClusterPlan& plan) {
  FenceDevice device = {primitive, {}};
  for (const std::string_view name : kHostListParameters) {
    const std::string_view separators = name == "pcmk_host_map" ? "; \t" : ",; \t";
    for (std::string_view entry : SplitWords(device.Parameter(name), separators))
      AddIfNew(TakeTo(entry, ":="), device.hosts);
    if (!device.hosts.empty() && name == "pcmk_host_map") break;
  }
  // Compare the names of hosts without regard to case, as pacemaker does.
  device.targets = plan.members() & plan.Where([&](int node) {
    const auto is_it = [&](auto& host) { return LowerCase(host) == LowerCase(plan.NameOf(node)); };
    return device.hosts.empty() || std::ranges::any_of(device.hosts, is_it);
  });
  device.is_board = IsAgentOfBoard(resource.agent) && std::has_single_bit(device.targets) &&
                    !KeepsItsFenceAgent(resource);
  return device;
}

// Proxmox VE sorts the sections by name, and always writes these settings, unlike pcs and crm.
bool LooksLikeProxmox(const ConfigurationFile& file) {
  auto keys = file.Keys();
  const auto& sections = file.top().sections;
  const auto place = [&](const char* name) {
    return std::ranges::find(sections, name, &ConfigurationFile::Section::name);
  };
  return place("nodelist") < place("totem") && keys.contains("totem.config_version") &&
         keys.contains("totem.secauth") && keys.contains("nodelist.node.0.quorum_votes") &&
         keys.contains("nodelist.node.0.name");
}

}  // namespace

std::string UserFiles::Property(std::string_view name) const {
  const auto sections = cib.All("crm_config");
  return sections.empty() ? "" : ValueInSets(*sections[0], "cluster_property_set", name);
}

bool UserFiles::TurnsOff(std::string_view property) const {
  const std::string value = Property(property);
  return !value.empty() && !IsTrueInCib(value);
}

std::string OptionsForSbdDisks(const ClusterPlan& plan) {
  std::string words;
  for (const std::string& path : SplitWords(plan.OfSbd("SBD_DEVICE"), "; "))
    words += " -d " + ShellWord(path);
  return words;
}

ErrorOr<UserFiles> ReadUserFiles(const ClusterPlan& plan, const std::string& configuration) {
  const ConfigurationFile file(configuration);
  UserFiles files = {plan, RulesOf(plan, configuration).timing, file.Keys()};
  files.voting = VotingIn(configuration, std::popcount(plan.members()));
  files.is_proxmox = plan.cib.empty() && plan.sbd.empty() && LooksLikeProxmox(file);
  if (plan.cib.empty()) return files;
  const auto text = ReadClusterFile(plan.cib, ClusterFileKind::kCib);
  auto cib = ReadCib(plan.cib);
  if (!cib) return Error(cib.error());
  files.missing = MissingPartsOf(plan, *cib);
  files.stale_nodes = StaleNodesOf(plan, *cib);
  files.cib = std::move(cib->root);
  files.written_cib = ParseXml(*text, plan.cib).value_or(XmlElement());
  DropHistory(files.written_cib);  // to save time, since each diagnosis copies this CIB
  for (const XmlElement* const primitive : files.cib.All("primitive")) {
    const PlannedResource* const resource = plan.FindResource(primitive->Get("id"));
    const std::string_view method = resource ? MethodOfFenceAgent(resource->agent) : "";
    if ((method == "power" || method == "sbd") && resource->agent != "stonith:fence_watchdog")
      files.devices.push_back(DeviceOf(*primitive, *resource, plan));
  }
  return files;
}

}  // namespace cluster
}  // namespace cmapsim
