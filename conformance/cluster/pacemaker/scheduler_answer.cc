#include "conformance/cluster/pacemaker/scheduler_answer.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/cluster/pacemaker/cib.h"
#include "sim/cluster/plan/services.h"
#include "sim/cluster/trace/events.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr int kInfiniteScore = 1'000'000;

int ScoreIn(const std::string& text) {
  if (text.ends_with("INFINITY")) return text.starts_with('-') ? -kInfiniteScore : kInfiniteScore;
  return std::clamp(ParseNumber<int>(text).value_or(0), -kInfiniteScore, kInfiniteScore);
}

bool FindPrimitive(const XmlElement& element, const std::string& id,
                   std::vector<const XmlElement*>& path) {
  const auto has_it = [&](const XmlElement& child) { return FindPrimitive(child, id, path); };
  const bool found = element.name == "primitive" ? element.Get("id") == id
                                                 : std::ranges::any_of(element.children, has_it);
  if (found && !element.Get("id").empty()) path.push_back(&element);
  return found;
}

bool IsInPath(const std::vector<const XmlElement*>& path, const std::string& id) {
  return std::ranges::any_of(path, [&](const XmlElement* one) { return one->Get("id") == id; });
}

// Whether a meta attribute keeps pacemaker from starting, or promoting, its resource.
bool PreventsStart(const XmlElement& pair, bool promoted) {
  const std::string name = pair.Get("name");
  const std::string value = LowerCase(pair.Get("value"));
  if (name == "target-role")
    return value == "stopped" || (promoted && (value == "unpromoted" || value == "slave"));
  return name == (IsTrueInCib(value) ? "maintenance" : "is-managed") && value != "default";
}

// The operation that a <failure> names. Empty: the failure is of another resource.
std::string FailedOperationOf(const XmlElement& failure, const std::string& id) {
  const std::string task = failure.Get("task");
  const std::string key = failure.Get("op_key");
  if (ResourceOfInstance(key.substr(0, key.rfind("_" + task + "_"))) != id) return {};
  return task == "asyncmon" ? "monitor" : task;
}

// Whether the location or rule depends on a node attribute, which a failover may change.
bool ReadsAttribute(const XmlElement& constraints, const std::string& id) {
  return std::ranges::any_of(constraints.children, [&](const XmlElement& one) {
    return (one.Get("id") == id || !one.All("rule", "id", id).empty()) &&
           one.All("expression").size() > one.All("expression", "attribute", "#uname").size();
  });
}

std::string WithId(const std::string& sentence, const std::string& id) {
  return id.empty() ? sentence : sentence + " (" + id + ")";
}

}  // namespace

SchedulerAnswer::SchedulerAnswer(const std::string& output) {
  const auto all = ParseXml("<all>" + output + "</all>", {});
  if (!all || all->children.empty()) return;
  const XmlElement& simulation = all->children[0];
  if (all->children.size() > 1 && all->children[1].name != "configuration")
    status_ = all->children[1];
  if (const XmlElement* const given = all->Child("configuration"))
    ResolveReferences(configuration_ = *given);
  if (const XmlElement* const given = configuration_.Child("constraints")) constraints_ = *given;
  for (const XmlElement* const node : simulation.All("node", "online", "true"))
    online_.emplace(node->Get("name"), *node);
  for (const XmlElement* const action : simulation.All("rsc_action", "blocked", "")) {
    constexpr std::string_view kStarting[] = {"start", "move", "recover", "promote"};
    if (IsListed(action->Get("action"), kStarting))
      starts_.insert(ResourceOfInstance(action->Get("resource")));
  }
  for (const XmlElement* const action : simulation.All("node_action")) {
    const std::string task = action->Get("task");
    if (task.starts_with("Fence") && task != "Fence (on)") fences_.insert(action->Get("node"));
  }
  for (const XmlElement* const resources : simulation.All("resources")) {
    for (const bool promoted : {false, true}) ReadPlaces(*resources, promoted);
  }
}

