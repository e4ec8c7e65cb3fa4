#include "conformance/cluster/table/changes.h"

#include <fmt/format.h>

#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/text/cluster_files.h"

namespace cmapsim {
inline namespace cluster {

void Changes::SetQuorum(const std::string& name, const std::string& value) {
  settings.push_back({"quorum." + name, value});
  lines.push_back(fmt::format("in quorum {{ }} of each corosync.conf: {}: {}", name, value));
}

void Changes::SetSbd(const std::string& key, const std::string& value, const std::string& line) {
  sbd.push_back({key, value});
  if (!line.empty()) lines.push_back(line);
}

std::string Changes::WhyNotTried() const {
  if (!cib.refused().empty()) return "an id-ref or a rule of the CIB needs an edit by hand";
  return is_setting ? "" : "it is more than a setting";
}

Remedy Changes::AsRemedy() const {
  Remedy remedy = {id, cause, cib.pcs(), cib.crm(), lines};
  remedy.subjects.assign(subjects.begin(), subjects.end());
  for (const std::string& edit : cib.refused()) remedy.lines.push_back("in the CIB: " + edit);
  return remedy;
}

ErrorOr<ClusterPlan> ChangedFiles::AppliedTo(ClusterPlan plan) const {
  const auto replace = [](const MemoryFile& file, const std::string& text, std::string& path) {
    path = "/proc/self/fd/" + std::to_string(file.fd());
    return file.Fill(text);
  };
  const auto edited = [&](const std::string& text) {
    ConfigurationFile file(text);
    for (const auto& [key, value] : changes_.settings) file.Set(key, value);
    return file.Text();
  };
  if (!changes_.settings.empty()) {
    // The plan's own sections come last, and so would override the file.
    if (plan.configuration.empty() || !plan.corosync.empty()) {
      plan.corosync = edited(plan.corosync);
    } else if (const auto text =
                   ReadClusterFile(plan.configuration, ClusterFileKind::kConfiguration);
               !text || !replace(configuration_, edited(*text), plan.configuration)) {
      return Error("corosync.conf cannot be copied");
    }
  }
  if (!plan.cib.empty() && !replace(cib_, FormatXml(changes_.cib.root()), plan.cib))
    return Error("the CIB cannot be copied");
  plan.boot = changes_.boot.value_or(plan.boot);
  for (const PlannedKey& changed : changes_.sbd) {
    std::erase_if(plan.sbd, [&](const PlannedKey& one) { return one.key == changed.key; });
    plan.sbd.push_back(changed);
  }
  std::vector<std::string> names;
  for (const PlannedNode& node : plan.nodes) {
    if (node.member) names.push_back(node.name);
  }
  PlanSource source = {.device_starter =
                           plan.qnetd >= 0 ? PlanSource::kCmapsim : PlanSource::kUnknown};
  return ParseClusterPlan(
      FormatClusterPlan(plan), "", [&](const std::string&) { return names; }, &source);
}

}  // namespace cluster
}  // namespace cmapsim
