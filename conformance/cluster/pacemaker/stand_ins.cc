#include "conformance/cluster/pacemaker/stand_ins.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <set>
#include <utility>

#include "conformance/cluster/pacemaker/missing_parts.h"
#include "conformance/cluster/pacemaker/node_attributes.h"
#include "sim/cluster/plan/stand_in_rows.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kHidden = "hidden";

// Finds the secrets in "pass=secret", "Password=secret;" and "user:secret@host".
std::vector<std::string> SecretsWithin(std::string_view value) {
  constexpr std::string_view kEnds = " \t\n,;&'\"";
  std::vector<std::string> secrets;
  while (!value.empty()) {
    std::string_view word = TakeTo(value, kEnds);
    const std::string name = LowerCase(word.substr(0, word.find('=')));
    const bool is_named =
        name.size() < word.size() &&
        std::ranges::any_of(std::array{"pass", "pwd", "secret", "token"},
                            [&](auto sign) { return name.find(sign) != name.npos; });
    // In `password="x"` the quote has ended the word, so the secret is the text that follows.
    if (is_named)
      secrets.emplace_back(word.ends_with('=') ? TakeTo(value, "'\"")
                                               : word.substr(name.size() + 1));
    if (const size_t scheme = word.find("://"); scheme != word.npos) word.remove_prefix(scheme + 3);
    const size_t colon = word.find(':');
    const size_t at = word.rfind('@');
    if (at != word.npos && colon < at) secrets.emplace_back(word.substr(colon + 1, at - colon - 1));
  }
  std::erase(secrets, "");
  return secrets;
}

bool LooksSecret(std::string_view name, std::string_view value) {
  constexpr std::string_view kSigns[] = {"pass", "pwd",  "secret",     "token",
                                         "key",  "auth", "credential", "community"};
  const std::string lower = LowerCase(name);
  const auto is_in = [&](std::string_view sign) { return lower.find(sign) != lower.npos; };
  const size_t scheme = value.find("://");
  return std::ranges::any_of(kSigns, is_in) || value.find("passw") != value.npos ||
         (scheme != value.npos && value.find('@', scheme) != value.npos) ||
         !SecretsWithin(value).empty();
}

// Escapes the text as pacemaker's tools do. Only some versions escape the apostrophe.
std::string EscapedForXml(std::string_view text, bool with_apostrophe) {
  std::string escaped;
  for (const char c : text) {
    escaped += c == '&'                       ? "&amp;"
               : c == '<'                     ? "&lt;"
               : c == '>'                     ? "&gt;"
               : c == '"'                     ? "&quot;"
               : c == '\'' && with_apostrophe ? "&apos;"
                                              : std::string(1, c);
  }
  return escaped;
}

bool StandInNeedsParameter(const PlannedResource& resource, std::string_view name) {
  constexpr std::string_view kOfFencing[] = {"delay",           "action",   "provides",
                                             "stonith-timeout", "devices",  "ping_targets",
                                             "timeout",         "priority", "ping_maxfail"};
  // CIBs of pacemaker 1 have these meta attributes among the parameters.
  constexpr std::string_view kOfPacemaker[] = {"target-role", "is-managed", "resource-stickiness"};
  if (resource.agent == "stonith:fence_cmapsim") return !LooksSecret(name, {});
  if (resource.is_fence_device()) return name.starts_with("pcmk_") || IsListed(name, kOfFencing);
  const StandInRow* const row = FindStandIn(resource.agent);
  return IsListed(name, kOfPacemaker) ||
         (row != nullptr && IsListed(name, SplitAt(row->parameters, ' ')));
}

class CibRewriter {
 public:
  CibRewriter(const ClusterPlan& plan, XmlElement& root) : plan_(plan), root_(root) {}

  std::vector<std::string> Rewrite() {
    root_.ForEach([&](XmlElement& element) {
      element.Remove("description");
      std::erase_if(element.children,
                    [](const XmlElement& child) { return child.name == "alerts"; });
      for (const char* const name : {"attribute", "node-attribute", "score-attribute"})
        in_constraints_.insert(element.Get(name));
      if (element.Get("value-source") == "param") in_rules_.insert(element.Get("value"));
    });
    const std::vector<Agent> before = Agents();
    RewriteElement(root_, nullptr);
    RewriteAgentExpressions(before, Agents());
    std::ranges::stable_sort(secrets_, std::greater(), &std::string::size);
    return std::move(secrets_);
  }

