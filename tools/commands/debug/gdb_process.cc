#include "tools/commands/debug/gdb_process.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <filesystem>
#include <string_view>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {

namespace {

// The scripts below have these numbers.
constexpr int kSetupFd = 6;
constexpr int kAttachFd = 7;
constexpr int kAnswerFd = 8;
constexpr int kSocketFd = 9;

// A world raises SIGSYS for each system call. `next` and `step` act on the innermost frame, which
// is cmapsim's after a stop. So they first run until the call of the frame that was shown has
// returned, and then repeat that return at the `ret` of cmapsim_system_call: gdb goes on to the end
// of the line.
constexpr char kSetup[] = R"(set exec-file-mismatch off
set sysroot /
set print thread-events off
set print inferior-events off
handle all nostop noprint pass
handle SIGSEGV SIGBUS SIGFPE SIGILL SIGABRT stop print pass
set $cmapsim_shown = 0
set $cmapsim_thread = 0
define cmapsim-select
  if $r8 == $arg0
    set $cmapsim_thread = $_thread
  end
end
define cmapsim-find
  if $cmapsim_level < 0 && (unsigned long)$pc >= $arg0 && (unsigned long)$pc < $arg1
    set $cmapsim_level = $cmapsim_frames
  end
  set $cmapsim_frames = $cmapsim_frames + 1
end
define cmapsim-back-into-call
  if $_thread != 0
    if *(void**)($sp - 8) == (void*)$pc && *(unsigned char*)$cmapsim_ret == 0xc3
      set $sp = $sp - 8
      set $pc = $cmapsim_ret
    end
  end
end
define cmapsim-return
  if $cmapsim_shown != 0 && $_thread == $cmapsim_thread
    eval "pipe tbreak *%lu thread %d | cat >/dev/null", $cmapsim_shown, $cmapsim_thread
    pipe continue | grep 'signal\|exited'
    pipe -- with language c -- cmapsim-back-into-call | cat >/dev/null
  end
end
define hook-next
  cmapsim-return
end
define hook-step
  cmapsim-return
end
define hook-stop
  set $cmapsim_shown = 0
end
define rewind
  dont-repeat
  if $argc == 0
    shell echo >&9; read -r answer <&9
  end
  if $argc == 1
    shell printf '%s\n' '$arg0' >&9; read -r answer <&9
  end
  if $argc == 2
    shell printf '%s\n' '$arg0,$arg1' >&9; read -r answer <&9
  end
  if $argc > 2
    shell printf '%s\n' '$arg0,$arg1,$arg2' >&9; read -r answer <&9
  end
  source /proc/self/fd/8
end
document rewind
Restart the run and stop at another place. Breakpoints are preserved.
Usage: rewind [PLACE]
PLACE is as for --gdb: crash, fault, end, 12.5s or line=40, optionally with ,node=NAME and ,process=NAME.
-2s and line=-10 are relative to the current position.
Without PLACE, go back one line of the trace, or one second in a cluster.
end
source /proc/self/fd/7
)";

// The virtual host protects a library's pages to see which it writes (sim/host/memory). Such a
// SIGSEGV has the code SEGV_ACCERR, and does not come twice for one address.
constexpr char kPassTrackedWrites[] = R"(handle SIGSEGV nostop noprint pass
pipe catch signal SIGSEGV | cat >/dev/null
condition $bpnum $_siginfo.si_code != 2 || $cmapsim_address == (long)$_siginfo._sifields._sigfault.si_addr || ($cmapsim_address = (long)$_siginfo._sifields._sigfault.si_addr) == 0
)";

constexpr char kLeaveProcess[] = R"(if $_thread != 0
  with confirm off -- kill
end
shell read -r answer <&9
source /proc/self/fd/7
)";

constexpr char kAttached[] = "attached!";

