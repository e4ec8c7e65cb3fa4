#include "conformance/cluster/table/remedies/cib_edits.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <set>

#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/spec/versions.h"
#include "sim/core/shell.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kParameterSet[] = "instance_attributes";
constexpr char kPropertySet[] = "cluster_property_set";

std::string WordsOf(const Parameters& parameters) {
  std::string words;
  for (const auto& [name, value] : parameters)
    words += " " + name + "=" + (value.empty() ? "" : ShellWord(value));
  return words;
}

bool IsSetWithPair(const XmlElement& set, const std::string& name) {
  return (set.name == kParameterSet || set.name == kPropertySet) &&
         !set.All("nvpair", "name", name).empty();
}

bool HasPair(const XmlElement& owner, const std::string& name) {
  return std::ranges::any_of(owner.children, [&](auto& set) { return IsSetWithPair(set, name); });
}

// The element with only its name and id, by which cibadmin finds it.
XmlElement WithOnlyNameAndId(const XmlElement& element) {
  XmlElement bare = {element.name};
  if (!element.Get("id").empty()) bare.Set("id", element.Get("id"));
  return bare;
}

// Whether the element is an id-ref, or the target of one.
bool IsShared(const XmlElement& root, const XmlElement& element) {
  const std::string id = element.Get("id");
  return !element.Get("id-ref").empty() ||
         (!id.empty() && !root.All(element.name, "id-ref", id).empty());
}

// Whether the first version in the text is below `least`. Nothing: the text has none.
std::optional<bool> IsVersionBelow(std::string text, std::string_view least) {
  text.erase(0, text.find_first_of("0123456789"));
  text.resize(std::min(text.find_first_not_of("0123456789."), text.size()));
  return IsVersion(text) ? std::optional(!IsAtLeast(text, least)) : std::nullopt;
}

// pacemaker 2.1 has brought the roles Promoted and Unpromoted, with the schema 3.7.
bool HasOlderSchema(const XmlElement& root) {
  return IsVersionBelow(root.Get("validate-with"), "3.7").value_or(false);
}

// Whether the cluster's pacemaker, and so its pcs, knows only Master and Slave. An updated cluster
// may keep its schema and those roles in the CIB, though pcs 0.12 refuses them in a command.
bool HasOlderPacemaker(const XmlElement& root) {
  const auto versions = root.All("nvpair", "name", "dc-version");
  const auto is_older = versions.empty() ? IsVersionBelow(root.Get("crm_feature_set"), "3.8")
                                         : IsVersionBelow(versions[0]->Get("value"), "2.1");
  return is_older.value_or(HasOlderSchema(root));
}

}  // namespace

XmlElement& CibEdits::Section(const std::string& name) {
  return (root_.name == "configuration" ? root_ : root_.NeededChild("configuration"))
      .NeededChild(name);
}

XmlElement* CibEdits::Find(const std::string& kind, const std::string& id) {
  XmlElement* found = nullptr;
  root_.ForEach([&](XmlElement& one) {
    if ((kind.empty() || one.name == kind) && one.Get("id") == id) found = &one;
  });
  return found;
}

std::string CibEdits::UnusedId(const std::string& wanted) {
  std::string id = wanted;
  for (int number = 2; Find({}, id) != nullptr; ++number) id = wanted + std::to_string(number);
  return id;
}

XmlElement CibEdits::NewSet(const std::string& kind, const std::string& owner,
                            const Parameters& pairs) {
  XmlElement set = {kind, {{"id", UnusedId(owner + "-" + kind)}}};
  for (const auto& [name, value] : pairs)
    set.children.push_back(
        {"nvpair",
         {{"id", UnusedId(fmt::format("{}-{}", owner, name))}, {"name", name}, {"value", value}}});
  return set;
}

void CibEdits::AddCommands(const std::string& of_pcs, const std::string& of_crm) {
  pcs_.push_back(of_pcs);
  crm_.push_back(of_crm);
}