 private:
  std::string NewId() { return "cmapsim-" + std::to_string(++ids_); }

  // The attributes class, provider and type, of a primitive or of an <rsc_expression>.
  using Agent = std::vector<std::pair<std::string, std::string>>;
  static Agent AgentIn(const XmlElement& element) {
    Agent agent;
    for (const char* const name : {"class", "provider", "type"}) {
      if (!element.Get(name).empty()) agent.emplace_back(name, element.Get(name));
    }
    return agent;
  }
  [[nodiscard]] std::vector<Agent> Agents() const {
    std::vector<Agent> agents;
    for (const XmlElement* const primitive : root_.All("primitive"))
      agents.push_back(AgentIn(*primitive));
    return agents;
  }

  // An expression that selects agents becomes a rule that selects their stand-ins. That rule cannot
  // distinguish fence agents, or agents of the same type, because they share a stand-in.
  void RewriteAgentExpressions(const std::vector<Agent>& before, const std::vector<Agent>& after) {
    std::vector<XmlElement*> expressions;
    root_.ForEach([&](XmlElement& one) {
      if (one.name == "rsc_expression") expressions.push_back(&one);
    });
    for (XmlElement* const expression : expressions) {
      const Agent wanted = AgentIn(*expression);
      std::set<Agent> selected = {{{"type", "cmapsim-none"}}};
      for (size_t i = 0; i < before.size(); ++i) {
        if (std::ranges::includes(before[i], wanted)) selected.insert(after[i]);
      }
      if (wanted.empty()) continue;
      *expression = {
          "rule", {{"id", NewId()}, {"score", "0"}, {"boolean-op", "or"}}, {}, expression->line};
      for (const Agent& agent : selected)
        expression->children.emplace_back(XmlElement{"rsc_expression", agent}).Set("id", NewId());
    }
  }

  // The resource to which the element's parameters belong. In a group, a member that keeps its real
  // agent is preferred.
  const PlannedResource* OwnerOf(const XmlElement& element, const PlannedResource* outer) const {
    static const PlannedResource nobody;  // the owner for a template, which is no resource
    if (element.name == "template") return &nobody;
    const bool is_resource = element.name == "primitive" || element.name == "group" ||
                             element.name == "clone" || element.name == "master";
    if (!is_resource) return outer;
    const PlannedResource* owner = nullptr;
    for (const PlannedResource& resource : plan_.resources) {
      if (resource.IsNamedBy(element.Get("id")) && (owner == nullptr || resource.is_real))
        owner = &resource;
    }
    return owner;
  }

  void RewriteElement(XmlElement& element, const PlannedResource* outer) {
    const PlannedResource* const owner = OwnerOf(element, outer);
    std::vector<std::pair<std::string, std::string>> added;
    if (element.name == "primitive" && owner != nullptr && !KeepsItsFenceAgent(*owner))
      added = ReplaceAgent(element, *owner);
    for (XmlElement& child : element.children) {
      if (child.name != "nvpair") {
        RewriteElement(child, owner);
      } else if (element.name != "utilization") {
        HideUnneededValue(child, element.name == "instance_attributes" ? owner : nullptr);
      }
    }
    if (added.empty()) return;
    XmlElement set = {"instance_attributes", {{"id", NewId()}, {"score", "INFINITY"}}};
    for (const auto& [name, value] : added)
      set.children.push_back({"nvpair", {{"id", NewId()}, {"name", name}, {"value", value}}});
    element.children.push_back(std::move(set));
  }

