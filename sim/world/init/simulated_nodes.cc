#include "sim/world/init/simulated_nodes.h"

#include <signal.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <utility>

namespace cmapsim {
inline namespace init {
namespace {

// Now and Record make no system call, so they cost no virtual time and cause no thread switch.
class SimulatedNodes final : public NodeBackend {
 public:
  [[nodiscard]] Nanos Now() const override { return TheClock().now; }
  void Record(std::string_view line) override { AppendToTrace(line); }
  [[nodiscard]] int OwnNode() const override { return RunningThread().node; }
  [[nodiscard]] PlannedCommand OwnCommand() const override { return RunningThread().command; }
  void BeginCommand(const PlannedCommand& command) override { RunningThread().command = command; }
  [[nodiscard]] PlannedCommand CommandOf(pid_t process) const override {
    const std::span<Thread> threads = UsedThreads();
    const auto found = std::ranges::find(threads, process, &Thread::process);
    return found == threads.end() ? PlannedCommand() : found->command;
  }
  [[nodiscard]] pid_t LastPid() const override { return TheProcesses().last_number; }

  void Enter(int node) override { RunningThread().node = node; }
  [[nodiscard]] pid_t Fork(int node) override {
    const int before = std::exchange(RunningThread().node, node);  // the child inherits the node
    const pid_t pid = fork();
    if (pid != 0) RunningThread().node = before;
    return pid;
  }
  [[nodiscard]] std::vector<NodeProcess> Processes(int node) const override {
    std::vector<NodeProcess> processes;
    for (const Thread* const thread : ThreadsOn(node)) {
      if (!thread->runs_init)
        processes.push_back({thread->process, thread->command, thread->program});
    }
    return processes;
  }
  void Kill(pid_t process) override { kill(process, SIGKILL); }
  // Loops, because a process may fork between two kills.
  void KillAll(int node) override {
    for (auto left = ThreadsOn(node); !left.empty(); left = ThreadsOn(node))
      kill(left.front()->process, SIGKILL);
  }
  // The scheduler's count of signals also grows when a process ends.
  [[nodiscard]] bool TakeNewsOfChildren() override {
    return std::exchange(signals_, TheScheduler().signals) != TheScheduler().signals;
  }
  [[nodiscard]] Nanos Spinning(int node, pid_t daemon, uint64_t idle_calls) override {
    const Thread* const thread = SpinningThread(node, daemon, idle_calls);
    return thread == nullptr ? 0 : Now() - thread->waited;
  }
  void MakeDirectories(const std::string& path) override {
    std::error_code error;
    std::filesystem::create_directories(path, error);
  }
  void SyncDisk(bool loses_unsynced) override {
    loses_unsynced ? CallKernel(kLoseUnsynced) : sync();
  }
  [[nodiscard]] const char* agent_program() const override { return kAgentProgram; }

 private:
  uint64_t signals_ = 0;
};

}  // namespace

NodeBackend& SimulatedBackend() {
  static SimulatedNodes nodes;
  return nodes;
}

std::vector<const Thread*> ThreadsOn(int node) {
  std::vector<const Thread*> threads;
  for (const Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.node == node && thread.pid != RunningThread().pid)
      threads.push_back(&thread);
  }
  return threads;
}

const Thread* SpinningThread(int node, pid_t daemon, uint64_t idle_calls) {
  const Thread* longest = nullptr;
  for (const Thread* const thread : ThreadsOn(node)) {
    const bool busy = thread->awaits == kNothing || (thread->awaits & kBusy) != 0;
    if (thread->process != daemon || thread->stopped || !busy) continue;
    if (thread->work.idle < idle_calls) continue;
    if (longest == nullptr || thread->waited < longest->waited) longest = thread;
  }
  return longest;
}

}  // namespace init
}  // namespace cmapsim