// A group runs where its last member does.
std::set<std::string> SchedulerAnswer::ReadPlaces(const XmlElement& resource, bool promoted) {
  std::set<std::string> nodes;
  for (const XmlElement& child : resource.children) {
    if (resource.name == "group") nodes.clear();
    if (child.name != "node") {
      nodes.merge(ReadPlaces(child, promoted));
    } else if (online_.contains(child.Get("name")) &&
               (!promoted || IsPromotedRole(resource.Get("role")))) {
      nodes.insert(child.Get("name"));
    }
  }
  places_[{ResourceOfInstance(resource.Get("id")), promoted}].insert(nodes.begin(), nodes.end());
  return nodes;
}

std::set<std::string> SchedulerAnswer::NodesOf(const std::string& id, bool promoted) const {
  return places_.contains({id, promoted}) ? places_.at({id, promoted}) : std::set<std::string>();
}

bool SchedulerAnswer::IsEnabled(const std::string& id) const {
  Path path;
  return FindPrimitive(configuration_, id, path) && ReasonInAttributes(path, false).first.empty();
}

std::optional<bool> SchedulerAnswer::HasFailed(const std::string& id,
                                               const std::string& operation) const {
  if (status_.Child("nodes") == nullptr) return std::nullopt;
  if (operation.empty()) {
    return std::ranges::any_of(status_.All("resource_history", "id", id),
                               [](auto* one) { return ScoreIn(one->Get("fail-count")) > 0; });
  }
  return std::ranges::any_of(status_.All("failure"), [&](const XmlElement* one) {
    return FailedOperationOf(*one, id) == operation;
  });
}

bool SchedulerAnswer::Excludes(const std::string& id, const std::string& node) const {
  Path path;
  if (!FindPrimitive(configuration_, id, path)) return !configuration_.children.empty();
  return !ReasonInAttributes(path, false).first.empty() ||
         (online_.contains(node) && !ReasonInSettings(path, node, false).first.empty());
}

std::string SchedulerAnswer::LacksLocation(const Path& path, const std::string& node) const {
  std::string opt_in = IdOfProperty("symmetric-cluster", "false");
  const auto may_allow = [&](const XmlElement& one) {
    const std::string id = one.Get("rsc");
    return one.name == "rsc_location" && (one.Get("node").empty() || one.Get("node") == node) &&
           (id.empty() || IsInPath(path, id) || !path.back()->All("primitive", "id", id).empty());
  };
  return opt_in.empty() || std::ranges::any_of(constraints_.children, may_allow) ? "" : opt_in;
}

std::set<std::string> SchedulerAnswer::PossibleNodes(const std::string& id, bool promoted) const {
  std::set<std::string> nodes;
  for (const auto& [name, node] : online_) nodes.insert(name);
  // The list grows by the members and the mandatory colocations of each entry.
  std::vector<std::pair<std::string, bool>> needed = {{id, promoted}};
  for (size_t i = 0; i < needed.size(); ++i) {
    const std::string next = needed[i].first;
    const bool as_promoted = needed[i].second;
    Path path;
    if (!FindPrimitive(configuration_, next, path)) {
      for (const char* const kind : {"group", "clone", "master"}) {
        for (const XmlElement* const outer : configuration_.All(kind, "id", next)) {
          for (const XmlElement* const member : outer->All("primitive"))
            AddIfNew(std::pair(member->Get("id"), as_promoted), needed);
        }
      }
      continue;
    }
    std::erase_if(nodes, [&](const std::string& node) {
      const auto [reason, of] = ReasonInSettings(path, node, as_promoted);
      return (!reason.empty() && !ReadsAttribute(constraints_, of)) ||
             !(ReachedThreshold(path, node) + LacksLocation(path, node)).empty();
    });
    for (const XmlElement* const one : constraints_.All("rsc_colocation", "node-attribute", "")) {
      if (IsInPath(path, one->Get("rsc")) && ScoreIn(one->Get("score")) == kInfiniteScore &&
          (as_promoted || !IsPromotedRole(one->Get("rsc-role"))))
        AddIfNew(std::pair(one->Get("with-rsc"), IsPromotedRole(one->Get("with-rsc-role"))),
                 needed);
    }
  }
  return nodes;
}

