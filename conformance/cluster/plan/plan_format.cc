#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/plan/units.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

std::string FlowList(const std::vector<std::string>& items) {
  return fmt::format("[{}]", fmt::join(items, ", "));
}

std::string PathText(const std::string& path) { return path.empty() ? "" : FormatScalar(path); }

std::string BootText(Nanos boot) {
  return boot == kUsualBoot ? "" : boot == kNeverBoots ? "never" : FormatDuration(boot);
}

// The files of single nodes have `on`.
std::string FilesText(const ClusterPlan& plan) {
  std::map<std::string, std::vector<std::string>> entries;
  const auto add = [&](const PlannedFile& file, const std::string& more) {
    const std::string content = file.from.empty() ? "text: " + FormatScalar(file.content)
                                                  : "from: " + FormatScalar(file.from);
    entries[file.path].push_back(fmt::format("{{{}, mode: {:o}{}}}", content, file.mode, more));
  };
  for (const PlannedFile& file : plan.files) add(file, "");
  for (const PlannedNode& node : plan.nodes) {
    for (const PlannedFile& file : node.files) add(file, ", on: " + FormatScalar(node.name));
  }
  std::string text;
  for (const auto& [path, all] : entries)
    text += "\n  " + FormatScalar(path) + ": " + FlowList(all);
  return text;
}

std::string NodesText(const ClusterPlan& plan, bool members) {
  std::vector<std::string> nodes;
  for (const PlannedNode& node : plan.nodes) {
    if (node.member != members) continue;
    std::string more;
    if (!node.corosync.empty()) more += ", corosync: " + FormatScalar(node.corosync);
    if (!node.programs.empty()) more += ", programs: " + FormatScalars(node.programs);
    if (!node.address.empty()) more += ", address: " + FormatScalar(node.address);
    if (!node.listed) more += ", listed: false";
    if (node.later) more += ", later: true";
    if (node.build != 0) more += ", build: other";
    // Write a numeric name as a map, because the parser refuses `nodes: [3]`.
    const bool plain = more.empty() && !ParseNumber<uint32_t>(node.name);
    nodes.push_back(plain ? FormatScalar(node.name)
                          : "{name: " + FormatScalar(node.name) + more + "}");
  }
  return nodes.empty() ? "" : FlowList(nodes);
}

std::string SectionsText(std::string_view sections) {
  if (sections.empty()) return {};
  const bool plain = std::ranges::all_of(sections, [](char c) { return c == '\n' || c >= ' '; });
  if (!plain || sections[0] <= ' ' || sections.ends_with("\n\n")) return FormatScalar(sections);
  std::string text = "|";
  while (!sections.empty()) text += fmt::format("\n  {}", TakeTo(sections, "\n"));
  return text;
}

std::string FlowMap(const std::vector<PlannedKey>& pairs) {
  std::string text;
  for (const auto& [key, value] : pairs)
    AddListed(text, FormatScalar(key) + ": " + FormatScalar(value));
  return "{" + text + "}";
}

std::string AttributesText(const ClusterPlan& plan) {
  std::string text;
  for (const PlannedNode& node : plan.nodes) {
    if (!node.attributes.empty())
      text += "\n  " + FormatScalar(node.name) + ": " + FlowMap(node.attributes);
  }
  return text;
}

std::string ResourcesText(const ClusterPlan& plan) {
  std::string text;
  for (const PlannedResource& resource : plan.resources) {
    std::vector<std::string> fields;
    if (resource.is_real) fields.emplace_back("agent: real");
    if (resource.host >= 0) fields.push_back("host: " + FormatScalar(plan.NameOf(resource.host)));
    if (resource.runs_on) fields.push_back("runs_on: " + FormatNodeList(plan, *resource.runs_on));
    if (resource.promoted_on)
      fields.push_back("promoted_on: " + FormatNodeList(plan, *resource.promoted_on));
    if (resource.longest_outage)
      fields.push_back("longest_outage: " + FormatDuration(*resource.longest_outage));
    if (resource.reached_from >= 0)
      fields.push_back("reached_from: " + FormatScalar(plan.NameOf(resource.reached_from)));
    if (!resource.scores.empty()) fields.push_back("scores: " + FlowMap(resource.scores));
    if (!fields.empty())
      text += fmt::format("\n  {}: {{{}}}", FormatScalar(resource.id), fmt::join(fields, ", "));
  }
  return text;
}

