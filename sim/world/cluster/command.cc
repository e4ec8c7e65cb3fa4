#include "sim/world/cluster/command.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdio>
#include <string_view>
#include <utility>

#include "sim/world/cluster/recorder.h"

namespace cmapsim::inline world {
namespace {

class RunningCommand {
 public:
  RunningCommand(int node, Source source, int index)
      : node_(node), source_(static_cast<int>(source)), index_(index) {}

  // Records the lines that are there. Returns false at the end of the output.
  bool Read(int output) {
    constexpr size_t kLongestLine = 4095;
    std::array<char, 4096> bytes;
    ssize_t size = 0;
    while ((size = read(output, bytes.data(), bytes.size())) > 0) {
      for (const char c : std::string_view(bytes.data(), static_cast<size_t>(size))) {
        if (c == '\n' || line_.size() == kLongestLine) EndLine();
        if (c != '\n' && c != '\0') line_ += c;
      }
    }
    if (size == 0 && !line_.empty()) EndLine();
    return size != 0;
  }

  // `status`: as from wait. Only the first one counts.
  void End(int status) {
    if (std::exchange(ended_, true)) return;
    const int code = WIFEXITED(status) ? WEXITSTATUS(status) : kBySignal + WTERMSIG(status);
    Note(node_, Happening::kStatus, {source_, index_, code});
  }

 private:
  void EndLine() { Note(node_, Happening::kOutput, {source_, index_}, std::exchange(line_, {})); }

  const int node_;
  const int source_;
  const int index_;
  std::string line_;
  bool ended_ = false;
};

}  // namespace

void BecomeCommand(int node, const std::string& command, Source source, int index) {
  RunningThread().command = {.exists = true, .source = static_cast<int>(source), .index = index};
  RunningCommand running(node, source, index);
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  // NOLINTNEXTLINE(cert-env33-c): the user's own command
  FILE* const shell = popen(("exec 2>&1; " + command).c_str(), "r");
  if (shell == nullptr) {
    running.End(W_EXITCODE(kCannotStart, 0));
    _exit(1);
  }
  pollfd output = {fileno(shell), POLLIN, 0};
  fcntl(output.fd, F_SETFL, O_NONBLOCK);
  sigset_t child;
  sigset_t before;
  sigemptyset(&child);
  sigaddset(&child, SIGCHLD);
  sigprocmask(SIG_BLOCK, &child, &before);
  signal(SIGCHLD, [](int) {});
  for (bool more = true; more;) {
    // A program has ended with its shell, even if a child still has the output. What other
    // commands must print may come from such a child.
    int status = 0;
    const bool ended = source == Source::kProgram && waitpid(-1, &status, WNOHANG) > 0;
    more = running.Read(output.fd);
    if (ended) running.End(status);
    if (more) ppoll(&output, 1, nullptr, &before);
  }
  running.End(pclose(shell));
  _exit(0);
}

}  // namespace cmapsim::inline world