// The id of the nvpair that sets the property, or else its name. Empty: it has another value.
std::string SchedulerAnswer::IdOfProperty(const std::string& name, const std::string& value) const {
  if (status_.All("cluster_options", name, value).empty()) return {};
  const auto pairs = configuration_.All("nvpair", "name", name);
  return pairs.empty() ? name : pairs[0]->Get("id");
}

bool SchedulerAnswer::LacksFenceDevice() const {
  const auto is_true = [](const XmlElement* pair) { return IsTrueInCib(pair->Get("value")); };
  return is_whole() && NeedsFencing() &&
         configuration_.All("primitive", "class", "stonith").empty() &&
         std::ranges::none_of(configuration_.All("nvpair", "name", "have-watchdog"), is_true);
}

std::string SchedulerAnswer::WhyAllStopped() const {
  for (const std::string name : {"maintenance-mode", "stop-all-resources"}) {
    if (const std::string id = IdOfProperty(name, "true"); !id.empty())
      return WithId("the CIB sets " + name, id);
  }
  return {};
}

// pacemaker does not start an unmanaged group, even if its members say that they are managed.
std::string SchedulerAnswer::WhyUnmanaged(const std::string& id) const {
  Path path;
  FindPrimitive(configuration_, id, path);
  for (bool is_own = true; !path.empty(); path.erase(path.begin()), is_own = false) {
    for (const XmlElement* const pair : MetaAttributesOf(is_own ? path : Path{path[0]})) {
      // Ignore `rsc_defaults` for a group, because they apply only to its members.
      const bool applies = is_own || !path[0]->All("nvpair", "id", pair->Get("id")).empty();
      if (!applies || pair->Get("name") == "target-role" || !PreventsStart(*pair, false)) continue;
      return WithId(
          fmt::format("it is unmanaged, because {} has {}={}", is_own ? "it" : path[0]->Get("id"),
                      pair->Get("name"), pair->Get("value")),
          pair->Get("id"));
    }
  }
  return {};
}

SchedulerAnswer::Path SchedulerAnswer::MetaAttributesOf(Path path) const {
  if (const XmlElement* const defaults = configuration_.Child("rsc_defaults"))
    path.push_back(defaults);
  Path pairs;
  std::set<std::string> names;  // an inner attribute overrides an outer one
  for (const XmlElement* const element : path) {
    for (const XmlElement& set : element->children) {
      for (const XmlElement& pair : set.children) {
        if (set.name == "meta_attributes" && set.Child("rule") == nullptr &&
            names.insert(pair.Get("name")).second)
          pairs.push_back(&pair);
      }
    }
  }
  return pairs;
}

SchedulerAnswer::StopReason SchedulerAnswer::ReasonInAttributes(const Path& path,
                                                                bool promoted) const {
  for (const XmlElement* const pair : MetaAttributesOf(path)) {
    if (PreventsStart(*pair, promoted))
      return {"it has " + pair->Get("name") + "=" + pair->Get("value"), pair->Get("id")};
  }
  return {};
}

SchedulerAnswer::StopReason SchedulerAnswer::ClusterWideStopReason(const Path& path,
                                                                   bool promoted) const {
  if (StopReason reason = ReasonInAttributes(path, promoted); !reason.first.empty()) return reason;
  for (const std::string response : {"stop", "block", "ignore"}) {
    for (const XmlElement* const operation : path[0]->All("op", "on-fail", response)) {
      if (HasFailed(path[0]->Get("id"), operation->Get("name")).value_or(false))
        return {"it failed with on-fail=" + response, operation->Get("id")};
    }
  }
  for (const XmlElement& one : constraints_.children) {
    if (one.name != "rsc_ticket" || !IsInPath(path, one.Get("rsc")) ||
        promoted != IsPromotedRole(one.Get("rsc-role")))
      continue;
    const auto tickets = status_.All("ticket", "id", one.Get("ticket"));
    if (tickets.empty() ? status_.Child("nodes") != nullptr
                        : tickets[0]->Get("status") != "granted")
      return {"the ticket " + one.Get("ticket") + " is not granted", one.Get("id")};
  }
  return {};
}

