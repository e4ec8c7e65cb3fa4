// What the nodes of the first process run on: cmapsim's kernel (simulated_nodes.h), or Linux's
// namespaces and the machine's clock (real/real_nodes.h). All else is the same for both.
//
//   if (Backend().Fork(node) == 0) ...
//   WorldTime() >= deadline
#pragma once

#include <sys/types.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {

// A process that runs on a node, with the name of its program.
struct NodeProcess {
  pid_t pid;
  PlannedCommand command;  // the plan's command from which the process descends
  std::array<char, 16> program;
};

// The operations on processes, files and time that differ between simulated and real nodes.
class NodeBackend {
 public:
  NodeBackend() = default;
  virtual ~NodeBackend() = default;
  NodeBackend(const NodeBackend&) = delete;
  NodeBackend& operator=(const NodeBackend&) = delete;

  // Any process of cmapsim in the world may call these.
  [[nodiscard]] virtual Nanos Now() const = 0;
  virtual void Record(std::string_view line) = 0;
  [[nodiscard]] virtual int OwnNode() const = 0;
  [[nodiscard]] virtual PlannedCommand OwnCommand() const = 0;
  // The caller and its later descendants belong to this command.
  virtual void BeginCommand(const PlannedCommand& command) = 0;
  [[nodiscard]] virtual PlannedCommand CommandOf(pid_t process) const = 0;
  // The number of the newest process.
  [[nodiscard]] virtual pid_t LastPid() const = 0;

  // Only the first process may call the rest. After Enter, file names are those of that node.
  virtual void Enter(int node) = 0;
  [[nodiscard]] virtual pid_t Fork(int node) = 0;
  // Omits cmapsim's own processes. A process with several threads may be listed once for each.
  [[nodiscard]] virtual std::vector<NodeProcess> Processes(int node) const = 0;
  // Kills a child, which records no event after this returns.
  virtual void Kill(pid_t process) = 0;
  virtual void KillAll(int node) = 0;
  // Whether a child may have ended since the last call.
  [[nodiscard]] virtual bool TakeNewsOfChildren() = 0;
  // How long the daemon has run without waiting, if its last `idle_calls` calls moved no data.
  [[nodiscard]] virtual Nanos Spinning(int node, pid_t daemon, uint64_t idle_calls) = 0;
  // These two are about the node that was entered.
  virtual void MakeDirectories(const std::string& path) = 0;
  virtual void SyncDisk(bool loses_unsynced) = 0;
  // The name under which the nodes execute this program as an agent.
  [[nodiscard]] virtual const char* agent_program() const = 0;

  // cmapsim's kernel reads Machine::frozen_until and Machine::down by itself. Real nodes follow
  // them at this call, which returns whether stopped processes have been continued.
  virtual bool FollowMachine(int /*node*/) { return false; }
  // When FollowMachine must next be called, to end a freeze.
  [[nodiscard]] virtual Nanos next_due() const { return kNever; }
  // Stops a real node until FollowMachine or KillAll. Simulated nodes never run beside the caller.
  virtual void Halt(int /*node*/) {}
  // At each tick, and when the first process ends.
  virtual void Tick() {}
};

// The simulated backend, unless UseBackend has chosen another.
[[nodiscard]] NodeBackend& Backend();
// Makes Backend() return `backend` from now on.
void UseBackend(NodeBackend& backend);

// The time since the world began.
[[nodiscard]] inline Nanos WorldTime() { return Backend().Now(); }

}  // namespace init
}  // namespace cmapsim
