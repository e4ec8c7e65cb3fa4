#include "tools/commands/program/program_run.h"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {

std::string FrameLines(const ProgramRun& run) {
  std::string lines;
  for (const std::string& frame : run.frames) {
    const size_t path = frame.find(' ') + 1;
    const size_t name = std::max(path, frame.rfind('/') + 1);
    lines += std::to_string(run.end_ns) + " | frame " + frame.substr(0, path) + frame.substr(name) +
             "\n";
  }
  return lines;
}

std::vector<std::string> FramesIn(const SharedState& shared) {
  std::string_view text(shared.crash, std::min<size_t>(shared.crash_size.load(), kCrashCapacity));
  std::vector<std::string> lines;
  while (!text.empty()) lines.emplace_back(TakeTo(text, "\n"));
  return lines;
}

std::string WhyNotExecuted(int error) {
  if (error == ENOEXEC) {
    return "it is no program: expected an ELF file, or a script that begins with #!";
  }
  if (error == ENOENT) {
    return "the dynamic linker that it names is not there (readelf -l shows it); build it for this "
           "machine";
  }
  return std::strerror(error);
}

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

}  // namespace tools
}  // namespace cmapsim
