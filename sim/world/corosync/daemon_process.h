// The process of a real daemon: how it is executed, killed, stopped and continued, and how it
// ended.
//
//   const pid_t child = fork();
//   if (child == 0) ExecuteDaemon(build.daemon, kConfigurationPath, environ);
//   process.Adopt(child);
//   process.Apply(ServiceAction::kKill);     // it is gone when this returns
#pragma once

#include <sys/types.h>

#include <string>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace corosync {

// Replaces this process with `corosync -f -c CONFIGURATION`. Returns only on failure, with errno.
void ExecuteDaemon(const std::string& program, const std::string& configuration,
                   char* const* variables);

class DaemonProcess {
 public:
  // `child` is a new child of this process. `with_group`: its process group gets the signals.
  void Adopt(pid_t child, bool with_group = false);
  // The service may be a descendant, even in another group. It gets the signals, too.
  void SetListener(pid_t listener) { listener_ = listener; }

  // Kills, stops or continues a process that runs. Only a kill waits for its effect.
  void Apply(ServiceAction action);
  // Sends SIGTERM to the listening process only.
  void Terminate() const;

  // Waits as waitpid(2) does with these options. Returns whether the process has ended.
  bool Await(int options);
  // For a caller that waits for all its children. Returns whether this was the daemon's status.
  bool Take(pid_t child, int status);

  // As far as it has been waited for.
  [[nodiscard]] bool running() const { return running_; }
  // Of the last process.
  [[nodiscard]] pid_t pid() const { return pid_; }
  [[nodiscard]] pid_t listener() const { return listener_; }
  [[nodiscard]] int status() const { return status_; }  // as from wait

 private:
  void Signal(int number) const;

  pid_t pid_ = -1;
  pid_t listener_ = -1;
  bool with_group_ = false;
  bool running_ = false;
  int status_ = 0;
};

}  // namespace corosync
}  // namespace cmapsim
