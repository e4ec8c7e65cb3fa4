// What the failure table and its remedies need to know of the user's corosync.conf and CIB.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/judge/votequorum/voting.h"
#include "conformance/cluster/pacemaker/cib.h"
#include "conformance/cluster/pacemaker/missing_parts.h"
#include "conformance/cluster/plan/settings.h"

namespace cmapsim {
inline namespace cluster {

// A fence device that switches power, or writes to sbd's disks.
struct FenceDevice {
  XmlElement primitive;
  std::vector<std::string> hosts;  // as the device lists them; empty: it has no list
  NodeSet targets = 0;
  bool is_board = false;  // the device is built into its only target, as IPMI is

  [[nodiscard]] std::string id() const { return primitive.Get("id"); }
  [[nodiscard]] std::string Parameter(std::string_view name) const {
    return ValueInSets(primitive, "instance_attributes", name);
  }
};

// The user's cluster: its plan, and its parsed corosync.conf and CIB.
struct UserFiles {
  ClusterPlan plan;
  Timing timing = {};
  std::map<std::string, std::string> settings = {};  // of corosync.conf
  XmlElement cib = {};                               // an unnamed element if the plan has no CIB
  XmlElement written_cib = {};                       // with its own names, templates and references
  std::vector<FenceDevice> devices = {};
  std::vector<CibNode> stale_nodes = {};
  std::optional<Voting> voting = {};
  MissingParts missing = {};
  bool is_proxmox = false;        // the files look like those of Proxmox VE
  bool guesses_watchdog = false;  // `plan` has a watchdog only because of `is_proxmox`

  // The value of a key of corosync.conf. Empty: it is not set.
  [[nodiscard]] std::string Setting(const std::string& key) const {
    return settings.contains(key) ? settings.at(key) : "";
  }
  [[nodiscard]] std::string Property(std::string_view name) const;
  // Whether the CIB turns off a property that is on by default.
  [[nodiscard]] bool TurnsOff(std::string_view property) const;
};

// The options of sbd(8) that name the plan's disks: " -d /dev/sdb -d /dev/sdc".
[[nodiscard]] std::string OptionsForSbdDisks(const ClusterPlan& plan);

// Parses the plan's CIB and `configuration`, which is the text of the nodes' corosync.conf.
[[nodiscard]] ErrorOr<UserFiles> ReadUserFiles(const ClusterPlan& plan,
                                               const std::string& configuration);

}  // namespace cluster
}  // namespace cmapsim
