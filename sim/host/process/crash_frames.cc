#include "sim/host/process/crash_frames.h"

#include <dlfcn.h>
#include <unwind.h>

#include <csignal>
#include <cstdio>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/target_memory.h"

namespace cmapsim {
inline namespace host {
namespace {

int g_frames_fd = -1;

struct FrameWalk {
  bool is_in_handler = false;
  int written = 0;
};

_Unwind_Reason_Code WriteCrashFrame(_Unwind_Context* frame, void* walk) {
  constexpr int kMostFrames = 96;  // a panic of Rust has dozens before the library's own
  auto& [is_in_handler, written] = *static_cast<FrameWalk*>(walk);
  int is_interrupted = 0;
  const auto* const next = reinterpret_cast<const char*>(_Unwind_GetIPInfo(frame, &is_interrupted));
  // The frames of this handler come before the interrupted one.
  if (is_in_handler && written == 0 && is_interrupted == 0) return _URC_NO_REASON;
  const char* const instruction = is_interrupted != 0 || next == nullptr ? next : next - 1;
  if (Dl_info file = {}; dladdr(instruction, &file) != 0) {
    dprintf(g_frames_fd, "0x%tx %s\n", instruction - static_cast<const char*>(file.dli_fbase),
            file.dli_fname);
  }
  return ++written < kMostFrames ? _URC_NO_REASON : _URC_END_OF_STACK;
}

void OnFatalSignal(int signal, siginfo_t* info, void* /*context*/) {
  const HarnessScope harness;
  if (signal == SIGSEGV && info->si_code == SEGV_ACCERR && g_target_memory->OnWrite(info->si_addr))
    return;
  FrameWalk walk = {.is_in_handler = true};
  _Unwind_Backtrace(&WriteCrashFrame, &walk);
  Real().signal(signal, SIG_DFL);
  Real().raise(signal);
}

}  // namespace

void WriteFramesIfAsked() {
  const HarnessScope harness;
  if (FrameWalk walk; g_frames_fd >= 0) _Unwind_Backtrace(&WriteCrashFrame, &walk);
}

void WriteFramesAtCrash(int fd) {
  g_frames_fd = fd;
  struct sigaction action = {};
  action.sa_sigaction = &OnFatalSignal;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT})
    sigaction(signal, &action, nullptr);
}

}  // namespace host
}  // namespace cmapsim
