#include "testing/fuzz/engine/refusal.h"

#include <dlfcn.h>
#include <execinfo.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "sim/core/process/proc.h"
#include "sim/host/calls/call_watch.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/injection/caller.h"
#include "testing/fuzz/engine/output.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

void (*g_on_refusal)(std::string_view) = nullptr;

// AFL++ discards a target's output, and takes any exit for the end of an ordinary input. So this
// function writes the message to AFL++'s own standard error, and kills the fork server. That server
// is a copy of this program and the parent of this process; until it starts, AFL++ is the parent.
void StopAfl(const std::string& line) {
  if (std::getenv("__AFL_SHM_ID") == nullptr) return;
  const std::string parent = ProcOf(getppid());
  std::error_code error;
  const bool is_server = std::filesystem::equivalent(parent + "/exe", "/proc/self/exe", error);
  if (!is_server && !FieldOf(parent + "/status", "Name:").starts_with("afl-")) return;
  const std::string afl = is_server ? "/proc/" + FieldOf(parent + "/status", "PPid:") : parent;
  std::ofstream(afl + "/fd/2", std::ios::app) << '\n' << line;
  if (is_server) kill(getppid(), SIGKILL);
}

}  // namespace

void Say(const std::string& text) {
  const std::string line = "cmapsim: " + text + "\n";
  const int fd = DescriptorOfMessages();
  fd == STDERR_FILENO ? std::fputs(line.c_str(), stderr) : dprintf(fd, "%s", line.c_str());
}

void Refuse(const std::string& problem) {
  SetClient(Caller::kHarness);
  RestoreStandardError();
  ShowOutput();
  // Only stdout is flushed: another stream may hold data for a file that the client must not
  // change.
  std::fflush(stdout);
  if (g_on_refusal != nullptr) g_on_refusal(problem);
  Say(problem);
  StopAfl("cmapsim: " + problem + "\n");
  _exit(2);
}

void OnRefusal(void (*note)(std::string_view)) { g_on_refusal = note; }

void RefuseWithStackTrace(const std::string& problem) {
  SetClient(Caller::kHarness);
  RestoreStandardError();
  ShowOutput();
  std::fflush(stdout);
  std::fputs("The client's stack:\n", stderr);
  // Prefer the sanitizer's stack trace, because it has file names and line numbers.
  if (void* const print = dlsym(RTLD_DEFAULT, "__sanitizer_print_stack_trace")) {
    reinterpret_cast<void (*)()>(print)();
  } else {
    std::array<void*, 64> frames;
    backtrace_symbols_fd(frames.data(), backtrace(frames.data(), frames.size()), STDERR_FILENO);
  }
  Refuse(problem);
}

void WatchSystemCallsOrWarn() {
  static bool has_said = false;
  if (WatchThisThread(ClientCode::kFuzzTarget) || std::exchange(has_said, true)) return;
  Say("note: cmapsim cannot monitor the client's system calls on kernels older than Linux 5.11 or "
      "under valgrind, so system calls that bypass the intercepted C library functions will reach "
      "the real system");
}

// A sweep follows a daemon that has left the foreground only with the real corosync.
std::string SuggestedFuzzCommand() {
  const bool is_child =
      g_host != nullptr && g_host->pretended().count(Pretence::kContinuedAsChild) > 0;
  return is_child ? "`cmapsim fuzz --corosync -- PROGRAM`" : "`cmapsim fuzz -- PROGRAM`";
}

void RefuseCall(std::string_view lacking) {
  SetClient(Caller::kHarness);
  if (g_host->runs_process()) {
    RefuseWithStackTrace(
        "the program uses a feature that fuzzers built with cmapsim-cc do not simulate: " +
        std::string(lacking) +
        "; run the program with arguments that avoid this feature, or fuzz an ordinary build "
        "with " +
        SuggestedFuzzCommand());
  }
  RefuseWithStackTrace(
      "the client uses a feature that cmapsim/fuzz.h does not simulate: " + std::string(lacking) +
      "; avoid this feature in the fuzz target, or fuzz the whole program with " +
      SuggestedFuzzCommand());
}

}  // namespace fuzz
}  // namespace cmapsim