void CibEdits::AddModification(const XmlElement& owner, XmlElement child) {
  XmlElement change = WithOnlyNameAndId(owner);
  change.children.push_back(std::move(child));
  const std::string text = FormatXml(change);
  const std::string command =
      "cibadmin --modify --xml-text " + ShellWord(text.substr(0, text.find('\n')));
  AddCommands(command, command);
}

// Whether the owner's value of a pair comes from an id-ref, goes to one, or depends on a rule.
bool CibEdits::IsIndirect(const XmlElement& owner, const std::string& name) const {
  const auto is_shared = [&](const XmlElement* one) { return IsShared(root_, *one); };
  const auto leads_to_it = [&](const XmlElement& one) {
    return !one.Get("id-ref").empty() &&
           std::ranges::any_of(root_.All(one.name, "id", one.Get("id-ref")), [&](auto* target) {
             return target->Get("name") == name || IsSetWithPair(*target, name);
           });
  };
  return std::ranges::any_of(owner.children, [&](const XmlElement& set) {
    if (leads_to_it(set) || std::ranges::any_of(set.children, leads_to_it)) return true;
    return IsSetWithPair(set, name) &&
           (set.Child("rule") != nullptr || is_shared(&set) ||
            std::ranges::any_of(set.All("nvpair", "name", name), is_shared));
  });
}

void CibEdits::ChangePairs(XmlElement& owner, const std::string& name, const std::string& value,
                           bool by_cibadmin) {
  for (XmlElement& set : owner.children) {
    if (!IsSetWithPair(set, name)) continue;
    for (XmlElement& pair : set.children) {
      if (pair.Get("name") != name) continue;
      pair.Set("value", value);
      if (by_cibadmin && value.empty()) {
        const std::string command =
            "cibadmin --delete --xpath " +
            ShellWord(fmt::format(R"(//{}[@id="{}"]/*[@id="{}"]/nvpair[@name="{}"])", owner.name,
                                  owner.Get("id"), set.Get("id"), name));
        AddCommands(command, command);
      } else if (by_cibadmin) {
        XmlElement change = WithOnlyNameAndId(set);
        change.children.push_back({pair.name, pair.attributes});
        AddModification(owner, std::move(change));
      }
    }
    if (value.empty())
      std::erase_if(set.children, [&](auto& pair) { return pair.Get("name") == name; });
  }
}

// If the template has this parameter and all its primitives are in `values`, gives it their common
// value, or removes it if they differ. Afterwards `values` has what each primitive must set itself.
void CibEdits::SetInTemplate(XmlElement& owner, const std::string& name,
                             std::map<std::string, std::string>& values) {
  if (!HasPair(owner, name)) return;
  std::vector<std::string> users;
  std::set<std::string> wanted;
  bool has_others = false;
  for (const XmlElement* const user : root_.All("primitive", "template", owner.Get("id"))) {
    const auto found = values.find(user->Get("id"));
    has_others |= found == values.end();
    if (found == values.end()) continue;
    users.push_back(found->first);
    wanted.insert(found->second);
  }
  if (users.empty()) return;
  const std::string common = !has_others && wanted.size() == 1 ? *wanted.begin() : "";
  if (!has_others) ChangePairs(owner, name, common, /*by_cibadmin=*/true);
  for (const std::string& id : users) {
    if (values[id] == common) values[id] = has_others ? "0" : "";
  }
}

