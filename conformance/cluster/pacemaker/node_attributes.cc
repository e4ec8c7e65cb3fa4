#include "conformance/cluster/pacemaker/node_attributes.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "sim/cluster/plan/stand_in_rows.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kFailCount = "fail-count-";

// The node attributes that the CIB reads, each with the line of its first use.
std::map<std::string, int> AttributesInRules(XmlElement& root) {
  constexpr std::string_view kBuiltIn[] = {"#uname",        "#id",        "#kind",      "#is_dc",
                                           "#cluster-name", "#site-name", "#ra-version"};
  std::map<std::string, int> read;
  root.ForEach([&](const XmlElement& element) {
    if (element.name == "acl_permission") return;
    for (const char* const name :
         {"attribute", "score-attribute", "node-attribute", "target-attribute"}) {
      const std::string attribute = element.Get(name);
      if (!attribute.empty() && !IsListed(attribute, kBuiltIn) &&
          !attribute.starts_with(kFailCount))
        read.emplace(attribute, element.line);
    }
  });
  return read;
}

std::set<std::string> AttributesOfStandIns(const ClusterPlan& plan, const XmlElement& root) {
  std::set<std::string> names;
  for (const XmlElement* const primitive : root.All("primitive")) {
    const PlannedResource* const resource = plan.FindResource(primitive->Get("id"));
    if (resource == nullptr) continue;
    if (resource->is_promotable) names.insert("master-" + resource->id);
    const StandInRow* const row = FindStandIn(resource->agent);
    if (row == nullptr || row->attribute == nullptr) continue;
    const auto given = [&](const std::string& name) {
      return ValueInSets(*primitive, "instance_attributes", name);
    };
    names.insert(row->attribute(given, resource->id));
  }
  return names;
}

}  // namespace

XmlElement& NodeInCib(XmlElement& root, const std::string& name) {
  std::vector<XmlElement>& nodes = root.NeededChild("configuration").NeededChild("nodes").children;
  const auto found = std::ranges::find(nodes, name, [](auto& node) { return node.Get("uname"); });
  if (found != nodes.end()) return *found;
  return nodes.emplace_back(XmlElement{"node", {{"id", "cmapsim-" + name}, {"uname", name}}});
}

void AddNodeAttributes(const ClusterPlan& plan, Cib& cib) {
  const std::map<std::string, int> read = AttributesInRules(cib.root);
  const std::set<std::string> of_stand_ins = AttributesOfStandIns(plan, cib.root);
  int ids = 0;
  for (const PlannedNode& node : plan.nodes) {
    std::map<std::string, std::string> values;
    for (const XmlElement* const state : cib.status.All("node_state", "uname", node.name)) {
      for (const XmlElement* const pair : state->All("nvpair")) {
        const std::string name = pair->Get("name");
        if (read.contains(name) && !of_stand_ins.contains(name)) values[name] = pair->Get("value");
      }
    }
    for (const auto& [name, value] : node.attributes) values[name] = value;
    for (const auto& [name, value] : values) {
      NodeInCib(cib.root, node.name)
          .SetPair("instance_attributes", fmt::format("cmapsim-attribute-{}", ++ids), name, value);
    }
  }
}

std::vector<FailCount> FailCountsIn(const ClusterPlan& plan, const Cib& cib) {
  std::vector<FailCount> counts;
  for (const XmlElement* const state : cib.status.All("node_state")) {
    const std::string node = state->Get("uname");
    if (std::ranges::count(plan.nodes, node, &PlannedNode::name) == 0) continue;
    for (const XmlElement* const pair : state->All("nvpair")) {
      std::string name = pair->Get("name");
      const std::string count = pair->Get("value");
      if (!name.starts_with(kFailCount) || count.empty() || count == "0" ||
          (name + count).find_first_of(" \t\n") != name.npos)
        continue;
      name.erase(0, kFailCount.size());
      if (plan.FindResource(name.substr(0, name.find_first_of(":#"))) == nullptr) continue;
      // Before 1.1.17, pacemaker had one count for all operations. Assign it to the probe.
      counts.push_back({node, name.find('#') == name.npos ? name + "#monitor_0" : name, count});
    }
    // The history cannot be restored, so record a failed start, which has the same effect here.
    for (const XmlElement* const failed : state->All("lrm_resource")) {
      if (failed->children.empty() || plan.FindResource(failed->Get("id")) == nullptr) continue;
      // Status 6, "not configured", bans the resource from all nodes.
      const bool is_fatal = !failed->All("lrm_rsc_op", "rc-code", "6").empty();
      for (const std::string& name : is_fatal ? plan.NamesOf(plan.members()) : std::vector{node})
        counts.push_back({name, failed->Get("id") + "#start_0", "INFINITY"});
    }
  }
  return counts;
}

