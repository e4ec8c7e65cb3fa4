#include "sim/preload/facts/entry_hook.h"

#include <dlfcn.h>
#include <sys/ucontext.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <string_view>

#include "sim/injection/caller.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/facts/own_file.h"

namespace cmapsim {
inline namespace preload {
namespace {

constexpr std::string_view kBreakpoint = "\xcc";  // int3

struct Breakpoint {
  char* at;
  char instruction;
};

std::vector<Breakpoint> g_places;
void (*g_hook)() = nullptr;
struct sigaction g_action_before = {};

void OnTrap(int /*signal*/, siginfo_t* /*info*/, void* context) {
  const UntimedCalls unnoticed;
  const HarnessScope harness;
  const int error = errno;
  auto& next = static_cast<ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP];
  const auto is_here = [&](const Breakpoint& place) {
    return reinterpret_cast<intptr_t>(place.at) + 1 == next;
  };
  const bool ours = std::any_of(g_places.begin(), g_places.end(), is_here);
  for (const Breakpoint& place : g_places) WriteCode(place.at, {&place.instruction, 1});
  g_places.clear();
  Real().sigaction(SIGTRAP, &g_action_before, nullptr);
  --next;  // runs the instruction again: the original one, or the program's own breakpoint
  if (ours) g_hook();
  errno = error;
}

}  // namespace

bool HookEntry(const std::vector<std::string>& functions, void (*hook)()) {
  for (const std::string& name : functions) {
    auto* at = static_cast<char*>(dlsym(RTLD_DEFAULT, name.c_str()));
    if (at == nullptr) at = OwnFile().Function(name).data();
    if (at != nullptr) g_places.push_back({at, *at});
  }
  if (g_places.empty()) return false;
  g_hook = hook;
  struct sigaction action = {};
  action.sa_sigaction = &OnTrap;
  // The handler runs on the stack of signals, so that the client's own stack does not change.
  action.sa_flags = SA_SIGINFO | SA_ONSTACK;
  Real().sigaction(SIGTRAP, &action, &g_action_before);
  for (const Breakpoint& place : g_places) WriteCode(place.at, kBreakpoint);
  return true;
}

}  // namespace preload
}  // namespace cmapsim
