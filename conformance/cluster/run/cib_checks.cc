#include "conformance/cluster/run/cib_checks.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "conformance/cluster/pacemaker/node_attributes.h"
#include "sim/core/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The metadata of the daemons that read properties.
XmlElement KnownProperties() {
  XmlElement all;
  for (const char* const daemon : {"schedulerd", "controld", "based"}) {
    const auto path = FindInPath(std::string("pacemaker-") + daemon,
                                 ":/usr/lib/pacemaker:/usr/libexec/pacemaker");
    const std::string text = path ? OutputOf({*path, "metadata"}).value_or("") : "";
    auto parsed = ParseXml(text.substr(std::min(text.find("<resource-agent"), text.size())), {});
    if (!parsed) return {};
    all.children.push_back(std::move(*parsed));
  }
  return all;
}

// The values that the property accepts, for a message. Empty: it accepts `value`.
std::string ExpectedValues(const XmlElement& parameter, const std::string& value) {
  std::vector<std::string> values;
  for (const XmlElement* const option : parameter.All("option"))
    values.push_back(option->Get("value"));
  const XmlElement* const content = parameter.Child("content");
  const bool is_truth = content != nullptr && content->Get("type") == "boolean";
  const std::string lower = LowerCase(value);
  if (is_truth) {
    return IsTrueInCib(value) || IsListed(lower, std::array{"false", "no", "off", "n", "0"})
               ? ""
               : "true or false";
  }
  const bool is_number =
      content != nullptr && IsListed(content->Get("type"), std::array{"time", "integer"});
  if (is_number && lower.find_first_of("0123456789") == lower.npos && !lower.ends_with("infinity"))
    return "a number or a time";
  // Each version of pacemaker accepts "suicide", though the newer ones do not list it.
  const bool is_known = values.empty() || IsListed(lower, values) || lower == "suicide";
  return is_known ? "" : fmt::format("one of {}", fmt::join(values, ", "));
}

// By resource: its actions, with their nodes and timeouts.
using Actions = std::map<std::string, std::set<std::string>>;

// The actions that crm_simulate proposes on fresh nodes. Nothing: it refuses the CIB.
std::optional<Actions> FirstTransition(XmlElement root, const ClusterPlan& plan,
                                       const XmlElement& status) {
  XmlElement fresh = {"status"};
  if (const XmlElement* const tickets = status.Child("tickets")) fresh.children.push_back(*tickets);
  for (const PlannedNode& node : plan.nodes) {
    if (!node.member) continue;
    XmlElement state = {"node_state",
                        {{"id", NodeInCib(root, node.name).Get("id")},
                         {"uname", node.name},
                         {"in_ccm", "true"},
                         {"crmd", "online"},
                         {"join", "member"},
                         {"expected", "member"}}};
    for (const XmlElement* const old : status.All("node_state", "uname", node.name)) {
      if (const XmlElement* const attributes = old->Child("transient_attributes"))
        state.children.push_back(*attributes);
    }
    fresh.children.push_back(std::move(state));
  }
  root.NeededChild("status") = std::move(fresh);
  root.attributes = {{"validate-with", "none"},
                     {"have-quorum", "1"},
                     {"admin_epoch", "0"},
                     {"epoch", "1"},
                     {"num_updates", "0"}};
  const MemoryFile input("cmapsim-cib");
  const MemoryFile copy("cmapsim-copy");
  const MemoryFile graph("cmapsim-graph");
  if (!input.Fill(FormatXml(root))) return std::nullopt;
  // Without --save-output, the tool would put a copy among the machine's shadow CIBs.
  const auto child = Spawn(
      {.words = {FindInPath("crm_simulate", ":/usr/sbin:/sbin").value_or("crm_simulate"), "--quiet",
                 "--run", "--xml-pipe", "--save-output=/dev/fd/2", "--save-graph=/dev/fd/1"},
       .descriptors = {
           {input.fd(), STDIN_FILENO}, {graph.fd(), STDOUT_FILENO}, {copy.fd(), STDERR_FILENO}}});
  if (!child || AwaitEnd(*child) != 0) return std::nullopt;
  const auto transition = ParseXml(graph.Read(), {});
  if (!transition) return std::nullopt;
  Actions actions;
  for (const XmlElement* const operation : transition->All("rsc_op")) {
    const XmlElement* const primitive = operation->Child("primitive");
    const XmlElement* const attributes = operation->Child("attributes");
    if (primitive == nullptr || attributes == nullptr) continue;
    actions[primitive->Get("id")].insert(
        fmt::format("{} on {} within {} ms", operation->Get("operation"), operation->Get("on_node"),
                    attributes->Get("CRM_meta_timeout")));
  }
  return actions;
}

}  // namespace

std::vector<std::string> NotesOnProperties(const Cib& cib) {
  std::vector<const XmlElement*> pairs;
  for (const XmlElement* const set : cib.root.All("cluster_property_set")) {
    for (const XmlElement* const pair : set->All("nvpair")) {
      const std::string name = pair->Get("name");
      if (name != "last-lrm-refresh") pairs.push_back(pair);
    }
  }
  const XmlElement known = pairs.empty() ? XmlElement() : KnownProperties();
  std::vector<std::string> notes;
  for (const XmlElement* const pair : known.children.empty() ? decltype(pairs)() : pairs) {
    const std::string name = pair->Get("name");
    auto parameters = known.All("parameter", "name", name);
    if (parameters.empty()) parameters = known.All("parameter", "name", NewerNameOf(name));
    const std::string place = fmt::format("{}:{}: this pacemaker ignores ", cib.file, pair->line);
    if (parameters.empty()) {
      // Agents keep values of their own among the properties, with underscores in their names.
      std::string dashed = name;
      std::ranges::replace(dashed, '_', '-');
      if (dashed == name || !known.All("parameter", "name", dashed).empty())
        notes.push_back(place + "the property " + Quoted(name));
    } else if (const std::string values = ExpectedValues(*parameters[0], pair->Get("value"));
               !values.empty()) {
      notes.push_back(fmt::format("{}the value {} of {}; expected {}", place,
                                  Quoted(pair->Get("value")), name, values));
    }
  }
  return notes;
}

std::vector<std::string> NotesOnRewriting(const ClusterPlan& plan, const Cib& cib,
                                          const std::string& rewritten) {
  Cib original = {.root = cib.as_written, .status = cib.status};
  AddNodeAttributes(plan, original);
  AddNewerNames(original.root);
  auto before = FirstTransition(original.root, plan, cib.status);
  auto after = FirstTransition(ParseXml(rewritten, {}).value_or(XmlElement()), plan, cib.status);
  if (!before || !after)
    return {
        "crm_simulate does not answer, so it is not checked that the stand-ins keep the CIB's "
        "meaning"};
  constexpr size_t kMostNotes = 5;
  std::vector<std::string> notes;
  for (const PlannedResource& resource : plan.resources) {
    const auto only_in = [&](Actions& one, Actions& other) {
      std::vector<std::string> lines;
      std::ranges::set_difference(one[resource.id], other[resource.id], std::back_inserter(lines));
      return lines.empty() ? "nothing" : Few(lines, 2);
    };
    if ((*before)[resource.id] == (*after)[resource.id] || notes.size() == kMostNotes) continue;
    notes.push_back(
        fmt::format("with the stand-ins, pacemaker treats {} otherwise, so its rows may be wrong: "
                    "{} in place of {}",
                    resource.id, only_in(*after, *before), only_in(*before, *after)));
  }
  return notes;
}

}  // namespace cluster
}  // namespace cmapsim