std::vector<std::string> NotesOnAttributes(const ClusterPlan& plan, Cib cib) {
  AddNodeAttributes(plan, cib);
  std::set<std::string> set = AttributesOfStandIns(plan, cib.root);
  std::vector<std::string> left_out;
  std::vector<std::string> of_status;
  for (const XmlElement* const pair : cib.status.All("nvpair")) {
    const std::string name = pair->Get("name");
    const std::string value = pair->Get("value");
    const bool is_set = name == "shutdown" ? value != "0" && !value.empty()
                        : name == "standby" || name == "maintenance"
                            ? IsTrueInCib(value)
                            : set.contains(name.substr(0, name.find(':')));
    AddIfNew(name, is_set ? left_out : of_status);
  }
  std::vector<std::string> notes;
  std::vector<std::string> failed;
  for (const auto& [node, name, count] : FailCountsIn(plan, cib))
    AddIfNew(name.substr(0, name.find('#')) + " on " + node, failed);
  if (!failed.empty()) {
    notes.push_back("the CIB's status has a fail count for " + Few(failed, 4) +
                    "; the simulation counts these failures as if they had just happened, but does "
                    "not apply the on-fail setting of the failed operation");
  }
  if (!left_out.empty()) {
    notes.push_back(
        "the simulation ignores " + Few(left_out, 4) +
        " in the CIB's status; all nodes start from scratch and the stand-in agents set their own "
        "attributes, so resources may start on different nodes than in your cluster");
  }
  set.insert({"standby", "maintenance", "terminate"});  // an administrator sets these
  for (const XmlElement* const nodes : cib.root.All("nodes")) {
    for (const XmlElement* const pair : nodes->All("nvpair")) set.insert(pair->Get("name"));
  }
  for (const auto& [name, line] : AttributesInRules(cib.root)) {
    if (IsListed(name, of_status)) {
      notes.push_back(
          fmt::format("{}:{}: a rule reads the node attribute {}, whose value is taken from the "
                      "CIB's status and never changes in the simulation; if a real agent would "
                      "change this attribute, the simulated failovers may be wrong",
                      cib.file, line, name));
    }
    if (set.contains(name)) continue;
    notes.push_back(fmt::format(
        "{}:{}: a rule reads the node attribute {}, which is not set in the simulation, so the "
        "simulated failovers may be wrong; to set it, use `attributes` in a plan",
        cib.file, line, name));
  }
  return notes;
}

std::vector<std::string> UnreadAttributes(const ClusterPlan& plan, Cib cib) {
  constexpr std::string_view kOfPacemaker[] = {"standby",   "maintenance",
                                               "terminate", "shutdown",
                                               "site-name", "resource-discovery-enabled",
                                               "#",         "master-",
                                               kFailCount,  "last-failure-"};
  const std::map<std::string, int> read = AttributesInRules(cib.root);
  std::vector<std::string> unread;
  for (const PlannedNode& node : plan.nodes) {
    for (const PlannedKey& attribute : node.attributes) {
      const auto is_it = [&](std::string_view own) {
        const bool is_prefix = own == "#" || own.ends_with('-');
        return is_prefix ? attribute.key.starts_with(own) : attribute.key == own;
      };
      if (!read.contains(attribute.key) && std::ranges::none_of(kOfPacemaker, is_it))
        AddIfNew(attribute.key, unread);
    }
  }
  return unread;
}

}  // namespace cluster
}  // namespace cmapsim
