#include "conformance/cluster/pacemaker/cib.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/cluster/plan/cluster_files.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kRightForm =
    "; expected the output of `pcs cluster cib` or `cibadmin -Q`";
constexpr size_t kMostResources = 1000;

struct RenamedProperty {
  std::string_view older;
  std::string_view newer;
};
// From lib/common/options.c of pacemaker 3.0.2.
constexpr RenamedProperty kRenamed[] = {{"stonith-enabled", "fencing-enabled"},
                                        {"stonith-action", "fencing-action"},
                                        {"stonith-timeout", "fencing-timeout"},
                                        {"stonith-watchdog-timeout", "fencing-watchdog-timeout"},
                                        {"stonith-max-attempts", "fencing-max-attempts"},
                                        {"fence-reaction", "fencing-reaction"},
                                        {"stop-orphan-resources", "stop-removed-resources"},
                                        {"stop-orphan-actions", "cancel-removed-actions"}};

// Gives renamed properties their older names, and `no-quorum-policy` its older spelling. If both
// names are set, the value of the newer one is kept, because pacemaker 3 reads that.
void UseOlderNames(XmlElement& properties) {
  for (const auto& [older, newer] : kRenamed) {
    if (properties.All("nvpair", "name", newer).empty()) continue;
    properties.ForEach([&, &older = older, &newer = newer](XmlElement& element) {
      std::erase_if(element.children, [&](auto& pair) { return pair.Get("name") == older; });
      if (element.Get("name") == newer) element.Set("name", std::string(older));
    });
  }
  properties.ForEach([](XmlElement& pair) {
    if (pair.Get("name") != "no-quorum-policy" || pair.Get("value").empty()) return;
    const std::string policy = LowerCase(pair.Get("value"));  // pacemaker ignores the case
    pair.Set("value", policy == "fence" ? "suicide" : policy);
  });
}

class CibReader {
 public:
  explicit CibReader(Cib& cib) : cib_(cib), configuration_(*cib.root.Child("configuration")) {}

  ErrorOr<void> Read() {
    if (const XmlElement* const nodes = configuration_.Child("nodes")) {
      for (const XmlElement& node : nodes->children) {
        if (node.Get("type") == "remote") continue;
        cib_.nodes.push_back({node.Get("uname"), node.Get("id"), node.line});
      }
    }
    const std::string timeout = Property("stonith-watchdog-timeout");
    const std::string has_watchdog = Property("have-watchdog");
    cib_.denies_sbd = !has_watchdog.empty() && !IsTrueInCib(has_watchdog);
    cib_.needs_sbd = has_watchdog.empty() ? IsWatchdogTimeout(timeout) : !cib_.denies_sbd;
    const XmlElement* const resources = configuration_.Child("resources");
    if (resources == nullptr) return {};
    return ReadChildren(*resources);
  }

 private:
  [[nodiscard]] auto Refusal(const XmlElement& element, const std::string& text) const {
    return Error(fmt::format("{}:{}: {}", cib_.file, element.line, text));
  }
  [[nodiscard]] std::string ValueInSection(std::string_view section, std::string_view kind,
                                           std::string_view name) const {
    const XmlElement* const element = configuration_.Child(section);
    return element == nullptr ? "" : ValueInSets(*element, kind, name);
  }
  [[nodiscard]] std::string Property(std::string_view name) const {
    return ValueInSection("crm_config", "cluster_property_set", name);
  }
  // A meta attribute of the primitive that is being read, which may be inherited.
  [[nodiscard]] std::string MetaAttribute(std::string_view name) const {
    for (auto element = path_.rbegin(); element != path_.rend(); ++element) {
      if (auto value = ValueInSets(**element, "meta_attributes", name); !value.empty())
        return value;
    }
    return ValueInSection("rsc_defaults", "meta_attributes", name);
  }

  ErrorOr<void> ReadChildren(const XmlElement& parent) {
    for (const XmlElement& element : parent.children) {
      const std::string& kind = element.name;
      if (kind == "bundle") {
        return Refusal(element,
                       "a bundle needs containers, which simulated nodes do not support; replace "
                       "it with a clone or a primitive");
      }
      if (kind != "primitive" && kind != "group" && kind != "clone" && kind != "master") continue;
      path_.push_back(&element);
      if (auto read = kind == "primitive" ? ReadPrimitive(element) : ReadChildren(element); !read)
        return read;
      path_.pop_back();
    }
    return {};
  }

