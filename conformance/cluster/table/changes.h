// Changes of the user's files. Each is made to a copy, and written down as commands of pcs and of
// crm, or as a line of a file. The user's own files stay as they are.
//
//   Changes changes = {files.cib};
//   changes.SetProperty("stonith-enabled", "true");
//   changes.remedy.pcs == {"pcs property set stonith-enabled=true"}
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/table/user_files.h"
#include "conformance/search/findings/failure_rows.h"

namespace cmapsim {
inline namespace cluster {

using Parameters = std::vector<std::pair<std::string, std::string>>;

struct Changes {
  XmlElement cib;
  Remedy remedy = {};
  std::string sections = {};  // for corosync.conf
  std::vector<PlannedKey> sbd = {};
  std::optional<Nanos> boot = {};
  bool is_setting = true;  // false: only `remedy` has it, so it cannot be tried

  // An empty value removes the parameter. One that has its value already is left out.
  void SetParameters(const FenceDevice& device, const Parameters& parameters);
  void SetProperty(const std::string& name, const std::string& value);
  void RemoveConstraint(const std::string& id);
  // `role`: may be empty.
  void AddMonitor(const std::string& resource, const std::string& role, int seconds);
  void AddDevice(const std::string& id, const std::string& agent, const Parameters& parameters);
  // For a CIB without fencing levels: for each node, the devices of its levels.
  void AddLevels(const std::vector<std::pair<std::string, std::vector<std::string>>>& levels);
  void SetQuorum(const std::string& name, const std::string& value);
  // A key of ClusterPlan::sbd, and the line that tells the user how to set it.
  void SetSbd(const std::string& key, const std::string& value, const std::string& line);

  // `cib_path`: of a file that has FormatXml(cib).
  [[nodiscard]] ClusterPlan AppliedTo(ClusterPlan plan, const std::string& cib_path) const;
};

}  // namespace cluster
}  // namespace cmapsim