SchedulerAnswer::StopReason SchedulerAnswer::ReasonInSettings(const Path& path,
                                                              const std::string& node,
                                                              bool promoted) const {
  if (online_.at(node).Get("standby_onfail") == "true") {
    const Path operations = configuration_.All("op", "on-fail", "standby");
    return {"a failure activated standby mode",
            operations.size() == 1 ? operations[0]->Get("id") : "on-fail"};
  }
  for (const std::string mode : {"standby", "maintenance"}) {
    if (online_.at(node).Get(mode) != "true") continue;
    const auto nodes = configuration_.All("node", "uname", node);
    const Path pairs = nodes.empty() ? Path() : nodes[0]->All("nvpair", "name", mode);
    return {mode + " is set", pairs.empty() ? "" : pairs[0]->Get("id")};
  }
  for (const XmlElement* const ban : status_.All("ban", "node", node)) {
    const std::string banned = ban->Get("resource");
    if (ScoreIn(ban->Get("weight")) != -kInfiniteScore ||
        (!promoted && ban->Get("promoted-only") == "true"))
      continue;
    if (IsInPath(path, banned)) return {"it is banned", ban->Get("id")};
    if (!path.back()->All("primitive", "id", banned).empty())
      return {"its group member " + banned + " is banned", ban->Get("id")};
  }
  return {};
}

SchedulerAnswer::StopReason SchedulerAnswer::ReasonOnNode(const Path& path, const std::string& node,
                                                          bool promoted) const {
  if (StopReason reason = ReasonInSettings(path, node, promoted); !reason.first.empty())
    return reason;
  if (const std::string setting = ReachedThreshold(path, node); !setting.empty())
    return {"it failed", setting};
  return ReasonInOtherResources(path, node, promoted);
}

std::string SchedulerAnswer::ReachedThreshold(const Path& path, const std::string& node) const {
  for (const XmlElement* const history : status_.All("node", "name", node)) {
    for (const XmlElement* const own : history->All("resource_history")) {
      const int failures = ScoreIn(own->Get("fail-count"));
      const int most = ScoreIn(own->Get("migration-threshold"));
      if (ResourceOfInstance(own->Get("id")) != path[0]->Get("id") || most <= 0 || failures < most)
        continue;
      if (failures == kInfiniteScore) return "start-failure-is-fatal";
      for (const XmlElement* const pair : MetaAttributesOf(path)) {
        if (pair->Get("name") == "migration-threshold") return pair->Get("id");
      }
      return "migration-threshold";
    }
  }
  return {};
}

std::string SchedulerAnswer::OnFailPolicyOf(const Path& path, const std::string& operation,
                                            Nanos interval) const {
  Path places = path[0]->All("op", "name", operation);
  std::erase_if(places, [&](const XmlElement* one) {
    return interval != 0 && ParseInterval(one->Get("interval")) != interval;
  });
  if (const XmlElement* const defaults = configuration_.Child("op_defaults"))
    places.push_back(defaults);
  for (const XmlElement* const place : places) {
    std::string response =
        place->Get("on-fail") + ValueInSets(*place, "meta_attributes", "on-fail");
    if (!response.empty()) return response;
  }
  return {};
}

SchedulerAnswer::Lasting SchedulerAnswer::WhyCleanupIsNeeded(const std::string& id,
                                                             const std::string& node) const {
  Path path;
  if (!online_.contains(node) || !FindPrimitive(configuration_, id, path)) return {};
  if (!(WhyAllStopped() + WhyUnmanaged(id)).empty()) return {};  // a cleanup would not start it
  for (const XmlElement* const one : status_.All("resource", "failed", "true")) {
    if (ResourceOfInstance(one->Get("id")) == id && one->Get("managed") == "false" &&
        !one->All("node", "name", node).empty())
      return {"pacemaker does not recover it"};
  }
  for (const XmlElement* const pair : MetaAttributesOf(path)) {
    if (pair->Get("name") == "failure-timeout" && ParseInterval(pair->Get("value")) != 0) return {};
  }
  const bool is_missing = !NodesOf(id).contains(node);
  for (const XmlElement* const failure : status_.All("failure", "node", node)) {
    const std::string operation = FailedOperationOf(*failure, id);
    if (operation.empty() || !is_missing) continue;
    const std::string response =
        OnFailPolicyOf(path, operation, ParseInterval(failure->Get("interval") + "ms"));
    if (response == "stop" ||
        (response == "standby" && online_.at(node).Get("standby_onfail") == "true"))
      return {"it failed with on-fail=" + response};
    if (IsHardError(failure->Get("exitcode"), failure->Get("interval")) && !Excludes(id, node))
      return {"its " + operation + " operation returned \"" + failure->Get("exitstatus") + "\"",
              true};
  }
  const std::string setting = ReachedThreshold(path, node);
  if (setting.empty() || Excludes(id, node)) return {};
  return {WithId("its fail count has reached the limit", setting), true};
}