  void HideUnneededValue(XmlElement& pair, const PlannedResource* owner) {
    const std::string name = pair.Get("name");
    const std::string value = pair.Get("value");
    if (value.empty() || value == kHidden) return;
    const bool is_secret = LooksSecret(name, value);
    const bool is_needed =
        owner != nullptr
            ? owner->is_real || KeepsItsFenceAgent(*owner) || StandInNeedsParameter(*owner, name) ||
                  (!is_secret && in_rules_.contains(name))
            : !is_secret || in_constraints_.contains(name) || name.starts_with("master-");
    if (!is_needed) return pair.Set("value", std::string(kHidden));
    if (!is_secret || owner == nullptr || !owner->is_real) return;
    // Output may show only one line or part of the secret, or escape it for XML. So each of these
    // forms is a secret too.
    const std::string all = fmt::format("{}\n{}", value, fmt::join(SecretsWithin(value), "\n"));
    for (std::string_view lines = all; !lines.empty();) {
      const std::string line(TakeTo(lines, "\n"));
      if (line.empty()) continue;
      secrets_.push_back(line);
      for (const bool with_apostrophe : {false, true})
        AddIfNew(EscapedForXml(line, with_apostrophe), secrets_);
    }
  }

  // Returns the parameters that the new agent needs beside the old ones.
  static std::vector<std::pair<std::string, std::string>> ReplaceAgent(
      XmlElement& primitive, const PlannedResource& resource) {
    if (!resource.is_fence_device()) {
      primitive.Set("class", "ocf");
      primitive.Set("provider", "cmapsim");
      primitive.Set("type", StandInName(resource.agent));
      return {};
    }
    std::vector<std::pair<std::string, std::string>> added = {{"resource", resource.id}};
    if (resource.agent == "stonith:fence_cmapsim") return added;
    const auto given = [&](std::string_view name) {
      return ValueInSets(primitive, "instance_attributes", name);
    };
    const std::string method(MethodOfFenceAgent(resource.agent));
    primitive.Set("type", method == "storage" ? "fence_cmapsim_storage" : "fence_cmapsim");
    // Set all parameters of the stand-in, because the user's agent may use the same names.
    added.insert(added.end(), {{"method", method},
                               {"host", ""},
                               {"duration", std::to_string(kPowerSwitchTime / kSecond)},
                               {"fails", ""}});
    const bool has_hosts = !(given("pcmk_host_list") + given("pcmk_host_map")).empty();
    if (has_hosts && given("pcmk_host_check") != "none")
      added.emplace_back("pcmk_host_check", "static-list");
    // The agents of Linux-HA name their nodes in these parameters, so use them as the host list.
    const std::string hosts = given("hostname") + given("hostlist");
    if (!has_hosts && !hosts.empty() && !resource.agent.starts_with("stonith:fence_"))
      added.emplace_back("pcmk_host_list", hosts);
    return added;
  }

  const ClusterPlan& plan_;
  XmlElement& root_;
  std::set<std::string> in_constraints_;  // names of node attributes
  std::set<std::string> in_rules_;        // names of parameters
  std::vector<std::string> secrets_;
  int ids_ = 0;
};

}  // namespace

SimulatedCib WithStandIns(Cib cib, const ClusterPlan& plan, const std::string& schema,
                          const std::map<std::string, uint32_t>& ids) {
  // Set only these attributes: pacemaker writes the others, and refuses a newer feature set.
  cib.root.attributes = {
      {"validate-with", schema}, {"admin_epoch", "0"}, {"epoch", "1"}, {"num_updates", "0"}};
  cib.root.children.push_back({"status"});
  AddNodeAttributes(plan, cib);
  AddNewerNames(cib.root);
  cib.root.ForEach([&](XmlElement& element) {
    const auto found = ids.find(element.Get("uname"));
    if (element.name == "node" && found != ids.end())
      element.Set("id", std::to_string(found->second));
  });
  std::vector<std::string> secrets = CibRewriter(plan, cib.root).Rewrite();
  return {FormatXml(cib.root), std::move(secrets)};
}

