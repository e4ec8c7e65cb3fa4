// The real corosync as the service of a world: `run --corosync[=BUILD] [--config=FILE]`.
//
//   auto corosync = FindRealCorosync({.build = "/home/me/corosync", .configuration = "a.conf"});
//   corosync->PutInto(world, folder);        // before the world begins
//
// The world has a node for each one in the nodelist, with the addresses that stand there. A daemon
// reads the user's configuration as it is. What is added behind it keeps the daemon's log and state
// in the world, and its watchdog off.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace tools {

// What --corosync alone means.
inline constexpr char kMachinesCorosync[] = "machine";

struct RealCorosyncOptions {
  std::string build;          // a program, a folder, or kMachinesCorosync
  std::string configuration;  // a file; empty: a cluster of one node

  // As options of a printed command, each after a blank, for any folder.
  [[nodiscard]] std::string Words() const;
};

// The corosync.conf of a cluster of these nodes. `encryption`: that of a RealCorosync.
[[nodiscard]] std::string ConfigurationOf(const std::vector<std::string>& nodes, int rings,
                                          std::string_view encryption);
[[nodiscard]] std::vector<std::string> NamesInNodelist(std::string_view configuration);

class RealCorosync {
 public:
  // `folder` is the world's in /dev/shm.
  [[nodiscard]] ErrorOr<void> PutInto(World& world, const std::string& folder) const;
  // The same build for the leader of a cluster, who starts the daemons. `own`: sections for each
  // node alone. `hosts`: more nodes, which are not in the nodelist.
  [[nodiscard]] RealCorosync ForLeader(const std::string& configuration,
                                       std::vector<std::string> own,
                                       const std::vector<std::string>& hosts) const;
  // Why it cannot carry out this plan. `file` is the plan's, for the message. From now on its
  // clients have the plan's transport.
  [[nodiscard]] ErrorOr<void> TakePlan(const Plan& plan, const std::string& file);
  // The corosync.conf with which a node begins.
  [[nodiscard]] std::string FileOf(size_t node) const { return configuration_ + own_.at(node); }
  [[nodiscard]] const std::string& daemon() const { return daemon_; }
  // The folder of its own libraries. Empty: the machine's.
  [[nodiscard]] const std::string& libraries() const { return libraries_; }
  // Lines for `totem`, if the build refuses `crypto_cipher: none`. It does so even if a later line
  // replaces that one. Empty: it runs without encryption.
  [[nodiscard]] const std::string& encryption() const { return encryption_; }

 private:
  friend ErrorOr<RealCorosync> FindRealCorosync(const RealCorosyncOptions& options);

  std::string daemon_;
  std::string libraries_;
  std::string encryption_;
  std::string shim_;
  std::string configuration_;
  std::vector<Node> nodes_;
  std::vector<std::string> own_;  // one for each node
};

// Fails if there is no such build, or if the configuration cannot be read.
[[nodiscard]] ErrorOr<RealCorosync> FindRealCorosync(const RealCorosyncOptions& options);

}  // namespace tools
}  // namespace cmapsim
