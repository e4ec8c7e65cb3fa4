// A user's CIB: what a plan needs to know of it.
//
//   ReadCib("cib.xml")->resources.front().agent == "ocf:heartbeat:IPaddr2"
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/pacemaker/xml.h"
#include "sim/cluster/plan/cluster_plan.h"
#include "sim/cluster/plan/services.h"

namespace cmapsim {
inline namespace cluster {

// A node as the CIB lists it, with its line in the file.
struct CibNode {
  std::string name;
  std::string id;
  int line = 0;
};

// A parsed CIB: its XML, and the resources, nodes and needs of sbd that it declares.
struct Cib {
  XmlElement root;             // as `as_written`, but with its references resolved
  XmlElement as_written = {};  // without its status, and with the older names of its properties
  XmlElement status = {};      // keeps only the operations with a hard error
  std::string file = {};       // its name, for messages with a line
  std::vector<PlannedResource> resources = {};
  std::vector<CibNode> nodes = {};
  bool denies_sbd = false;  // pacemaker has written have-watchdog=false, so it has found no sbd
  bool needs_sbd = false;
  bool needs_sbd_disk = false;
  std::string sbd_devices = {};  // as a fence device names them
};

// Parses and checks a CIB's XML. An error names `file` and the line, and says what to change.
[[nodiscard]] ErrorOr<Cib> ParseCib(std::string_view text, const std::string& file);
// Reads and parses the CIB at a path, which may also be an archive or a directory that has one.
[[nodiscard]] ErrorOr<Cib> ReadCib(const std::string& path);

// Expands the references and templates of a CIB, so that each resource's element is self-contained.
// Each `id-ref` of attributes and operations becomes a copy. The primitives of a template get what
// it has, and it becomes a tag of them, which means the same in constraints.
// Returns false if the copies would take more than 16 MiB; some references then stay.
bool ResolveReferences(XmlElement& configuration);

// The property's name in pacemaker 3, which has renamed some.
[[nodiscard]] std::string NewerNameOf(const std::string& property);
// Sets each renamed property under both names, so that each version of pacemaker reads it.
void AddNewerNames(XmlElement& root);

// The value of an nvpair in one of the element's sets of this kind, such as "meta_attributes".
[[nodiscard]] std::string ValueInSets(const XmlElement& element, std::string_view kind,
                                      std::string_view name);
// The `method` of fence_cmapsim that stands in for an agent such as "stonith:fence_scsi".
[[nodiscard]] std::string_view MethodOfFenceAgent(std::string_view agent);
// Whether the agent is that of a board within a machine, such as IPMI or iLO.
[[nodiscard]] bool IsAgentOfBoard(std::string_view agent);
// The parameters that list a fence device's nodes. Linux-HA's agents use the last two.
inline constexpr std::string_view kHostListParameters[] = {"pcmk_host_list", "pcmk_host_map",
                                                           "hostname", "hostlist"};
// Whether fence_cmapsim does not replace the agent: the plan says so, or it is no real agent.
[[nodiscard]] bool KeepsItsFenceAgent(const PlannedResource& resource);
[[nodiscard]] inline bool IsPromotedRole(std::string_view role) {
  return role == "Promoted" || role == "Master";
}
// Whether this status of an agent bans its resource, whatever the fail count is. pacemaker accepts
// "unimplemented" from a recurring operation. `interval`: in milliseconds.
[[nodiscard]] inline bool IsHardError(std::string_view status, std::string_view interval) {
  if (status == "3") return interval.empty() || interval == "0";
  return status.size() == 1 && status >= "2" && status <= "6";
}
// Removes the results of operations, except those with a hard error.
void DropHistory(XmlElement& element);
// Parses a duration of pacemaker: "10", "10s", "2min", "PT1M30S". 0: there is no leading number.
[[nodiscard]] Nanos ParseInterval(std::string_view text);
// Whether this stonith-watchdog-timeout turns fencing by sbd on. A negative one is calculated.
[[nodiscard]] inline bool IsWatchdogTimeout(std::string_view text) {
  return ParseInterval(text) != 0 || text.starts_with('-');
}

}  // namespace cluster
}  // namespace cmapsim
