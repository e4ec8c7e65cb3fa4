#include "tools/commands/core/output.h"

#include <signal.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/files/atomic_file.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "tools/commands/core/command.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/options/nearest.h"

namespace cmapsim {
inline namespace tools {

// Installs a handler instead of SIG_IGN, because programs would inherit SIG_IGN.
void SurviveSigpipe() {
  struct sigaction action = {};
  action.sa_handler = [](int) {};
  sigaction(SIGPIPE, &action, nullptr);
}

ErrorOr<void> CheckOutput(const std::string& option, const std::string& path,
                          const std::vector<std::string>& inputs) {
  if (path.empty()) return {};
  const std::string said = option + "=" + path + ": ";
  struct stat status = {};
  if (stat(path.c_str(), &status) == 0) {
    if (S_ISDIR(status.st_mode)) return Error(said + "is a directory; expected a file");
    if (!S_ISREG(status.st_mode)) return {};
    for (const std::string& input : inputs) {
      struct stat read = {};
      if (stat(input.c_str(), &read) != 0) continue;
      if (read.st_dev != status.st_dev || read.st_ino != status.st_ino) continue;
      return Error(said + "is also an input of this command; choose another file");
    }
  }
  const size_t slash = path.rfind('/');
  const std::string directory = slash == std::string::npos ? "." : path.substr(0, slash + 1);
  if (access(directory.c_str(), W_OK | X_OK) != 0) {
    const std::string problem =
        SystemError(said + "cannot be written: directory " + directory).value();
    return Error(problem + NearestPathHint(directory));
  }
  return {};
}

ErrorOr<void> WriteOutput(const std::string& path, std::string_view text) {
  if (!path.empty()) return WriteFileAtomically(path, text);
  if (WriteAll(STDOUT_FILENO, text) || errno == EPIPE) return {};
  return Error(NoteWriteError(std::string("standard output: ") + std::strerror(errno)));
}

int StatusAfterOutput(int status) {
  struct stat out = {};
  const bool has_reader =
      fstat(STDOUT_FILENO, &out) == 0 && (S_ISFIFO(out.st_mode) || S_ISSOCK(out.st_mode));
  if ((std::fflush(stdout) != 0 || std::ferror(stdout) != 0) && !has_reader)
    NoteWriteError("standard output: cannot be written");
  const std::string unwritten = FirstWriteError();
  if (unwritten.empty() || (status != kConforms && status != kFinding)) return status;
  return FailWith("the results are not complete: " + unwritten);
}

ErrorOr<void> WriteText(const std::string& text) {
  return WriteOutput({}, WrapLines(text, OutputWidth()));
}

size_t OutputWidth() { return TerminalWidth(STDOUT_FILENO); }

bool OutputHasColours() { return isatty(STDOUT_FILENO) == 1 && OwnVariable("NO_COLOR").empty(); }

}  // namespace tools
}  // namespace cmapsim