std::string SbdText(const ClusterPlan& plan) {
  std::string text = plan.refuses_sbd ? "false" : "";
  for (const auto& [name, value] : plan.sbd) {
    const bool is_plain = name.find_first_of(" :#\"") == std::string::npos;
    text += "\n  " + (is_plain ? name : FormatScalar(name)) + ": " + FormatScalar(value);
  }
  return text;
}

std::string KeysText(const ClusterPlan& plan) {
  std::string text;
  for (const PlannedKey& key : plan.keys) {
    std::string escaped;
    AppendEscaped(key.key, escaped);
    text +=
        fmt::format("\n  - {{key: {}, value: {}}}", FormatScalar(escaped), FormatScalar(key.value));
  }
  return text;
}

std::string OraclesText(const ClusterPlan& plan) {
  std::vector<std::string> texts;
  for (const auto& [command, name] : plan.oracles) {
    texts.push_back(name.empty() ? FormatScalar(command)
                                 : fmt::format("{{name: {}, run: {}}}", FormatScalar(name),
                                               FormatScalar(command)));
  }
  return texts.empty() ? "" : FlowList(texts);
}

// Omits an `until` that precedes the last step, as after a search, since the parser refuses it.
std::string UntilText(const ClusterPlan& plan) {
  Nanos earliest = 0;
  for (const ClusterStep& step : plan.steps) earliest = std::max(earliest, step.after) + step.wait;
  return plan.until == 0 || plan.until < earliest ? "" : FormatDuration(plan.until);
}

// Adds the fields that the step needs or has.
void AddStepFields(const ClusterPlan& plan, const ClusterStep& step,
                   std::span<const NamedField> fields, std::string& text) {
  for (const NamedField& one : fields) {
    if (one.name == (step.one_way ? "and" : "from")) continue;
    std::string value = units::VisitField(one.field, [&](const auto& unit, auto member) {
      return one.is_needed || step.*member != ClusterStep().*member
                 ? unit.Format(step.*member, plan)
                 : "";
    });
    if (one.field == ClusterField::nodes && !step.parts.empty()) {
      std::vector<std::string> lists(step.parts.size());
      for (size_t i = 0; i < lists.size(); ++i) lists[i] = FormatNodeList(plan, step.parts[i]);
      value = FlowList(lists);
    }
    if (!value.empty()) AddListed(text, fmt::format("{}: {}", one.name, value));
  }
}

std::string StepsText(const ClusterPlan& plan) {
  std::string text;
  for (const ClusterStep& step : plan.steps) {
    std::string fields;
    AddStepFields(plan, step, kMomentFields, fields);
    AddStepFields(plan, step, step.row().fields, fields);
    text += "\n  - {" + fields + "}";
  }
  return text;
}

}  // namespace

std::string FormatDetails(const ClusterPlan& plan, const ClusterStep& step) {
  std::string text;
  AddStepFields(plan, step, step.row().fields, text);
  return text.substr(step.row().name().size() + 2);
}

std::string FormatUsage(const StepRow& row) {
  std::string needed;
  std::string optional;
  for (const NamedField& one : row.fields) {
    const std::string form =
        units::VisitField(one.field, [](const auto& unit, auto) { return unit.form; });
    AddListed(one.is_needed ? needed : optional, fmt::format("`{}: {}`", one.name, form));
  }
  return optional.empty() ? needed : needed + ", optionally " + optional;
}

std::string FormatClusterPlan(const ClusterPlan& plan) {
  ClusterPlan usual;
  if (!plan.cib.empty()) usual.talk = ProbeTraffic::kNone;
  std::string text = "cmapsim: 1\n";
  const auto add = [&](std::string_view name, const std::string& value) {
    if (!value.empty()) text += fmt::format("{}:{}{}\n", name, value[0] == '\n' ? "" : " ", value);
  };
  using units::Among;
  using units::CheckOwnPath;
#define PLAIN(name, unit, help) \
  if (plan.name != usual.name) add(#name, units::unit.Format(plan.name, plan));
#define OWN(name, statement, value, ...) add(#name, value);
#include "conformance/cluster/plan/plan_fields.inc"
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