// The program, and its options as a shell reads them.
std::pair<std::string, std::string> GdbCommand() {
  const char* const given = std::getenv("CMAPSIM_GDB");
  std::string_view words = given == nullptr || given[0] == '\0' ? "gdb" : given;
  const std::string program(TakeTo(words, " "));
  return {program, std::string(words)};
}

std::string GdbWord(const std::string& path) {
  std::string word = "\"";
  for (const char c : path) word.append(c == '"' || c == '\\' ? "\\" : "") += c == '\n' ? '?' : c;
  return word + "\"";
}

// gdb has no other way to hide what one command prints.
std::string ScriptWithoutOutput(const std::string& command) {
  return "pipe -d __quiet -- " + command + " __quiet cat >/dev/null\n";
}

std::string ScriptToShowOwnFrame(const GdbTarget& target) {
  const CallFrame* const own = target.stack.OwnFrame();
  if (own == nullptr || target.stack.has_left_main) return {};
  std::string script = fmt::format("while $pc != {:#x}\n  up-silently\nend\n", own->address);
  // Go up once more for each inlined function, because its frame has its caller's address.
  for (const CallFrame* inner = own;
       inner != target.stack.frames.data() && (--inner)->address == own->address;) {
    script += "up-silently\n";
  }
  return script +
         (target.gets_signal ? "" : fmt::format("set $cmapsim_shown = {:#x}\n", own->address));
}

// Several files may define the function. The breakpoint is temporary, and the plan calls it first.
std::string ScriptToRunUntilFunction(const std::string& function) {
  return ScriptWithoutOutput("tbreak " + function) + "continue\n";
}

std::string ScriptToShowLibraryFrame(const GdbTarget& target) {
  std::error_code error;
  const std::string own = std::filesystem::canonical(target.library, error);
  const std::string maps = ReadWhole(ProcOf(target.pid) + "/maps").value_or("");
  std::string script = "set $cmapsim_level = -1\n";
  for (const std::string& file : {own, std::string("/libcmap.so")}) {
    for (std::string_view lines = maps; !lines.empty();) {
      std::string_view line = TakeTo(lines, "\n");
      const std::string_view begin = TakeTo(line, "-");
      const std::string_view end = TakeTo(line, " ");
      if (!line.starts_with("r-x") || line.find(file) == line.npos) continue;
      script +=
          "set $cmapsim_frames = 0\n" +
          ScriptWithoutOutput(fmt::format(
              "frame apply 100 -q -s -- with language c -- cmapsim-find 0x{} 0x{}", begin, end));
    }
  }
  return script + "if $cmapsim_level > 0\n  select-frame level $cmapsim_level\nend\nframe\n";
}

}  // namespace

GdbProcess::~GdbProcess() {
  while (runs()) {
    if (Receive(-1)) RefuseRewind();
  }
}

ErrorOr<void> GdbProcess::CheckInstalled() {
  const std::string program = GdbCommand().first;
  if (program.find('/') == program.npos ? FindInPath(program, "").has_value()
                                        : IsFile(program, X_OK))
    return {};
  return Error(program + " was not found; install the package gdb");
}

ErrorOr<void> GdbProcess::Attach(const GdbTarget& target) {
  std::string script;
  if (std::exchange(program_, target.program) != target.program)
    script += "with confirm off -- file " + GdbWord(target.program) + "\n";
  if (!runs() && !target.kernel.empty())
    script +=
        "with confirm off -- " + ScriptWithoutOutput("add-symbol-file " + GdbWord(target.kernel));
  script += ScriptWithoutOutput(fmt::format("attach {}", target.pid));
  script += fmt::format("shell echo '{}' >&9\n", kAttached);
  if (target.kernel.empty()) {
    script += std::string(runs() ? "" : kPassTrackedWrites) + "set $cmapsim_address = -1\n" +
              ScriptWithoutOutput("continue");
    script += target.function.empty() ? ScriptToShowLibraryFrame(target)
                                      : ScriptToRunUntilFunction(target.function);
  } else {
    script += fmt::format(
        "set $cmapsim_thread = $_thread\nthread apply all -q cmapsim-select "
        "{:#x}\n",
        target.registers);
    script += ScriptWithoutOutput("thread $cmapsim_thread") + "set $cmapsim_ret = $pc + 1\n";
    if (target.gets_signal) script += "continue\n";
    script += target.function.empty() ? ScriptToShowOwnFrame(target) + "frame\n"
                                      : ScriptToRunUntilFunction(target.function);
  }
  Send(attach_, script);
  if (auto started = runs() ? ErrorOr<void>() : Start(target); !started) return started;
  while (runs()) {
    const std::optional<std::string> line = Receive(-1);
    if (line == kAttached) return {};
    if (line) RefuseRewind();
  }
  return Error("gdb exited before it could attach");
}