  [[nodiscard]] Nanos LongestMonitor(const XmlElement& element) const {
    const XmlElement* const operations = element.Child("operations");
    if (operations == nullptr) return 0;
    Nanos longest = 0;
    for (const XmlElement& operation : operations->children) {
      const Nanos interval = ParseInterval(operation.Get("interval"));
      if (operation.Get("name") != "monitor" || interval == 0) continue;
      Nanos timeout = ParseInterval(operation.Get("timeout"));
      if (timeout == 0)
        timeout = ParseInterval(ValueInSection("op_defaults", "meta_attributes", "timeout"));
      longest = std::max(longest, interval + ParseInterval(operation.Get("start-delay")) +
                                      (timeout != 0 ? timeout : 20 * kSecond));
    }
    return longest;
  }

  ErrorOr<void> ReadPrimitive(const XmlElement& primitive) {
    PlannedResource resource = {primitive.Get("id")};
    if (resource.id.empty() || primitive.Get("class").empty() || primitive.Get("type").empty())
      return Refusal(
          primitive,
          "incomplete primitive; it needs an `id`, and either `class` and `type` or a `template`");
    if (std::ranges::count(cib_.resources, resource.id, &PlannedResource::id) != 0)
      return Refusal(primitive, "duplicate resource " + Quoted(resource.id));
    if (cib_.resources.size() == kMostResources)
      return Refusal(primitive, "too many resources; the limit is 1000");
    const std::string provider =
        primitive.Get("class") == "ocf" ? primitive.Get("provider") + ":" : "";
    resource.agent = primitive.Get("class") + ":" + provider + primitive.Get("type");
    if (resource.agent == "ocf:pacemaker:remote" || !MetaAttribute("remote-node").empty()) {
      return Refusal(primitive, resource.id +
                                    " is a remote or guest node, which cmapsim does not simulate; "
                                    "use a copy of the CIB without it");
    }
    for (const XmlElement* const parent : path_) {
      if (parent != &primitive) resource.parents.push_back(parent->Get("id"));
      resource.is_promotable =
          resource.is_promotable || parent->name == "master" ||
          (parent->name == "clone" && IsTrueInCib(MetaAttribute("promotable")));
    }
    resource.is_enabled = LowerCase(MetaAttribute("target-role")) != "stopped";
    resource.forgets_failures = ParseInterval(MetaAttribute("failure-timeout")) != 0;
    resource.monitor = LongestMonitor(primitive);
    if (MethodOfFenceAgent(resource.agent) == "sbd") {
      cib_.needs_sbd = cib_.needs_sbd_disk = true;
      for (const char* const name : {"devices", "sbd_device"}) {
        if (cib_.sbd_devices.empty())
          cib_.sbd_devices = ValueInSets(primitive, "instance_attributes", name);
      }
    }
    cib_.resources.push_back(std::move(resource));
    return {};
  }

  Cib& cib_;
  const XmlElement& configuration_;
  std::vector<const XmlElement*> path_;  // from the outermost clone or group to the primitive
};

}  // namespace

void DropHistory(XmlElement& element) {
  element.ForEach([](XmlElement& resource) {
    std::erase_if(resource.children, [](const XmlElement& one) {
      return one.name == "lrm_rsc_op" && !IsHardError(one.Get("rc-code"), one.Get("interval"));
    });
  });
}

