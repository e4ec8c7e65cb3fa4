// The sandbox for programs. It keeps them and their children from a real corosync on this machine.
//
//   auto isolation = Isolation::Enter();              // once for a command, before it has threads
//   if (!isolation) return FailWith(isolation.error());
//   auto started = (*isolation)->Start({.program = "/usr/bin/env", .arguments = {"env"}});
//   IsolatedEnd end;
//   while (!(*isolation)->Ended(end, 20)) ...          // (*isolation)->Kill();
//   end.status; end.told;               // "refused 1 connection to a corosync service: ..."
//
// It has two layers. Each is used if the kernel and the container allow it:
// - calls (call_filter.h, supervisor.h): connecting to a corosync service fails with ECONNREFUSED,
//   and using libqb's files with EACCES;
// - namespaces (sandbox.h): programs have a network, IPC, a /dev/shm and processes of their own.
//
// If neither is possible, Enter or Start fails and says why.
//
// When this process ends for any reason, the program and all its descendants are killed.
// When a program ends, the processes that it left are killed too. An Isolation runs one program at
// a time. Only one thread may use it, and that thread must outlive it. A command that runs several
// programs at once has an Isolation for each.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/world/sandbox/isolated.h"
#include "sim/world/sandbox/keeper.h"

namespace cmapsim {
inline namespace sandbox {

struct IsolationOptions {
  // Serves CMAP in a process of its own, in the same namespaces as the programs. It calls its
  // argument once: with an empty text when clients can connect, or with the problem. It gets
  // SIGTERM when a program has ended.
  std::function<void(const std::function<void(const std::string& problem)>& ready)> companion = {};
  // True: the companion starts before the first program, and the programs' calls are not filtered.
  // Enter fails without namespaces. False: it starts when a program first connects to CMAP, and
  // never without namespaces.
  bool companion_first = false;
  // False: the programs' calls are not filtered, because something else keeps them from a corosync.
  bool filters_calls = true;
};

class Isolation {
 public:
  [[nodiscard]] static ErrorOr<std::unique_ptr<Isolation>> Enter(
      const IsolationOptions& options = {});
  ~Isolation();
  Isolation(const Isolation&) = delete;
  Isolation& operator=(const Isolation&) = delete;

  // If the program could not be executed, only its IsolatedEnd says so.
  [[nodiscard]] ErrorOr<void> Start(const IsolatedStart& start);
  // Waits up to `timeout_ms` for the program's end (-1: without a limit). Returns whether it has
  // ended.
  [[nodiscard]] bool Ended(IsolatedEnd& end, int timeout_ms);
  void Kill();

  [[nodiscard]] NamespaceKind namespaces() const { return sandbox_.namespaces; }
  [[nodiscard]] pid_t keeper() const { return sandbox_.keeper; }

 private:
  explicit Isolation(int control) : control_(control) {}

  int control_;  // to the launcher
  Sandbox sandbox_;
};

}  // namespace sandbox
}  // namespace cmapsim