ErrorOr<void> GdbProcess::Start(const GdbTarget& target) {
  std::array<int, 2> ends = {};
  if (!setup_.Fill(kSetup) || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0)
    return SystemError("starting gdb");
  const auto [program, options] = GdbCommand();
  ProcessStart start = {
      .words = {"/bin/sh", "-c",
                fmt::format(R"(exec "$0" -q -x /proc/self/fd/{} {})", kSetupFd, options), program},
      .variables = OwnVariables({"SHELL=/bin/sh"}),
      .descriptors = {{setup_.fd(), kSetupFd},
                      {attach_.fd(), kAttachFd},
                      {answer_.fd(), kAnswerFd},
                      {ends[1], kSocketFd}}};
  // Give gdb the same descriptor, because the process has loaded the library as /proc/self/fd/N.
  const int preload = open(target.preload.c_str(), O_RDONLY | O_CLOEXEC);
  if (preload >= 0) start.descriptors.emplace_back(preload, target.preload_fd);
  const auto pid = Spawn(start);
  close(ends[1]);
  close(preload);
  socket_ = ends[0];
  if (!pid) return Error("cannot start gdb: " + pid.error());
  pid_ = *pid;
  // Ignore Ctrl-C, which is meant for gdb. Use an empty handler, because the programs of later runs
  // would inherit SIG_IGN.
  struct sigaction nothing = {};
  nothing.sa_handler = [](int /*signal*/) {};
  nothing.sa_flags = SA_RESTART;
  sigaction(SIGINT, nullptr, &interrupt_);
  if (interrupt_.sa_handler != SIG_IGN) sigaction(SIGINT, &nothing, nullptr);
  return {};
}

std::optional<std::string> GdbProcess::Receive(int timeout_ms) {
  // A process that the user started from gdb may keep the socket open after gdb has ended. So the
  // wait is short, and waitpid tells whether gdb still runs.
  constexpr int kLookMs = 50;
  pollfd socket = {socket_, POLLIN, 0};
  std::string line;
  if (poll(&socket, 1, timeout_ms < 0 ? kLookMs : timeout_ms) > 0) {
    for (char c = 0; read(socket_, &c, 1) == 1; line += c) {
      if (c == '\n') return line;
    }
  }
  if (waitpid(pid_, nullptr, socket.revents != 0 ? 0 : WNOHANG) == 0) return std::nullopt;
  pid_ = -1;
  close(std::exchange(socket_, -1));
  sigaction(SIGINT, &interrupt_, nullptr);
  return std::nullopt;
}

void GdbProcess::Send(const MemoryFile& file, const std::string& script) const {
  if (file.Fill(script) && runs()) send(socket_, "\n", 1, MSG_NOSIGNAL);
}

std::optional<std::string> GdbProcess::ReceiveRewind(int timeout_ms) {
  return runs() ? Receive(timeout_ms) : std::nullopt;
}

void GdbProcess::RefuseRewind() { Send(answer_, ""); }
void GdbProcess::AcceptRewind() { Send(answer_, kLeaveProcess); }
void GdbProcess::AbandonRewind() { Send(attach_, ""); }

}  // namespace tools
}  // namespace cmapsim
