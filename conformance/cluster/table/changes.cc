#include "conformance/cluster/table/changes.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/core/shell.h"

namespace cmapsim {
inline namespace cluster {
namespace {

XmlElement& SectionOf(XmlElement& cib, const std::string& name) {
  return cib.NeededChild("configuration").NeededChild(name);
}

void SetPair(XmlElement& owner, const std::string& kind, const std::string& name,
             const std::string& value) {
  owner.SetPair(kind, "remedy-" + owner.Get("id") + "-" + name, name, value);
}

void ChangePrimitive(XmlElement& cib, const std::string& id, const auto& change) {
  cib.ForEach([&](XmlElement& element) {
    if (element.name == "primitive" && element.Get("id") == id) change(element);
  });
}

std::string WordsOf(const Parameters& parameters) {
  std::string words;
  for (const auto& [name, value] : parameters)
    words += " " + name + "=" + (value.empty() ? "" : ShellWord(value));
  return words;
}

}  // namespace

void Changes::SetParameters(const FenceDevice& device, const Parameters& parameters) {
  Parameters changed;
  for (const auto& pair : parameters) {
    if (device.Parameter(pair.first) == pair.second) continue;
    changed.push_back(pair);
    ChangePrimitive(cib, device.id(), [&](XmlElement& primitive) {
      SetPair(primitive, "instance_attributes", pair.first, pair.second);
    });
    remedy.crm.push_back("crm resource param " + ShellWord(device.id()) +
                         (pair.second.empty()
                              ? " delete " + pair.first
                              : " set " + pair.first + " " + ShellWord(pair.second)));
  }
  if (!changed.empty())
    remedy.pcs.push_back("pcs stonith update " + ShellWord(device.id()) + WordsOf(changed));
}

void Changes::SetProperty(const std::string& name, const std::string& value) {
  SetPair(SectionOf(cib, "crm_config"), "cluster_property_set", name, value);
  remedy.pcs.push_back("pcs property set" + WordsOf({{name, value}}));
  remedy.crm.push_back("crm configure property" + WordsOf({{name, value}}));
}

void Changes::RemoveConstraint(const std::string& id) {
  std::erase_if(SectionOf(cib, "constraints").children,
                [&](const XmlElement& constraint) { return constraint.Get("id") == id; });
  remedy.pcs.push_back("pcs constraint delete " + ShellWord(id));
  remedy.crm.push_back("crm configure delete " + ShellWord(id));
}

void Changes::AddMonitor(const std::string& resource, const std::string& role, int seconds) {
  const std::string interval = std::to_string(seconds) + "s";
  XmlElement operation = {"op",
                          {{"id", "remedy-" + resource + "-monitor-" + interval},
                           {"name", "monitor"},
                           {"interval", interval}}};
  // Each schema knows the older names of the roles.
  if (!role.empty()) operation.Set("role", role == "Promoted" ? "Master" : "Slave");
  ChangePrimitive(cib, resource, [&](XmlElement& primitive) {
    primitive.NeededChild("operations").children.push_back(operation);
  });
  remedy.pcs.push_back(fmt::format("pcs resource op add {} monitor interval={}{}",
                                   ShellWord(resource), interval,
                                   role.empty() ? "" : " role=" + role));
  remedy.crm.push_back(fmt::format("crm configure monitor {}{} {}", ShellWord(resource),
                                   role.empty() ? "" : ":" + role, interval));
}

void Changes::AddDevice(const std::string& id, const std::string& agent,
                        const Parameters& parameters) {
  XmlElement primitive = {"primitive", {{"id", id}, {"class", "stonith"}, {"type", agent}}};
  for (const auto& [name, value] : parameters)
    SetPair(primitive, "instance_attributes", name, value);
  SectionOf(cib, "resources").children.push_back(std::move(primitive));
  remedy.pcs.push_back(fmt::format("pcs stonith create {} {}{}", id, agent, WordsOf(parameters)));
  remedy.crm.push_back(fmt::format("crm configure primitive {} stonith:{} params{}", id, agent,
                                   WordsOf(parameters)));
}

void Changes::AddLevels(
    const std::vector<std::pair<std::string, std::vector<std::string>>>& levels) {
  XmlElement& topology = SectionOf(cib, "fencing-topology");
  std::string crm = "crm configure fencing_topology";
  for (const auto& [node, devices] : levels) {
    crm += " " + ShellWord(node + ":");
    for (size_t i = 0; i < devices.size(); ++i) {
      topology.children.push_back(
          {"fencing-level",
           {{"id", fmt::format("remedy-level-{}", topology.children.size())},
            {"target", node},
            {"index", std::to_string(i + 1)},
            {"devices", devices[i]}}});
      remedy.pcs.push_back(fmt::format("pcs stonith level add {} {} {}", i + 1, ShellWord(node),
                                       ShellWord(devices[i])));
      crm += " " + ShellWord(devices[i]);
    }
  }
  remedy.crm.push_back(crm);
}

void Changes::SetQuorum(const std::string& name, const std::string& value) {
  sections += fmt::format("quorum {{\n  {}: {}\n}}\n", name, value);
  remedy.lines.push_back(fmt::format("in quorum {{ }} of each corosync.conf: {}: {}", name, value));
}

void Changes::SetSbd(const std::string& key, const std::string& value, const std::string& line) {
  sbd.push_back({key, value});
  if (!line.empty()) remedy.lines.push_back(line);
}

ClusterPlan Changes::AppliedTo(ClusterPlan plan, const std::string& cib_path) const {
  if (!sections.empty()) plan.corosync += "\n" + sections;
  plan.boot = boot.value_or(plan.boot);
  for (const PlannedKey& changed : sbd) {
    std::erase_if(plan.sbd, [&](const PlannedKey& one) { return one.key == changed.key; });
    plan.sbd.push_back(changed);
  }
  if (plan.cib.empty()) return plan;
  plan.cib = cib_path;
  for (const PlannedResource& resource : ReadCib(cib_path).value_or(Cib()).resources) {
    const auto known = std::ranges::find(plan.resources, resource.id, &PlannedResource::id);
    if (known == plan.resources.end()) {
      plan.resources.push_back(resource);
    } else {
      known->monitor = resource.monitor;
    }
  }
  return plan;
}

}  // namespace cluster
}  // namespace cmapsim
