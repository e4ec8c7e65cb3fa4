#include <cerrno>
#include <cstring>
#include <string>

#include "conformance/report/terminal/wrap.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/exit_status.h"

namespace cmapsim {
inline namespace tools {

int FailWith(const std::string& message) {
  // Detect the process limit here, because it can make any fork or clone of cmapsim fail.
  const std::string refusal = std::string(": ") + std::strerror(EAGAIN);
  const bool lacks_processes =
      message.ends_with("fork" + refusal) || message.ends_with("clone" + refusal);
  Inform(g_speaker + (": " + message) +
         (lacks_processes
              ? "; raise the process limit to 1024 with ulimit -u and also in the cgroup (pids.max)"
              : ""));
  return kProblem;
}

}  // namespace tools
}  // namespace cmapsim
