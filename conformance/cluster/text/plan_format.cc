#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <cstdlib>
#include <map>

#include "conformance/cluster/plan_text.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// As a scalar of YAML that means this text, in a flow too.
std::string Scalar(std::string_view text) {
  const auto is_plain = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '-' || c == '/';
  };
  const bool plain = !text.empty() && std::ranges::all_of(text, is_plain);
  if (plain && text[0] != '-' && text[0] != '.' && text != "null") return std::string(text);
  std::string quoted = "\"";
  for (const char c : text) {
    if (c == '\n') {
      quoted += "\\n";
    } else if (static_cast<unsigned char>(c) < ' ' || c == '\x7f') {
      quoted += fmt::format("\\x{:02x}", static_cast<int>(c));
    } else {
      if (c == '"' || c == '\\') quoted += '\\';
      quoted += c;
    }
  }
  return quoted + '"';
}

std::string Flow(const std::vector<std::string>& items) {
  return fmt::format("[{}]", fmt::join(items, ", "));
}

std::string Scalars(std::vector<std::string> texts) {
  for (std::string& text : texts) text = Scalar(text);
  return Flow(texts);
}

std::vector<std::string> NamesInSet(const ClusterPlan& plan, NodeSet set) {
  std::vector<std::string> names;
  for (int i = 0; i < plan.size(); ++i) {
    if (Has(set, i)) names.push_back(Scalar(plan.nodes[static_cast<size_t>(i)].name));
  }
  return names;
}

std::string SetText(const ClusterPlan& plan, NodeSet set) {
  if (set == 0) return "all";
  const std::vector<std::string> names = NamesInSet(plan, set);
  return names.size() == 1 ? names[0] : Flow(names);
}

std::string PartsText(const ClusterPlan& plan, const std::vector<NodeSet>& parts) {
  std::vector<std::string> lists;
  lists.reserve(parts.size());
  for (const NodeSet part : parts) lists.push_back(Flow(NamesInSet(plan, part)));
  return Flow(lists);
}

std::string ShareText(int64_t share) {
  std::string text = fmt::format("{}.{:04}", share / 10'000, share % 10'000);
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text + "%";
}

// Empty: the verb names nodes.
std::string ValueText(const ClusterStep& step) {
  switch (step.verb) {
    case Verb::kLatency:
    case Verb::kJitter:
      return FormatDuration(step.value);
    case Verb::kLoss:
      return ShareText(step.value);
    case Verb::kRate:
      return std::to_string(step.value / 1000) + "kbit";
    case Verb::kMtu:
    case Verb::kSay:
      return std::to_string(step.value);
    case Verb::kReload:
    case Verb::kRun:
    case Verb::kCall:
      return Scalar(step.text);
    default:
      return step.is_about_part() ? Scalar(step.part) : "";
  }
}

std::string MomentText(const ClusterPlan& plan, const ClusterStep& step) {
  std::string text;
  if (step.after != 0) text += "after: " + FormatDuration(step.after) + ", ";
  if (step.when != Phase::kNone) {
    text += fmt::format("when: {}, ", kPhaseNames[static_cast<size_t>(step.when)]);
    if (step.at != 0) text += "at: " + SetText(plan, step.at) + ", ";
    if (step.nth != 1) text += fmt::format("nth: {}, ", step.nth);
  }
  if (step.wait != 0) text += "wait: " + FormatDuration(step.wait) + ", ";
  return text;
}

// The entries of `files`, by path. Those of single nodes have `on`.
std::map<std::string, std::vector<std::string>> FileEntries(const ClusterPlan& plan) {
  std::map<std::string, std::vector<std::string>> entries;
  const auto add = [&](const PlannedFile& file, const std::string& more) {
    const std::string content =
        file.from.empty() ? "text: " + Scalar(file.content) : "from: " + Scalar(file.from);
    entries[file.path].push_back(fmt::format("{{{}, mode: {:o}{}}}", content, file.mode, more));
  };
  for (const PlannedFile& file : plan.files) add(file, "");
  for (const PlannedNode& node : plan.nodes) {
    for (const PlannedFile& file : node.files) add(file, ", on: " + Scalar(node.name));
  }
  return entries;
}

std::string NodesText(const ClusterPlan& plan, bool members) {
  std::vector<std::string> nodes;
  for (const PlannedNode& node : plan.nodes) {
    if (node.member != members) continue;
    std::string more;
    if (!node.corosync.empty()) more += ", corosync: " + Scalar(node.corosync);
    if (!node.programs.empty()) more += ", programs: " + Scalars(node.programs);
    if (!node.address.empty()) more += ", address: " + Scalar(node.address);
    if (!node.listed) more += ", listed: false";
    if (node.later) more += ", later: true";
    if (node.build != 0) more += ", build: other";
    // `nodes: [3]` would be refused.
    const bool plain = more.empty() && !ParseNumber<uint32_t>(node.name);
    nodes.push_back(plain ? Scalar(node.name) : "{name: " + Scalar(node.name) + more + "}");
  }
  return Flow(nodes);
}

std::string SectionsText(std::string_view sections) {
  const bool plain = std::ranges::all_of(sections, [](char c) { return c == '\n' || c >= ' '; });
  if (!plain || sections[0] <= ' ' || sections.ends_with("\n\n")) return Scalar(sections) + "\n";
  std::string text = "|\n";
  while (!sections.empty()) text += fmt::format("  {}\n", TakeTo(sections, "\n"));
  return text;
}

