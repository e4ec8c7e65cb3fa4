// _exit(2) and quick_exit(3) run no exit handler, so this file notifies the body of both.
#include <unistd.h>

#include <cstdlib>

#include "sim/injection/c_library.h"
#include "testing/unit/body.h"

// Unlike at_quick_exit, it shows that the C library passes the status.
extern "C" int AtQuickExit(void (*function)(void* unused, int status),
                           void* library) __asm__("__cxa_at_quick_exit");

namespace {

// A signal handler may call _exit, so the function is looked up beforehand. Other libraries may
// still exit in their constructors.
void (*g_next_exit)(int) = nullptr;
[[gnu::constructor]] void FindNextExit() { g_next_exit = cmapsim::NextFunction{"_exit"}; }

// This runs after the program's own handlers. The C library's next call of _exit is not interposed.
[[gnu::constructor]] void EndQuickExitWithOwnExit() {
  const auto handler = [](void* /*unused*/, int status) {
    if (cmapsim::Body::Current() != nullptr) _exit(status);
  };
  AtQuickExit(handler, nullptr);
}

}  // namespace

extern "C" void _exit(int status) {
  if (cmapsim::Body* const body = cmapsim::Body::Current()) body->BeforeExit(status);
  if (g_next_exit == nullptr) FindNextExit();
  g_next_exit(status);
  __builtin_unreachable();
}
