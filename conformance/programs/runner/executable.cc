#include "conformance/programs/runner/executable.h"

#include <unistd.h>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/world/run_result.h"

namespace cmapsim {
inline namespace programs {

ErrorOr<void> CheckStarted(const std::string& program, const IsolatedEnd& end) {
  if (end.lost) {
    return Error("the keeper of the sandbox was killed, and " + program + " with it; run it again");
  }
  if (end.execution_error == 0) return {};
  return Error("cannot start " + program + ": " + WhyNotExecuted(end.execution_error));
}

ErrorOr<std::string> FindExecutable(const std::string& name) {
  if (name.find('/') != std::string::npos) {
    if (IsFile(name, X_OK)) return name;
    return Error(name + " is not a program: expected an executable file");
  }
  if (auto path = FindInPath(name, ":/usr/sbin:/usr/local/sbin:/sbin")) return *path;
  return Error("there is no program " + name +
               " in PATH; give its path, or install what it belongs to");
}

}  // namespace programs
}  // namespace cmapsim