SchedulerAnswer::StopReason SchedulerAnswer::ReasonInOtherResources(const Path& path,
                                                                    const std::string& node,
                                                                    bool promoted) const {
  for (const XmlElement* const member : path.back()->All("primitive")) {
    if (member == path[0]) break;
    if (NodesOf(member->Get("id")).contains(node)) continue;
    const std::string needs = "it depends on " + member->Get("id");
    for (const XmlElement* const one :
         constraints_.All("rsc_colocation", "rsc", path[1]->Get("id"))) {
      if (ScoreIn(one->Get("score")) < 0 &&
          NodesOf(one->Get("with-rsc"), IsPromotedRole(one->Get("with-rsc-role"))).contains(node))
        return {needs + ", which must not run with " + one->Get("with-rsc"), one->Get("id")};
    }
    return {needs + ", which is not running", path[1]->Get("id")};
  }
  for (const XmlElement& one : constraints_.children) {
    const std::string action = one.Get("first-action");
    const std::string then = one.Get("then-action").empty() ? action : one.Get("then-action");
    const bool is_order =
        IsInPath(path, one.Get("then")) &&
        (one.Get("kind").empty() ? one.Get("score") != "0" : one.Get("kind") == "Mandatory") &&
        action != "stop" && action != "demote";
    if (is_order && promoted == (then == "promote") &&
        NodesOf(one.Get("first"), action == "promote").empty())
      return {"it is waiting for " + one.Get("first"), one.Get("id")};
    if (one.name != "rsc_colocation" || !IsInPath(path, one.Get("rsc")) ||
        promoted != IsPromotedRole(one.Get("rsc-role")) || !one.Get("node-attribute").empty())
      continue;
    const bool with_promoted = IsPromotedRole(one.Get("with-rsc-role"));
    const bool is_there = NodesOf(one.Get("with-rsc"), with_promoted).contains(node);
    if (ScoreIn(one.Get("score")) != (is_there ? -kInfiniteScore : kInfiniteScore)) continue;
    return {fmt::format("it must {}run with {}{}, which is {}running", is_there ? "not " : "",
                        with_promoted ? "the promoted " : "", one.Get("with-rsc"),
                        is_there ? "" : "not "),
            one.Get("id")};
  }
  if (const std::string opt_in = LacksLocation(path, node); !opt_in.empty() && !promoted)
    return {"no location constraint allows it to run", opt_in};
  return {"the cause is unknown", {}};
}

std::string SchedulerAnswer::WhyStopped(const std::string& id, bool promoted) const {
  if (std::string why = WhyAllStopped(); !why.empty()) return why;
  if (std::string why = WhyUnmanaged(id); !why.empty()) return why;
  if (Starts(id)) return "pacemaker has not started it yet";
  Path path;
  if (!FindPrimitive(configuration_, id, path))
    return configuration_.children.empty() ? "the cause is unknown" : "it was deleted from the CIB";
  if (const auto [sentence, of] = ClusterWideStopReason(path, promoted); !sentence.empty())
    return WithId(sentence, of);
  InOrder<StopReason, std::string> nodes;
  for (const auto& [node, state] : online_)
    AddListed(nodes[ReasonOnNode(path, node, promoted)], node, " ");
  std::string text;
  for (const auto& [reason, names] : nodes)
    AddListed(text, WithId(reason.first + " on " + names, reason.second));
  for (const XmlElement* const node : status_.All("node", "unclean", "true"))
    AddListed(text, node->Get("name") + " has not been fenced");
  return text;
}

}  // namespace cluster
}  // namespace cmapsim
