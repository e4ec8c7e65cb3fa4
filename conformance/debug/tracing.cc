#include "conformance/debug/tracing.h"

#include <sys/ptrace.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>

#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace debug {

// A child is to the process what the debugger will be. Linux detaches it when it ends.
ErrorOr<void> CheckPtrace(pid_t pid) {
  const pid_t child = fork();
  if (child == 0) _exit(ptrace(PTRACE_SEIZE, pid, nullptr, nullptr) == 0 ? 0 : errno);
  const int status = child < 0 ? errno : ShellStatus(AwaitEnd(child));
  if (status == 0) return {};
  constexpr int kBySignal = 128;  // a filter may kill in place of an error
  return Error(std::string("this machine refuses ptrace (") +
               std::strerror(status < kBySignal ? status : EPERM) +
               "); expected kernel.yama.ptrace_scope of 0 or 1, no other debugger, and in a "
               "container --cap-add=SYS_PTRACE");
}

}  // namespace debug
}  // namespace cmapsim
