// _exit(2) runs no exit handler, so this definition tells the body that its process ends.
#include <unistd.h>

#include <cstdlib>

#include "sim/injection/c_library.h"
#include "testing/unit/body.h"

namespace {

// A signal handler may call _exit, so the function is looked up beforehand. Other libraries may
// still exit in their constructors.
void (*g_next_exit)(int) = nullptr;
[[gnu::constructor]] void FindNextExit() { g_next_exit = cmapsim::NextFunction{"_exit"}; }

}  // namespace

extern "C" void _exit(int status) {
  if (cmapsim::Body* const body = cmapsim::Body::Current()) body->BeforeExit(status);
  if (g_next_exit == nullptr) FindNextExit();
  g_next_exit(status);
  __builtin_unreachable();
}
