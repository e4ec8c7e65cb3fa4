#include "conformance/cluster/table/remedies/changes.h"

#include <fmt/format.h>

#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/plan/plan_text.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

void Changes::SetQuorum(const std::string& name, const std::string& value) {
  settings.push_back({"quorum." + name, value});
  lines.push_back(
      fmt::format("in the quorum section of each corosync.conf, set {}: {}", name, value));
}

void Changes::SetSbd(const std::string& key, const std::string& value, const std::string& line) {
  sbd.push_back({key, value});
  for (std::string_view rest = line; !rest.empty();) lines.emplace_back(TakeTo(rest, "\n"));
}

std::string Changes::WhyNotTried() const {
  if (!cib.refused().empty())
    return "the CIB must be edited by hand, because the setting is defined through an id-ref or a "
           "rule";
  return is_setting ? "" : "cmapsim cannot apply this change automatically";
}

Remedy Changes::AsRemedy() const {
  Remedy remedy = {id, cause, cib.pcs(), cib.crm(), lines};
  remedy.subjects.assign(subjects.begin(), subjects.end());
  for (const std::string& edit : cib.refused()) remedy.lines.push_back("in the CIB, " + edit);
  return remedy;
}

ChangedFiles::ChangedFiles(Changes changes, const ClusterPlan& plan)
    : changes_(std::move(changes)), sections_(plan.corosync) {
  is_written_ = plan.cib.empty() || cib_.Fill(FormatXml(changes_.cib.root()));
  if (changes_.settings.empty()) return;
  const auto edited = [&](const std::string& text) {
    ConfigurationFile file(text);
    for (const auto& [key, value] : changes_.settings) file.Set(key, value);
    return file.Text();
  };
  // The plan's own sections come last, and so would override the file.
  if (plan.configuration.empty() || !sections_.empty()) {
    sections_ = edited(sections_);
    return;
  }
  const auto text = ReadClusterFile(plan.configuration, ClusterFileKind::kConfiguration);
  is_written_ = is_written_ && text && configuration_.Fill(edited(*text));
}

ErrorOr<ClusterPlan> ChangedFiles::AppliedTo(ClusterPlan plan) const {
  if (!is_written_) return Error("cannot copy the configuration files");
  const auto path = [](const MemoryFile& file) {
    return fmt::format("/proc/self/fd/{}", file.fd());
  };
  if (!plan.cib.empty()) plan.cib = path(cib_);
  if (!changes_.settings.empty() && sections_.empty()) plan.configuration = path(configuration_);
  plan.corosync = sections_;
  plan.boot = changes_.boot.value_or(plan.boot);
  for (const PlannedKey& changed : changes_.sbd) {
    std::erase_if(plan.sbd, [&](const PlannedKey& one) { return one.key == changed.key; });
    plan.sbd.push_back(changed);
  }
  PlanSource source = {.device_starter =
                           plan.qnetd >= 0 ? PlanSource::kCmapsim : PlanSource::kUnknown};
  return ParseClusterPlan(
      FormatClusterPlan(plan), "", [&](const std::string&) { return plan.NamesOf(plan.members()); },
      &source);
}

}  // namespace cluster
}  // namespace cmapsim
