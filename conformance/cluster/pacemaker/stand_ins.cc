#include "conformance/cluster/pacemaker/stand_ins.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/cluster/services.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kHidden = "hidden";

bool LooksSecret(std::string_view name, std::string_view value) {
  constexpr std::string_view kSigns[] = {"pass", "pwd",  "secret",     "token",
                                         "key",  "auth", "credential", "community"};
  std::string lower(name);
  for (char& c : lower) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const auto is_in = [&](std::string_view sign) { return lower.find(sign) != lower.npos; };
  const size_t scheme = value.find("://");
  return std::ranges::any_of(kSigns, is_in) || value.find("passw") != value.npos ||
         (scheme != value.npos && value.find('@', scheme) != value.npos);
}

// pacemaker carries these out itself, or they are ours.
bool StaysAsItIs(const PlannedResource& resource) {
  return resource.agent == "stonith:fence_watchdog" || resource.agent == "stonith:fence_nothing" ||
         (resource.is_real && resource.is_fence_device());
}

bool StandInNeeds(const PlannedResource& resource, std::string_view name) {
  constexpr std::string_view kOfFencing[] = {"delay",           "action",  "provides",
                                             "stonith-timeout", "devices", "ping_targets",
                                             "timeout",         "priority"};
  constexpr std::string_view kOfAttributes[] = {
      "name", "host_list", "multiplier", "dampen", "interface", "active_value", "inactive_value"};
  // CIBs of pacemaker 1 have these among the parameters.
  constexpr std::string_view kOfPacemaker[] = {"target-role", "is-managed", "resource-stickiness"};
  constexpr std::string_view kWithAttributes[] = {"ocf:pacemaker:ping", "ocf:heartbeat:ethmonitor",
                                                  "ocf:pacemaker:attribute"};
  const auto has = [](const auto& words, std::string_view word) {
    return std::ranges::count(words, word) != 0;
  };
  if (resource.agent == "stonith:fence_cmapsim") return !LooksSecret(name, {});
  if (resource.is_fence_device()) return name.starts_with("pcmk_") || has(kOfFencing, name);
  return has(kOfPacemaker, name) ||
         (has(kWithAttributes, resource.agent) && has(kOfAttributes, name));
}

class CibRewriter {
 public:
  CibRewriter(const ClusterPlan& plan, XmlElement& root) : plan_(plan), root_(root) {
    root.ForEach([&](const XmlElement& element) {
      if (!element.Get("id").empty()) by_id_.emplace(element.Get("id"), element);
    });
  }

  std::vector<std::string> Rewrite() {
    root_.ForEach([&](XmlElement& element) {
      element.Remove("description");
      std::erase_if(element.children,
                    [](const XmlElement& child) { return child.name == "alerts"; });
      if (element.name == "primitive") CopyShared(element);
    });
    Visit(root_, nullptr);
    return std::move(secrets_);
  }

 private:
  // Each primitive gets parameters of its own, so that it can keep what another one loses.
  void CopyShared(XmlElement& primitive) {
    std::vector<XmlElement> copies;
    const auto kind = by_id_.find(primitive.Get("template"));
    if (kind != by_id_.end()) {
      for (const char* const name : {"class", "provider", "type"}) {
        if (!kind->second.Get(name).empty()) primitive.Set(name, kind->second.Get(name));
      }
      primitive.Remove("template");
      // Constraints may name the template, and then mean its primitives.
      of_template_[kind->first].push_back(primitive.Get("id"));
      for (const XmlElement& child : kind->second.children) Inherit(CopyOf(child), primitive);
    }
    for (XmlElement& set : primitive.children) {
      if (set.name != "instance_attributes") continue;
      Resolve(set);
      for (XmlElement& pair : set.children) Resolve(pair);
    }
  }

  static void Inherit(XmlElement child, XmlElement& primitive) {
    const auto own = std::ranges::find(primitive.children, "operations", &XmlElement::name);
    if (child.name != "operations" || own == primitive.children.end())
      return primitive.children.push_back(std::move(child));
    for (XmlElement& operation : child.children) {
      const auto is_it = [&](const XmlElement& other) {
        return other.Get("name") == operation.Get("name") &&
               other.Get("role") == operation.Get("role");
      };
      if (std::ranges::none_of(own->children, is_it)) own->children.push_back(std::move(operation));
    }
  }

  void Resolve(XmlElement& element) {
    const auto found = by_id_.find(element.Get("id-ref"));
    if (found == by_id_.end()) return;
    const std::string name = element.Get("name");
    element = CopyOf(found->second);
    if (!name.empty()) element.Set("name", name);
  }

  XmlElement CopyOf(XmlElement element) {
    element.ForEach([&](XmlElement& one) {
      one.line = 0;
      one.Remove("description");
      if (!one.Get("id").empty()) one.Set("id", NewId());
    });
    return element;
  }

  std::string NewId() { return "cmapsim-" + std::to_string(++ids_); }

