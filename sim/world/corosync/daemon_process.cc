#include "sim/world/corosync/daemon_process.h"

#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

namespace cmapsim {
inline namespace corosync {

void ExecuteDaemon(const std::string& program, const std::string& configuration,
                   char* const* variables) {
  execle(program.c_str(), "corosync", "-f", "-c", configuration.c_str(), nullptr, variables);
}

void DaemonProcess::Adopt(pid_t child, bool with_group) {
  pid_ = listener_ = child;
  with_group_ = with_group;
  running_ = child > 0;
}

void DaemonProcess::Signal(int number) const {
  if (!running_) return;
  kill(with_group_ ? -pid_ : pid_, number);
  if (listener_ != pid_) kill(listener_, number);
}

void DaemonProcess::Apply(ServiceAction action) {
  if (action == ServiceAction::kStop) Signal(SIGSTOP);
  if (action == ServiceAction::kContinue) Signal(SIGCONT);
  if (action != ServiceAction::kKill) return;
  Signal(SIGKILL);
  Await(0);
}

void DaemonProcess::Terminate() const {
  if (running_) kill(listener_, SIGTERM);
}

bool DaemonProcess::Await(int options) {
  int status = 0;
  if (running_ && TEMP_FAILURE_RETRY(waitpid(pid_, &status, options)) != 0) Take(pid_, status);
  return !running_;
}

bool DaemonProcess::Take(pid_t child, int status) {
  if (!running_ || child != pid_) return false;
  running_ = WIFSTOPPED(status);
  status_ = status;
  return true;
}

}  // namespace corosync
}  // namespace cmapsim