void CibEdits::SetInPrimitive(XmlElement& primitive, const std::string& name,
                              const std::string& value) {
  if (ValueInSets(primitive, kParameterSet, name) == value) return;
  const std::string id = primitive.Get("id");
  // pcs and crm always write into the first set, even if it has a rule or is shared. So their
  // commands are used only for a primitive with at most one plain set; others need cibadmin.
  const XmlElement* const first = primitive.Child(kParameterSet);
  const bool is_plain =
      primitive.Get("template").empty() &&
      std::ranges::count(primitive.children, kParameterSet, &XmlElement::name) <= 1 &&
      (first == nullptr || (first->Child("rule") == nullptr && !IsShared(root_, *first)));
  if (HasPair(primitive, name)) {
    ChangePairs(primitive, name, value, !is_plain);
  } else if (XmlElement set = NewSet(kParameterSet, id, {{name, value}});
             is_plain && first != nullptr) {
    primitive.NeededChild(kParameterSet).children.push_back(set.children[0]);
  } else {
    if (!is_plain) AddModification(primitive, set);
    primitive.children.push_back(std::move(set));
  }
  if (!is_plain) return;
  AddCommands("pcs stonith update " + ShellWord(id) + WordsOf({{name, value}}),
              "crm resource param " + ShellWord(id) +
                  (value.empty() ? " delete " + name : " set " + name + " " + ShellWord(value)));
}

void CibEdits::SetParameter(const std::string& name, std::map<std::string, std::string> values) {
  std::erase_if(values, [&](const auto& one) {
    const XmlElement* const primitive = Find("primitive", one.first);
    const XmlElement* const kind = Find("template", primitive->Get("template"));
    if (!IsIndirect(*primitive, name) && (kind == nullptr || !IsIndirect(*kind, name)))
      return false;
    refused_.push_back(one.second.empty()
                           ? "remove " + name + " from " + one.first
                           : "set" + WordsOf({{name, one.second}}) + " for " + one.first);
    return true;
  });
  for (XmlElement& owner : Section("resources").children) {
    if (owner.name == "template") SetInTemplate(owner, name, values);
  }
  for (const auto& [id, value] : values) SetInPrimitive(*Find("primitive", id), name, value);
}

void CibEdits::SetProperty(const std::string& name, const std::string& value) {
  XmlElement& section = Section("crm_config");
  const std::string newer = NewerNameOf(name);
  for (const std::string& own : std::set{name, newer}) {
    const bool is_set = HasPair(section, own);
    if (!is_set && (own != name || HasPair(section, newer))) continue;
    const std::string words = WordsOf({{own, value}});
    if (IsIndirect(section, own)) {
      refused_.push_back("set the property" + words);
      continue;
    }
    // pcs and crm agree on which set to change only if it is the usual one and comes first. In all
    // other cases the command is one of cibadmin.
    constexpr char kUsualSet[] = "cib-bootstrap-options";
    const bool is_plain = std::ranges::all_of(section.children, [&](const XmlElement& set) {
      return &set == section.children.data()
                 ? set.Get("id") == kUsualSet && set.Child("rule") == nullptr
                 : !IsSetWithPair(set, own);
    });
    ChangePairs(section, own, value, !is_plain);
    if (!is_set) {
      const XmlElement set = NewSet(kPropertySet, "options", {{own, value}});
      if (is_plain && section.children.empty())
        section.children.push_back({kPropertySet, {{"id", kUsualSet}}});
      if (is_plain) {
        section.children[0].children.push_back(set.children[0]);
      } else {
        section.children.push_back(set);
        AddModification(section, set);
      }
    }
    if (!is_plain) continue;
    // An older pcs needs --force for the newer names. Every pcs refuses stonith-watchdog-timeout if
    // sbd has disks, so crm_attribute sets that.
    AddCommands(name == "stonith-watchdog-timeout"
                    ? fmt::format("crm_attribute --name={} --update={}", own, ShellWord(value))
                    : "pcs property set" + words + (own == name ? "" : " --force"),
                "crm configure property" + words);
  }
}

void CibEdits::RemoveConstraint(const std::string& id) {
  std::erase_if(Section("constraints").children,
                [&](const XmlElement& constraint) { return constraint.Get("id") == id; });
  AddCommands("pcs constraint delete " + ShellWord(id), "crm configure delete " + ShellWord(id));
}

