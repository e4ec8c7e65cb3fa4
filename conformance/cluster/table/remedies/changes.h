// The changes of the user's files that make up a remedy. Each is made to a copy, and written down
// as commands or as a line of a file. The user's own files stay as they are.
//
//   Changes changes = {"remedy.two-nodes", CibEdits(files.written_cib)};
//   changes.SetQuorum("two_node", "1");
//   changes.AsRemedy().lines == {"in the quorum section of each corosync.conf, set ..."}
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/cluster/table/failure_rows.h"
#include "conformance/cluster/table/remedies/cib_edits.h"
#include "conformance/cluster/table/user_files.h"
#include "sim/core/machine/memory_file.h"

namespace cmapsim {
inline namespace cluster {

// The edits of one remedy to the CIB, corosync.conf and sbd's settings, and the cause they remove.
struct Changes {
  std::string id;
  CibEdits cib = CibEdits();
  std::string cause = {};
  std::vector<std::string> lines = {};    // as in Remedy
  std::vector<PlannedKey> settings = {};  // of corosync.conf
  std::vector<PlannedKey> sbd = {};
  std::optional<Nanos> boot = {};
  // The resources or constraints that the remedy is about, if any.
  std::set<std::string> subjects = {};
  bool protects_membership = false;  // it helps only if a bad link then leaves the membership alone
  bool is_setting = true;            // false: the change exists only as commands and lines

  void SetQuorum(const std::string& name, const std::string& value);
  // Sets a key of ClusterPlan::sbd. `line` tells the user how to set it.
  void SetSbd(const std::string& key, const std::string& value, const std::string& line);

  // Empty: the changes can be tried.
  [[nodiscard]] std::string WhyNotTried() const;
  [[nodiscard]] Remedy AsRemedy() const;
};

// Copies of the user's files with the changes made. They stay in memory, as a CIB has passwords.
class ChangedFiles {
 public:
  // `plan` names the user's files.
  ChangedFiles(Changes changes, const ClusterPlan& plan);

  // Reads a plan of the same cluster again, with these files. It is valid as long as this object.
  [[nodiscard]] ErrorOr<ClusterPlan> AppliedTo(ClusterPlan plan) const;

 private:
  const Changes changes_;
  std::string sections_;  // for ClusterPlan::corosync
  bool is_written_ = false;
  const MemoryFile configuration_{"cmapsim-configuration"};
  const MemoryFile cib_{"cmapsim-cib"};
};

}  // namespace cluster
}  // namespace cmapsim