  // `owner`: of the parameters below this element.
  void Visit(XmlElement& element, const PlannedResource* owner) {
    if (element.name == "nvpair") return Hide(element, owner);
    const PlannedResource* const resource =
        element.name == "primitive" ? plan_.FindResource(element.Get("id")) : nullptr;
    std::vector<std::pair<std::string, std::string>> added;
    if (resource != nullptr && !StaysAsItIs(*resource)) added = Replace(element, *resource);
    if (element.name == "configuration") TagTemplates(element);
    for (XmlElement& child : element.children) {
      const bool has_parameters = resource != nullptr && child.name == "instance_attributes";
      Visit(child, has_parameters ? resource : child.name == "nvpair" ? owner : nullptr);
    }
    if (added.empty()) return;
    XmlElement set = {"instance_attributes", {{"id", NewId()}, {"score", "INFINITY"}}};
    for (const auto& [name, value] : added)
      set.children.push_back({"nvpair", {{"id", NewId()}, {"name", name}, {"value", value}}});
    element.children.push_back(std::move(set));
  }

  void TagTemplates(XmlElement& configuration) {
    for (XmlElement& section : configuration.children) {
      std::erase_if(section.children, [&](const XmlElement& child) {
        return child.name == "template" && of_template_.contains(child.Get("id"));
      });
    }
    if (of_template_.empty()) return;
    if (configuration.Child("tags") == nullptr) configuration.children.push_back({"tags"});
    XmlElement& tags = *std::ranges::find(configuration.children, "tags", &XmlElement::name);
    for (const auto& [id, primitives] : of_template_) {
      XmlElement& tag = tags.children.emplace_back(XmlElement{"tag", {{"id", id}}});
      for (const std::string& primitive : primitives)
        tag.children.push_back({"obj_ref", {{"id", primitive}}});
    }
  }

  void Hide(XmlElement& pair, const PlannedResource* owner) {
    const std::string name = pair.Get("name");
    const std::string value = pair.Get("value");
    if (value.empty() || value == kHidden) return;
    const bool is_secret = LooksSecret(name, value);
    if (owner != nullptr && (owner->is_real || StaysAsItIs(*owner))) {
      if (is_secret) secrets_.push_back(value);
    } else if (owner != nullptr ? !StandInNeeds(*owner, name) : is_secret) {
      pair.Set("value", std::string(kHidden));
    }
  }

  // Returns the parameters that the new agent needs beside the old ones.
  static std::vector<std::pair<std::string, std::string>> Replace(XmlElement& primitive,
                                                                  const PlannedResource& resource) {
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
    // The user's agent may have parameters with the names of ours.
    added.insert(added.end(), {{"method", method}, {"host", ""}, {"duration", "1"}, {"fails", ""}});
    const bool has_hosts = !(given("pcmk_host_list") + given("pcmk_host_map")).empty();
    if (has_hosts && given("pcmk_host_check") != "none")
      added.emplace_back("pcmk_host_check", "static-list");
    // The agents of Linux-HA know their nodes by these.
    const std::string hosts = given("hostname") + given("hostlist");
    if (!has_hosts && !hosts.empty() && !resource.agent.starts_with("stonith:fence_"))
      added.emplace_back("pcmk_host_list", hosts);
    return added;
  }

  const ClusterPlan& plan_;
  XmlElement& root_;
  std::map<std::string, XmlElement> by_id_;
  std::map<std::string, std::vector<std::string>> of_template_;
  std::vector<std::string> secrets_;
  int ids_ = 0;
};

}  // namespace

SimulatedCib WithStandIns(Cib cib, const ClusterPlan& plan, const std::string& schema,
                          const std::map<std::string, uint32_t>& ids) {
  // pacemaker writes the others itself. With the feature set of a newer one it would not start.
  cib.root.attributes = {
      {"validate-with", schema}, {"admin_epoch", "0"}, {"epoch", "1"}, {"num_updates", "0"}};
  cib.root.children.push_back({"status"});
  cib.root.ForEach([&](XmlElement& element) {
    const auto found = ids.find(element.Get("uname"));
    if (element.name == "node" && found != ids.end())
      element.Set("id", std::to_string(found->second));
  });
  std::vector<std::string> secrets = CibRewriter(plan, cib.root).Rewrite();
  return {FormatXml(cib.root), std::move(secrets)};
}

std::vector<std::string> NotesOnStandIns(const Cib& cib, const ClusterPlan& plan) {
  std::vector<std::string> notes;
  for (const bool of_fencing : {true, false}) {
    std::vector<std::string> replaced;
    for (const PlannedResource& resource : plan.resources) {
      if (resource.is_fence_device() != of_fencing || resource.is_real || StaysAsItIs(resource) ||
          resource.agent == "stonith:fence_cmapsim") {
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
  const XmlElement* const alerts = cib.root.Child("configuration")->Child("alerts");
  if (alerts != nullptr && !alerts->children.empty()) notes.emplace_back("the alerts are left out");
  for (const CibNode& node : cib.nodes) {
    if (std::ranges::count(plan.nodes, node.name, &PlannedNode::name) != 0) continue;
    notes.push_back(fmt::format("{}:{}: corosync has no node {}, so pacemaker takes it for lost",
                                plan.cib, node.line, node.name));
  }
  return notes;
}

std::string WithoutSecrets(std::string text, const std::vector<std::string>& secrets) {
  const auto is_in_word = [&](size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
  };
  constexpr size_t kDistinct = 6;  // so long a secret is no part of another word
  for (const std::string& secret : secrets) {
    for (size_t at = 0; (at = text.find(secret, at)) != text.npos; ++at) {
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