void CibEdits::RemoveNode(const std::string& name) {
  root_.ForEach([&](XmlElement& parent) {
    std::erase_if(parent.children, [&](const XmlElement& one) { return one.Get("uname") == name; });
  });
  AddCommands("pcs cluster node clear " + ShellWord(name), "crm node delete " + ShellWord(name));
}

void CibEdits::AddMonitor(const std::string& resource, std::string role, int seconds) {
  const std::string older = role.empty() ? "" : IsPromotedRole(role) ? "Master" : "Slave";
  if (HasOlderPacemaker(root_)) role = older;
  // pcs expects the role's name of the installed pacemaker, and writes that of the CIB's schema.
  const std::string of_pcs = role.empty() ? "" : " role=" + role;
  if (HasOlderSchema(root_)) role = older;
  const std::string interval = std::to_string(seconds) + "s";
  XmlElement operation = {"op",
                          {{"id", UnusedId(resource + "-monitor-" + interval)},
                           {"name", "monitor"},
                           {"interval", interval}}};
  if (!role.empty()) operation.Set("role", role);
  const std::string words = "monitor interval=" + interval + of_pcs;
  XmlElement& primitive = *Find("primitive", resource);
  XmlElement& operations = primitive.NeededChild("operations");
  if (IsShared(root_, operations))
    return refused_.push_back("add the operation " + words + " to " + resource);
  // pcs refuses a second monitor of a role, even if the first is disabled or only a probe.
  const bool has_one = std::ranges::any_of(operations.All("op", "name", "monitor"), [&](auto* one) {
    return IsPromotedRole(one->Get("role")) == IsPromotedRole(role);
  });
  operations.children.push_back(operation);
  if (has_one || !primitive.Get("template").empty()) {
    XmlElement change = WithOnlyNameAndId(operations);
    change.children.push_back(operation);
    return AddModification(primitive, std::move(change));
  }
  AddCommands("pcs resource op add " + ShellWord(resource) + " " + words,
              fmt::format("crm configure monitor {}{} {}", ShellWord(resource),
                          role.empty() ? "" : ":" + role, interval));
}

std::string CibEdits::AddDevice(const std::string& name, const std::string& agent,
                                const Parameters& parameters) {
  std::string id = UnusedId(name);
  XmlElement primitive = {"primitive", {{"id", id}, {"class", "stonith"}, {"type", agent}}};
  primitive.children.push_back(NewSet(kParameterSet, id, parameters));
  // Add the monitor that pcs would add by itself.
  primitive.NeededChild("operations")
      .children.push_back(
          {"op", {{"id", UnusedId(id + "-monitor")}, {"name", "monitor"}, {"interval", "60s"}}});
  Section("resources").children.push_back(std::move(primitive));
  const std::string words = WordsOf(parameters) + " op monitor interval=60s";
  AddCommands(fmt::format("pcs stonith create {} {}{}", id, agent, words),
              fmt::format("crm configure primitive {} stonith:{} params{}", id, agent, words));
  return id;
}

void CibEdits::AddLevels(
    const std::vector<std::pair<std::string, std::vector<std::string>>>& levels) {
  XmlElement& topology = Section("fencing-topology");
  std::string crm = "crm configure fencing_topology";
  for (const auto& [node, devices] : levels) {
    crm += " " + ShellWord(node + ":");
    for (size_t i = 0; i < devices.size(); ++i) {
      topology.children.push_back({"fencing-level",
                                   {{"id", UnusedId("level")},
                                    {"target", node},
                                    {"index", std::to_string(i + 1)},
                                    {"devices", devices[i]}}});
      pcs_.push_back(fmt::format("pcs stonith level add {} {} {}", i + 1, ShellWord(node),
                                 ShellWord(devices[i])));
      crm += " " + ShellWord(devices[i]);
    }
  }
  crm_.push_back(crm);
}

}  // namespace cluster
}  // namespace cmapsim