std::vector<std::string> NotesOnReplacing(const ClusterPlan& plan) {
  std::vector<std::string> notes;
  for (const bool of_fencing : {true, false}) {
    std::vector<std::string> replaced;
    for (const PlannedResource& resource : plan.resources) {
      if (resource.is_fence_device() != of_fencing || resource.is_real ||
          KeepsItsFenceAgent(resource) || resource.agent == "stonith:fence_cmapsim") {
        continue;
      }
      const size_t begin = of_fencing ? resource.agent.find(':') + 1 : 0;
      replaced.push_back(resource.id + " (" + resource.agent.substr(begin) + ")");
    }
    if (replaced.empty()) continue;
    notes.push_back(fmt::format("{} the agents of {}",
                                of_fencing ? "fence_cmapsim replaces" : "stand-ins replace",
                                fmt::join(replaced, ", ")));
  }
  const auto is_in_its_node = [](const PlannedResource& device) {
    return IsAgentOfBoard(device.agent) && device.host < 0 && !device.is_real;
  };
  if (const auto device = std::ranges::find_if(plan.resources, is_in_its_node);
      device != plan.resources.end()) {
    notes.push_back(fmt::format(
        "simulated fence devices respond even if their node is dead; to model a device that loses "
        "power together with its node, use a plan with `resources: {{{}: {{host: NODE}}}}`",
        device->id));
  }
  return notes;
}

std::vector<std::string> NotesOnStandIns(const Cib& cib, const ClusterPlan& plan) {
  std::vector<std::string> notes;
  XmlElement root = cib.root;
  root.ForEach([&](const XmlElement& element) {
    const PlannedResource* const device =
        element.name == "primitive" ? plan.FindResource(element.Get("id")) : nullptr;
    if (device == nullptr || MethodOfFenceAgent(device->agent) != "power" ||
        KeepsItsFenceAgent(*device) || device->agent == "stonith:fence_cmapsim") {
      return;
    }
    for (const std::string_view name : kHostListParameters) {
      if (!ValueInSets(element, "instance_attributes", name).empty()) return;
    }
    notes.push_back(
        fmt::format("{}:{}: {} has no pcmk_host_list, so the simulation lets it fence any node; if "
                    "the real device controls only one machine, it fences that machine no matter "
                    "which node pacemaker asks for",
                    cib.file, element.line, device->id));
  });
  std::vector<std::string> assumed;
  for (const PlannedResource& resource : plan.resources) {
    if (HasAssumedScores(resource)) assumed.push_back(resource.id);
    const StandInRow* const row = resource.is_real ? nullptr : FindStandIn(resource.agent);
    if (row == nullptr || row->kind != StandInRow::kHana) continue;
    notes.push_back(
        "the simulated takeovers of " + resource.id +
        " assume that each site is one node, and that a secondary is in sync as soon as it runs");
  }
  if (!assumed.empty()) {
    notes.push_back("the promotion scores of " + Few(assumed, 5) +
                    " are guessed, so your cluster may promote different nodes; to specify the "
                    "scores, set `scores` in a plan");
  }
  if (std::ranges::any_of(plan.resources,
                          [](auto& one) { return MethodOfFenceAgent(one.agent) == "storage"; })) {
    notes.push_back(
        fmt::format("when a node is fenced from the shared storage, only resources with these "
                    "agents are assumed to fail: {}",
                    fmt::join(kAgentsOfStorage, ", ")));
  }
  if (const auto rules = cib.root.All("expression", "attribute", "#is_dc"); !rules.empty()) {
    notes.push_back(
        fmt::format("{}:{}: a rule depends on which node is the DC, and your cluster may elect a "
                    "different one; to choose the DC, set `first` in a plan",
                    cib.file, rules[0]->line));
  }
  const XmlElement* const alerts = cib.root.Child("configuration")->Child("alerts");
  if (alerts != nullptr && !alerts->children.empty())
    notes.emplace_back("the CIB's alerts are ignored");
  for (const CibNode& node : StaleNodesOf(plan, cib)) {
    notes.push_back(fmt::format(
        "{}:{}: the node {} is not in corosync's nodelist, so pacemaker treats it as lost",
        cib.file, node.line, node.name));
  }
  return notes;
}

std::string WithoutSecrets(std::string text, const std::vector<std::string>& secrets) {
  const auto is_in_word = [&](size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  constexpr size_t kDistinct = 6;  // a shorter secret is hidden only where it is a whole word
  for (const std::string& secret : secrets) {
    for (size_t at = text.find(secret); at != text.npos; at = text.find(secret, at + 1)) {
      if (secret.size() < kDistinct && (is_in_word(at - 1) || is_in_word(at + secret.size())))
        continue;
      text.replace(at, secret.size(), kHidden);
      at += kHidden.size() - 1;
    }
  }
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
