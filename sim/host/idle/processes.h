// The other processes of the idle machine. None of them runs any code: fork(2) continues on one
// side, and the other side only has a number, keeps its pipes open, and can be ended.
//
//   const pid_t child = processes.Fork(ForkSide::kParent);
//   processes.Signal(child, SIGTERM);
//   processes.FindChild(child)->status;      // as waitpid(2) gives it
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/host/files/virtual_file.h"
#include "sim/host/tasks/signals.h"

namespace cmapsim {
inline namespace host {

class VirtualHost;

// Which side of a fork continues, and whether the other one is idle or exits at once.
enum class ForkSide : uint8_t { kParent, kChild, kParentAlone, kChildAlone };

[[nodiscard]] constexpr bool IsChild(ForkSide side) {
  return side == ForkSide::kChild || side == ForkSide::kChildAlone;
}

class Processes {
 public:
  // A child or an ancestor of the program.
  struct Other {
    pid_t pid = 0;
    std::optional<int> status;  // once it has ended
    uint64_t handled_signals = 0;
    uint64_t ignored_signals = 0;
    int forking_task = 0;
    int last_task = 0;  // the highest number of a task at the time of the fork
    std::vector<VirtualFile*> pipes;
  };

  explicit Processes(VirtualHost& host) : host_(host) {}
  void BeginRun();
  // Call this before the program runs, with the number of forks that will continue as the child.
  // The last child gets kClientPid, by which the service knows its client.
  void ExpectChildren(int count);

  [[nodiscard]] pid_t own() const { return own_; }
  [[nodiscard]] pid_t parent() const;
  [[nodiscard]] pid_t group() const { return group_; }
  [[nodiscard]] pid_t session() const { return session_; }
  [[nodiscard]] bool Exists(pid_t process) const;
  // Whether the other side of any fork still lives.
  [[nodiscard]] bool HasLivingFork() const;

  // These return what their system calls do, or -errno.
  pid_t Fork(ForkSide side);
  int Signal(pid_t process, int signal);
  pid_t BeginSession();
  int SetGroup(pid_t process, pid_t group);

  // A child that `wanted` of waitpid(2) names, if possible one that has ended. Null if there is
  // none. The next fork or Reap invalidates the pointer.
  [[nodiscard]] Other* FindChild(pid_t wanted);
  // `status` is as waitpid(2) gives it.
  void End(Other& other, int status);
  void Reap(pid_t child);
  [[nodiscard]] static siginfo_t InfoOf(const Other& ended);

 private:
  [[nodiscard]] Other CopyOfProgram(pid_t pid);
  void BecomeChild();
  void DeliverTo(Other& other, int signal);

  VirtualHost& host_;
  pid_t own_ = kClientPid;
  pid_t group_ = 0;
  pid_t session_ = 0;
  pid_t last_pid_ = 0;
  int expected_children_ = 0;
  std::vector<Other> ancestors_;  // the parent is the last
  std::vector<Other> children_;
};

}  // namespace host
}  // namespace cmapsim