std::string ResourcesText(const ClusterPlan& plan) {
  std::string text;
  for (const PlannedResource& resource : plan.resources) {
    std::vector<std::string> fields;
    if (resource.is_real) fields.emplace_back("agent: real");
    if (resource.host >= 0) fields.push_back("host: " + SetText(plan, Only(resource.host)));
    if (resource.runs_on) fields.push_back("runs_on: " + Flow(NamesInSet(plan, *resource.runs_on)));
    if (resource.promoted_on)
      fields.push_back("promoted_on: " + Flow(NamesInSet(plan, *resource.promoted_on)));
    if (resource.longest_outage)
      fields.push_back("longest_outage: " + FormatDuration(*resource.longest_outage));
    if (!fields.empty())
      text += fmt::format("  {}: {{{}}}\n", Scalar(resource.id), fmt::join(fields, ", "));
  }
  return text.empty() ? text : "resources:\n" + text;
}

}  // namespace

std::string FormatScalar(std::string_view text) { return Scalar(text); }

std::string FormatDetails(const ClusterPlan& plan, const ClusterStep& step) {
  const std::string value = ValueText(step);
  const std::string nodes =
      step.parts.empty() ? SetText(plan, step.nodes) : PartsText(plan, step.parts);
  std::string text = value.empty() ? nodes : value;
  if (!value.empty() && step.nodes != 0) text += ", on: " + nodes;
  if (step.others != 0)
    text += (step.one_way ? ", from: " : ", and: ") + SetText(plan, step.others);
  if (step.ring >= 0) text += fmt::format(", ring: {}", step.ring);
  if (step.verb == Verb::kFreeze || step.verb == Verb::kPause) {
    text += ", for: " + FormatDuration(step.value);
  }
  if (step.verb == Verb::kClock) {
    text += (step.value < 0 ? ", by: -" : ", by: ") + FormatDuration(std::abs(step.value));
  }
  if (!step.operation.empty()) text += ", operation: " + step.operation;
  if (step.verb == Verb::kSlow) text += ", by: " + FormatDuration(step.value);
  if (step.loses_unsynced) text += ", unsynced: lost";
  if (step.by_cpg_leave) text += ", by: cpg_leave";
  if (step.size != 0) text += fmt::format(", size: {}", step.size);
  if (step.verb == Verb::kStart && !step.text.empty()) text += ", corosync: " + Scalar(step.text);
  if (step.build >= 0) text += step.build == 0 ? ", build: first" : ", build: other";
  if (!step.prints.empty()) text += ", prints: " + Scalar(step.prints);
  if (step.status >= 0) text += fmt::format(", status: {}", step.status);
  return text;
}

std::string FormatClusterPlan(const ClusterPlan& plan) {
  std::string text = "cmapsim: 1\n";
  const auto add = [&](bool wanted, std::string_view name, std::string_view value) {
    if (wanted) text += fmt::format("{}: {}\n", name, value);
  };
  add(plan.configuration.empty(), "nodes", NodesText(plan, true));
  add(!plan.configuration.empty(), "configuration", Scalar(plan.configuration));
  add(plan.members() != plan.all(), "hosts", NodesText(plan, false));
  if (!plan.corosync.empty()) text += "corosync: " + SectionsText(plan.corosync);
  add(!plan.cib.empty(), "cib", Scalar(plan.cib));
  text += ResourcesText(plan);
  add(plan.refuses_sbd, "sbd", "false");
  if (!plan.sbd.empty()) text += "sbd:\n";
  for (const PlannedKey& variable : plan.sbd) {
    const bool is_plain = variable.key.find_first_of(" :#\"") == std::string::npos;
    text += "  " + (is_plain ? variable.key : Scalar(variable.key)) + ": " +
            Scalar(variable.value) + "\n";
  }
  add(!plan.disks.empty(), "disks", Scalars(plan.disks));
  add(plan.boot != kUsualBoot, "boot",
      plan.boot == kNeverBoots ? "never" : FormatDuration(plan.boot));
  add(plan.watchdog != 0, "watchdog", FormatDuration(plan.watchdog));
  add(plan.rings != 1, "rings", std::to_string(plan.rings));
  add(plan.latency != kUsualLatency, "latency", FormatDuration(plan.latency));
  add(plan.jitter != 0, "jitter", FormatDuration(plan.jitter));
  add(plan.ordered, "ordered", "true");
  add(plan.loss != 0, "loss", ShareText(plan.loss));
  add(plan.turns != 0, "turns", ShareText(plan.turns));
  add(plan.seed != 1, "seed", std::to_string(plan.seed));
  add(plan.talk != (plan.cib.empty() ? Talk::kLittle : Talk::kNone), "talk",
      kTalkNames[static_cast<size_t>(plan.talk)]);
  if (!plan.keys.empty()) text += "keys:\n";
  for (const PlannedKey& key : plan.keys) {
    std::string escaped;
    AppendEscaped(key.key, escaped);
    text += fmt::format("  - {{key: {}, value: {}}}\n", Scalar(escaped), Scalar(key.value));
  }
  const auto files = FileEntries(plan);
  if (!files.empty()) text += "files:\n";
  for (const auto& [path, entries] : files)
    text += "  " + Scalar(path) + ": " + Flow(entries) + "\n";
  add(!plan.shared.empty(), "shared", Scalars(plan.shared));
  add(!plan.programs.empty(), "programs", Scalars(plan.programs));
  add(!plan.oracles.empty(), "oracles", Scalars(plan.oracles));
  add(!plan.once.empty(), "once", Scalars(plan.once));
  add(!plan.allow.empty(), "allow", Scalars(plan.allow));
  if (!plan.steps.empty()) text += "steps:\n";
  for (const ClusterStep& step : plan.steps) {
    text += "  - {" + MomentText(plan, step).append(kVerbNames[static_cast<size_t>(step.verb)]) +
            ": " + FormatDetails(plan, step) + "}\n";
  }
  add(plan.until != 0, "until", FormatDuration(plan.until));
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
