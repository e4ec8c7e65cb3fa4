// A node of a world, as the first process controls it: its processes, its files, its power and its
// corosync. A cluster has several. `run --corosync` is a cluster with a program on its first node.
//
//   std::deque<Node> nodes = AllNodes();
//   nodes[1].StartCorosync({.daemon = path, .log = fd});
//   nodes[1].corosync().Apply(ServiceAction::kStop);
//   nodes[1].PowerOff();
#pragma once

#include <sys/types.h>

#include <deque>
#include <string>
#include <vector>

#include "sim/plan/corosync/planned_file.h"
#include "sim/world/corosync/daemon_process.h"
#include "sim/world/init/node_backend.h"

namespace cmapsim {
inline namespace init {

// While this lives, the calling thread is on that node: names of files and sockets are the node's.
class OnNode {
 public:
  explicit OnNode(int node);
  ~OnNode();
  OnNode(const OnNode&) = delete;
  OnNode& operator=(const OnNode&) = delete;

 private:
  int before_;
};

// How to start corosync on a node: its executable, its library path, its log and its preloads.
struct CorosyncStart {
  std::string daemon;
  std::string libraries;
  int log;                // a descriptor for the daemon's standard output and error
  std::string shim = {};  // the library to preload for the world's program; empty: none
  // Both are empty unless the daemon is built with --coverage (sim/world/init/coverage).
  std::string coverage_library = {};
  std::string coverage_directory = {};
  bool limits_memory = false;  // whether the world's memory limit applies to the daemon
};

class Node {
 public:
  explicit Node(int index) : index_(index) {}

  // Switches on a node that is off, and restarts its uptime.
  void PowerOn();
  // Like fork(2), but the child runs on this node, which is powered on if necessary.
  [[nodiscard]] pid_t Fork();
  void StartCorosync(const CorosyncStart& start);
  // Ends all its processes at once, and removes what a machine has in memory only. It then answers
  // nothing, and its peers do not hear that its sockets close.
  void PowerOff(bool loses_unsynced = false);
  // Writes the node's unsynced data to its disk, like sync(2).
  void WriteBack() const;
  // None of its threads runs before this instant.
  void FreezeUntil(Nanos instant) const;

  // Gives a node that was added to a running world its directories, its key and this corosync.conf.
  void Install(const std::string& configuration) const;
  [[nodiscard]] std::string Configuration() const;
  void Configure(const std::string& text) const;
  // Writes a file and its parent directories. On failure, returns false with errno set.
  [[nodiscard]] bool Put(const PlannedFile& file) const;
  [[nodiscard]] bool HasFile(const std::string& path) const;
  [[nodiscard]] std::vector<NodeProcess> Processes() const { return Backend().Processes(index_); }

  [[nodiscard]] int index() const { return index_; }
  [[nodiscard]] bool has_power() const { return has_power_; }
  [[nodiscard]] Machine& machine() const { return MachineAt(index_); }
  [[nodiscard]] DaemonProcess& corosync() { return corosync_; }
  [[nodiscard]] const DaemonProcess& corosync() const { return corosync_; }

 private:
  void SaveCoverage();

  const int index_;
  bool has_power_ = true;
  bool has_started_ = false;  // corosync has been started here before
  bool has_coverage_ = false;
  DaemonProcess corosync_;
};

// Creates a Node for each machine of the world. None runs anything yet.
[[nodiscard]] std::deque<Node> AllNodes();
// If the child is the corosync of a node, records its wait status there and returns that node.
// Otherwise returns null.
Node* NodeOfCorosync(std::deque<Node>& nodes, pid_t child, int status);

}  // namespace init
}  // namespace cmapsim
