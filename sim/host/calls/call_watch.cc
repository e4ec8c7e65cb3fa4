#include "sim/host/calls/call_watch.h"

#include <dlfcn.h>
#include <sys/auxv.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <ucontext.h>

#include <cstring>
#include <span>

#include "sim/host/calls/carry_out.h"
#include "sim/host/calls/harmless_calls.h"
#include "sim/host/calls/real_calls.h"
#include "sim/plan/client/build_library.h"
#include "sim/runtime/elf/loaded_file.h"

// These two are null without a sanitizer. If the sanitizer is linked statically, these references
// make the program export them.
extern "C" [[gnu::weak]] void __sanitizer_set_report_path(const char* path);
extern "C" [[gnu::weak]] void __sanitizer_set_death_callback(void (*callback)());

namespace cmapsim {
inline namespace host {
namespace {

static_assert(static_cast<int>(Caller::kHarness) == SYSCALL_DISPATCH_FILTER_ALLOW &&
              static_cast<int>(Caller::kClient) == SYSCALL_DISPATCH_FILTER_BLOCK);

// The C library's code that returns from a handler. Its system call is never watched.
greg_t g_restorer = 0;
constexpr size_t kRestorerSize = 10;

// Whether a sanitizer makes this system call for itself, for example to start its symbolizer. It
// exports no symbol for that code, but the linker places the code between the two functions above.
bool IsSanitizersOwnCall(const RealSystemCall& call, const void* address) {
  const void* const begin = reinterpret_cast<const void*>(&__sanitizer_set_report_path);
  const void* const end = reinterpret_cast<const void*>(&__sanitizer_set_death_callback);
  // A clone with a new stack is excluded, because its thread could not return from this handler.
  const bool changes_stack = call.number == SYS_clone && call.arguments[1] != 0;
  return begin != nullptr && address > begin && address < end && !changes_stack;
}

// The dynamic linker and the vDSO belong to the C library. A sanitizer that a library has loaded
// maps its shadow memory anew to clear that of a large frame.
bool IsCallOfRuntime(const RealSystemCall& call, const void* address) {
  Dl_info file = {};
  if (dladdr(address, &file) == 0) return false;
  if (IsSanitizerRuntime(file.dli_fname))
    return call.number == SYS_mmap || call.number == SYS_munmap;
  const auto base = reinterpret_cast<uintptr_t>(file.dli_fbase);
  return base == getauxval(AT_BASE) || base == getauxval(AT_SYSINFO_EHDR);
}

// The segment of the C library that has its code.
std::span<const char> CodeOfCLibrary() {
  const auto* const restorer = reinterpret_cast<const void*>(g_restorer);
  const auto library = LoadedFile::Containing(restorer);
  return library ? library->SegmentAt(restorer) : Memory();
}

long CarryOutWatchedCall(const RealSystemCall& call, const void* address) {
  if (IsSanitizersOwnCall(call, address)) return call.Make();
  RequireExactCall(*g_host, call, address);
  if (g_host->code() == ClientCode::kFuzzTarget) return MakeSystemCallIfHarmless(*g_host, call);
  return IsCallOfRuntime(call, address) ? call.Make() : CarryOutSystemCall(*g_host, call);
}

void OnWatchedCall(int signal, siginfo_t* info, void* given) {
  constexpr int kByDispatch = 2;  // SYS_USER_DISPATCH
  const HarnessScope harness;
  if (info->si_code != kByDispatch) {
    Real().signal(signal, SIG_DFL);
    Real().raise(signal);
  }
  auto& context = *static_cast<ucontext_t*>(given);
  greg_t* const r = context.uc_mcontext.gregs;
  if (info->si_syscall == SYS_rt_sigreturn) {
    r[REG_RIP] = g_restorer;
    return;
  }
  const RealSystemCall call = {
      info->si_syscall, {r[REG_RDI], r[REG_RSI], r[REG_RDX], r[REG_R10], r[REG_R8], r[REG_R9]}};
  r[REG_RAX] = CarryOutWatchedCall(call, info->si_call_addr);
  // When this handler returns, Linux restores the signal stack and the signal mask from the
  // context, so the client's change of either must be copied there. SIGSYS stays unblocked, because
  // Linux would otherwise kill the process at the next watched call.
  if (call.number == SYS_sigaltstack) sigaltstack(nullptr, &context.uc_stack);
  if (call.number == SYS_rt_sigprocmask) {
    uint64_t& mask = context.uc_sigmask.__val[0];
    Real().syscall(SYS_rt_sigprocmask, SIG_BLOCK, nullptr, &mask, sizeof mask);
    mask &= ~SignalBit(SIGSYS);
  }
}

thread_local constinit bool t_is_watched = false;

bool InstallHandler() {
  // Watch nothing under Valgrind, because Valgrind's own system calls would be caught too.
  const char* const preload = std::getenv("LD_PRELOAD");
  if (preload != nullptr && std::strstr(preload, "vgpreload_core") != nullptr) return false;
  struct sigaction action = {};
  action.sa_sigaction = &OnWatchedCall;
  action.sa_flags = SA_SIGINFO | SA_NODEFER;
  Real().sigaction(SIGSYS, &action, nullptr);
  Real().sigaction(SIGSYS, nullptr, &action);
  g_restorer = reinterpret_cast<greg_t>(action.sa_restorer);
  return pthread_atfork(nullptr, nullptr, [] { t_is_watched = false; }) == 0;
}

}  // namespace

bool IsThisThreadWatched() { return t_is_watched; }

bool WatchThisThread(ClientCode code) {
  if (code == ClientCode::kLibrary && t_is_watched) return true;
  static const bool has_handler = InstallHandler();
  // Unblock SIGSYS again, because the program may have blocked it since the last run.
  const uint64_t mask = SignalBit(SIGSYS);
  Real().syscall(SYS_rt_sigprocmask, SIG_UNBLOCK, &mask, nullptr, sizeof mask);
  if (has_handler && !t_is_watched) {
    const std::span<const char> unwatched =
        code == ClientCode::kLibrary
            ? CodeOfCLibrary()
            : std::span(reinterpret_cast<const char*>(g_restorer), kRestorerSize);
    t_is_watched = prctl(PR_SET_SYSCALL_USER_DISPATCH, PR_SYS_DISPATCH_ON, unwatched.data(),
                         unwatched.size(), &t_client) == 0;
  }
  return t_is_watched;
}

}  // namespace host
}  // namespace cmapsim
