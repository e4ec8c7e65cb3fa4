// Edits a copy of the user's CIB, as it is written, and lists the commands of pcs and of crm that
// make the same edits. What those tools cannot name, such as a template, is left to cibadmin.
//
//   CibEdits edits(files.written_cib);
//   edits.SetProperty("stonith-enabled", "true");
//   edits.pcs() == {"pcs property set stonith-enabled=true"}
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/pacemaker/xml.h"

namespace cmapsim {
inline namespace cluster {

// The names and values of an agent's parameters.
using Parameters = std::vector<std::pair<std::string, std::string>>;

class CibEdits {
 public:
  explicit CibEdits(XmlElement root = {}) : root_(std::move(root)) {}

  // `values`: the new value for each fence device, by its id. An empty value removes the parameter.
  // Only delays may be removed, because one that a shared template has is overridden with "0".
  void SetParameter(const std::string& name, std::map<std::string, std::string> values);
  // `name`: the property's older name, if pacemaker 3 has renamed it.
  void SetProperty(const std::string& name, const std::string& value);
  void RemoveConstraint(const std::string& id);
  void RemoveNode(const std::string& name);
  // `role`: "Promoted", "Unpromoted" or empty.
  void AddMonitor(const std::string& resource, std::string role, int seconds);
  // Returns the new device's id, which begins with `name`.
  std::string AddDevice(const std::string& name, const std::string& agent,
                        const Parameters& parameters);
  // For a CIB without fencing levels: for each node, the devices of its levels.
  void AddLevels(const std::vector<std::pair<std::string, std::vector<std::string>>>& levels);
  // Commands for something beside the CIB.
  void AddCommands(const std::string& of_pcs, const std::string& of_crm);

  [[nodiscard]] const XmlElement& root() const { return root_; }
  [[nodiscard]] const std::vector<std::string>& pcs() const { return pcs_; }
  [[nodiscard]] const std::vector<std::string>& crm() const { return crm_; }
  // Edits that are not made, because an id-ref or a rule would carry them elsewhere.
  [[nodiscard]] const std::vector<std::string>& refused() const { return refused_; }

 private:
  XmlElement& Section(const std::string& name);
  XmlElement* Find(const std::string& kind, const std::string& id);
  std::string UnusedId(const std::string& wanted);
  XmlElement NewSet(const std::string& kind, const std::string& owner, const Parameters& pairs);
  [[nodiscard]] bool IsIndirect(const XmlElement& owner, const std::string& name) const;
  void SetInTemplate(XmlElement& owner, const std::string& name,
                     std::map<std::string, std::string>& values);
  void SetInPrimitive(XmlElement& primitive, const std::string& name, const std::string& value);
  // Changes or removes the pairs that the owner has. `by_cibadmin`: lists the commands, too.
  void ChangePairs(XmlElement& owner, const std::string& name, const std::string& value,
                   bool by_cibadmin);
  void AddModification(const XmlElement& owner, XmlElement child);

  XmlElement root_;
  std::vector<std::string> pcs_;
  std::vector<std::string> crm_;
  std::vector<std::string> refused_;
};

}  // namespace cluster
}  // namespace cmapsim
