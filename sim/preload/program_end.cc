#include "sim/preload/program_end.h"

#include <utility>

#include "sim/injection/c_library.h"
#include "sim/injection/caller.h"

namespace cmapsim {
inline namespace preload {
namespace {

EndFunction g_end = nullptr;
void (*g_finaliser)() = nullptr;
bool g_at_exit = false;
bool g_at_quick_exit = false;

int (*NextOnExit())(void (*)(int, void*), void*) { return NextFunction{"on_exit"}; }
int (*NextAtQuickExit())(void (*)(void*), void*) { return NextFunction{"__cxa_at_quick_exit"}; }

void End(int status, void* /*unused*/) {
  if (g_end != nullptr) std::exchange(g_end, nullptr)(status);
}

// The C library runs first the function that was registered last. So End must be registered first.
void EndAtExit() {
  if (std::exchange(g_at_exit, true)) return;
  const HarnessScope harness;
  NextOnExit()(&End, nullptr);
}

void EndAtQuickExit() {
  if (std::exchange(g_at_quick_exit, true)) return;
  const HarnessScope harness;
  NextAtQuickExit()([](void*) { End(0, nullptr); }, nullptr);
}

// Runs in place of the dynamic linker's finaliser. Functions that the destructors register run
// before End.
void Finalise() {
  EndAtExit();
  if (g_finaliser != nullptr) g_finaliser();
}

}  // namespace

void CallAfterDestructors(EndFunction end) {
  g_end = end;
  EndAtQuickExit();
}

void (*WrapFinaliser(void (*finaliser)()))() {
  g_finaliser = finaliser;
  return &Finalise;
}

}  // namespace preload
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

// Replaces the C library's function inside this library, so that no object here is ever destroyed.
__attribute__((visibility("hidden"))) int __cxa_atexit(void (*)(void*), void*, void*) noexcept {
  return 0;
}

// A library's constructor may register a function early. End must be registered before it, to run
// after it.

int on_exit(void (*function)(int, void*), void* argument) noexcept {
  EndAtExit();
  return NextOnExit()(function, argument);
}

int __cxa_at_quick_exit(void (*function)(void*), void* library) noexcept {
  EndAtQuickExit();
  return NextAtQuickExit()(function, library);
}

}  // extern "C"
