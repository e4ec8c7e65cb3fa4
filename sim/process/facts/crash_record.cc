#include "sim/process/facts/crash_record.h"

#include <dlfcn.h>
#include <sys/mman.h>
#include <ucontext.h>
#include <unistd.h>
#include <unwind.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <cstddef>
#include <cstring>
#include <iterator>

#include "sim/host/calls/real_calls.h"
#include "sim/host/machine/caller.h"

namespace cmapsim::inline process {
namespace {

constexpr int kMostFrames = 40;
constexpr std::array kSignals = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT, SIGSYS, SIGTRAP};
// A stack that overflowed has no room for a handler.
constexpr size_t kStackSize = size_t{64} << 10;

SharedState* g_shared = nullptr;
pid_t g_process = 0;

// `returns`: the address is a return address, which is after the call itself.
void Append(const void* address, bool returns, size_t& size) {
  Dl_info module = {};
  if (dladdr(address, &module) == 0 || module.dli_fname == nullptr) return;
  const auto offset = static_cast<uint64_t>(static_cast<const char*>(address) -
                                            static_cast<const char*>(module.dli_fbase));
  const size_t name_size = std::strlen(module.dli_fname);
  if (size + name_size + 24 > kCrashCapacity) return;
  char* at = g_shared->crash + size;
  *at++ = '0';
  *at++ = 'x';
  at = std::to_chars(at, at + 17, offset - (returns ? 1 : 0), 16).ptr;
  *at++ = ' ';
  std::memcpy(at, module.dli_fname, name_size);
  at += name_size;
  *at++ = '\n';
  size = static_cast<size_t>(at - g_shared->crash);
}

// The base address of the module that contains `address`.
void* ModuleOf(const void* address) {
  Dl_info module = {};
  return dladdr(address, &module) == 0 ? nullptr : module.dli_fbase;
}

void OnCrash(int /*signal*/, siginfo_t* /*information*/, void* context) {
  if (Real().getpid() != g_process) return;  // a process that the program forked
  SetClient(Caller::kNone);
  RecordFrames(*g_shared, context);
}

}  // namespace

void RecordFrames(SharedState& shared, const void* context) {
  g_shared = &shared;
  void* const where = reinterpret_cast<void*>(  // NOLINT(performance-no-int-to-ptr)
      static_cast<const ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP]);
  std::array<void*, kMostFrames> frames;
  int count = 0;
  const auto visit = [&](_Unwind_Context* frame) {
    frames[static_cast<size_t>(count++)] = reinterpret_cast<void*>(_Unwind_GetIP(frame));
    return count < kMostFrames ? _URC_NO_REASON : _URC_END_OF_STACK;
  };
  _Unwind_Backtrace([](_Unwind_Context* frame,
                       void* given) { return (*static_cast<decltype(&visit)>(given))(frame); },
                    const_cast<void*>(static_cast<const void*>(&visit)));
  // Leaves out this handler, the callers of main or of the thread's function, and the virtual host
  // between them.
  void* const own = ModuleOf(reinterpret_cast<const void*>(&OnCrash));
  const auto is_own = [own](const void* frame) { return ModuleOf(frame) == own; };
  auto end = frames.begin() + count;
  auto frame = std::find(frames.begin(), end, where);
  const auto last_own =
      std::find_if(std::make_reverse_iterator(end), std::make_reverse_iterator(frame), is_own);
  if (last_own.base() != frame) end = last_own.base() - 1;
  size_t size = 0;
  Append(where, false, size);
  if (frame != end) ++frame;
  for (; frame != end; ++frame) {
    if (!is_own(*frame)) Append(*frame, true, size);
  }
  g_shared->crash_size.store(static_cast<uint32_t>(size), std::memory_order_release);
}

void RecordCrashes(SharedState& shared) {
  g_shared = &shared;
  g_process = Real().getpid();
  CatchCrashes(&OnCrash);
}

void CatchCrashes(void (*handler)(int, siginfo_t*, void*)) {
  stack_t stack = {};
  stack.ss_sp =
      Real().mmap(nullptr, kStackSize, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  stack.ss_size = kStackSize;
  if (stack.ss_sp != MAP_FAILED) sigaltstack(&stack, nullptr);
  struct sigaction action = {};
  action.sa_sigaction = handler;
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | static_cast<int>(SA_RESETHAND);
  sigemptyset(&action.sa_mask);
  for (const int signal : kSignals) Real().sigaction(signal, &action, nullptr);
}

}  // namespace cmapsim::process