ErrorOr<Cib> ParseCib(std::string_view text, const std::string& file) {
  auto root = ParseXml(text, file);
  if (const std::string advice = root ? "" : AdviceOnShownCib(text); !advice.empty())
    return Error(file + ": " + advice);
  if (!root) return Error(root.error() + std::string(kRightForm));
  Cib cib = {.root = std::move(*root), .file = file};
  // Wrap a bare <configuration>, which is all that `pcs cluster cib --config` writes.
  if (cib.root.name == "configuration") cib.root = {"cib", {}, {cib.root}};
  if (cib.root.name != "cib" || cib.root.Child("configuration") == nullptr) {
    return Error(fmt::format("{}:{}: missing <cib> element with a <configuration>{}", file,
                             cib.root.line, kRightForm));
  }
  cib.status = std::move(cib.root.NeededChild("status"));
  std::erase_if(cib.root.children, [](auto& child) { return child.name != "configuration"; });
  DropHistory(cib.status);
  for (XmlElement& section : cib.root.children[0].children) {
    if (section.name == "crm_config") UseOlderNames(section);
  }
  cib.as_written = cib.root;
  if (!ResolveReferences(cib.root.children[0]))
    return Error(
        file +
        ": the CIB exceeds the limit of 16 MiB after its references and templates are expanded");
  // Limit the size, because each <rsc_expression> is expanded for each agent that it selects.
  if (cib.root.All("rsc_expression").size() * cib.root.All("primitive").size() > 100'000)
    return Error(file +
                 ": too many <rsc_expression> elements; their number multiplied by the number of "
                 "primitives must not exceed 100000");
  return CibReader(cib).Read().map([&] { return std::move(cib); });
}

std::string NewerNameOf(const std::string& property) {
  const auto* const row = std::ranges::find(kRenamed, property, &RenamedProperty::older);
  return row == std::end(kRenamed) ? property : std::string(row->newer);
}

void AddNewerNames(XmlElement& root) {
  root.ForEach([](XmlElement& set) {
    for (size_t i = set.name == "cluster_property_set" ? set.children.size() : 0; i-- > 0;) {
      XmlElement pair = set.children[i];
      const std::string newer = NewerNameOf(pair.Get("name"));
      if (newer == pair.Get("name")) continue;
      pair.Set("name", newer);
      pair.Set("id", pair.Get("id") + "-renamed");
      set.children.push_back(std::move(pair));
    }
  });
}

ErrorOr<Cib> ReadCib(const std::string& path) {
  return ReadClusterFile(path, ClusterFileKind::kCib).and_then([&](const auto& text) {
    return ParseCib(text, NameOfClusterFile(path, ClusterFileKind::kCib));
  });
}

bool IsAgentOfBoard(std::string_view agent) {
  constexpr std::string_view kBoards[] = {"ipmi", "_ilo", "drac",  "redfish",
                                          "_imm", "irmc", "riloe", "_rsa"};
  return agent.starts_with("stonith:") &&
         std::ranges::any_of(kBoards, [&](auto name) { return agent.find(name) != agent.npos; });
}

bool KeepsItsFenceAgent(const PlannedResource& resource) {
  return resource.agent == "stonith:fence_watchdog" || resource.agent == "stonith:fence_nothing" ||
         (resource.is_real && resource.is_fence_device());
}

std::string ValueInSets(const XmlElement& element, std::string_view kind, std::string_view name) {
  for (const XmlElement& set : element.children) {
    if (set.name != kind) continue;
    for (const XmlElement& pair : set.children) {
      if (pair.name == "nvpair" && pair.Get("name") == name) return pair.Get("value");
    }
  }
  return {};
}

std::string_view MethodOfFenceAgent(std::string_view agent) {
  constexpr std::pair<std::string_view, std::string_view> kMethods[] = {
      {"fence_sbd", "sbd"},
      {"external/sbd", "sbd"},
      {"fence_scsi", "storage"},
      {"fence_mpath", "storage"},
      {"fence_brocade", "storage"},
      {"fence_cisco_mds", "storage"},
      {"fence_sanbox2", "storage"},
      {"fence_kdump", "kdump"},
      {"external/kdumpcheck", "kdump"},
      {"fence_heuristics_ping", "ping"}};
  if (TakeTo(agent, ":") != "stonith") return {};
  for (const auto& [type, method] : kMethods) {
    if (type == agent) return method;
  }
  return "power";
}

Nanos ParseInterval(std::string_view text) {
  constexpr Nanos kOneMinute = 60 * kSecond;
  const std::string lower = LowerCase(text);
  const bool is_iso = lower.starts_with('p');
  Nanos sum = 0;
  for (size_t at = lower.find_first_not_of(is_iso ? "pt" : " "); at < lower.size();) {
    const size_t digits = std::min(lower.find_first_not_of("0123456789", at), lower.size());
    const size_t end = std::min(lower.find_first_of("0123456789", digits), lower.size());
    const auto number = ParseNumber<uint32_t>(std::string_view(lower).substr(at, digits - at));
    if (!number) return 0;
    std::string unit = lower.substr(digits, end - digits);
    std::erase(unit, ' ');
    // Count each unit before the T of ISO 8601 as a day, because none of them is shorter.
    const Nanos size = is_iso && at < lower.find('t') ? kDay
                       : unit.starts_with("ms")       ? kMillisecond
                       : unit.starts_with('u')        ? kMicrosecond
                       : unit.starts_with('m')        ? kOneMinute
                       : unit.starts_with('h')        ? kHour
                       : unit.starts_with('d')        ? kDay
                                                      : kSecond;
    sum = std::min(sum + std::min<Nanos>(*number, kDay / size) * size, kDay);
    at = end;
  }
  return sum;
}

}  // namespace cluster
}  // namespace cmapsim
