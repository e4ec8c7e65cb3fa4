#include "sim/preload/facts/entry_hook.h"

#include <dlfcn.h>
#include <sys/ucontext.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <string_view>

#include "sim/injection/caller.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/runtime/elf/file_symbols.h"

namespace cmapsim {
inline namespace preload {
namespace {

constexpr std::string_view kBreakpoint = "\xcc";  // int3

char* g_entry = nullptr;
char g_replaced_byte = 0;
void (*g_hook)() = nullptr;
struct sigaction g_action_before = {};

void OnTrap(int /*signal*/, siginfo_t* /*info*/, void* context) {
  const UntimedCalls unnoticed;
  const HarnessScope harness;
  const int error = errno;
  auto& next = static_cast<ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP];
  const bool ours = reinterpret_cast<intptr_t>(g_entry) + 1 == next;
  WriteCode(g_entry, {&g_replaced_byte, 1});
  Real().sigaction(SIGTRAP, &g_action_before, nullptr);
  --next;  // runs the instruction again: the original one, or the program's own breakpoint
  if (ours) g_hook();
  errno = error;
}

}  // namespace

bool HookEntry(const char* function, void (*hook)()) {
  g_entry = static_cast<char*>(dlsym(RTLD_DEFAULT, function));
  if (g_entry == nullptr) g_entry = FileSymbols(LoadedFile::Program()).Function(function).data();
  if (g_entry == nullptr) return false;
  g_replaced_byte = *g_entry;
  g_hook = hook;
  struct sigaction action = {};
  action.sa_sigaction = &OnTrap;
  // Run the handler on the alternate signal stack, so that the client's own stack does not change.
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  Real().sigaction(SIGTRAP, &action, &g_action_before);
  WriteCode(g_entry, kBreakpoint);
  return true;
}

}  // namespace preload
}  // namespace cmapsim
