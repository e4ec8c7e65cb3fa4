#include "testing/fuzz/process/destructors.h"

#include <dlfcn.h>
#include <sys/auxv.h>

#include <cstdlib>

#include "sim/host/calls/carry_out.h"
#include "sim/injection/c_library.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

constinit bool g_guards_destructors = false;

struct Destructor {
  void (*run)(void*);
  void* object;
};

const void* BaseOfFileContaining(const void* address) {
  Dl_info info = {};
  return dladdr(address, &info) != 0 ? info.dli_fbase : nullptr;
}

// Only the exit handlers of other files than the executable and cmapsim are guarded, because those
// of the engine, the profiler and cmapsim must run. findings/exits.cc takes the program's own.
bool IsGuarded(const void* owner) {
  if (!g_guards_destructors) return false;
  const void* const file = BaseOfFileContaining(owner);
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  const auto* const in_program = reinterpret_cast<const void*>(getauxval(AT_PHDR));
  return file != BaseOfFileContaining(in_program) &&
         file != BaseOfFileContaining(&g_guards_destructors);
}

void RunDestructorIfInClient(void* kept) {
  const Destructor destructor = *static_cast<Destructor*>(kept);
  delete static_cast<Destructor*>(kept);
  if (InClient()) destructor.run(destructor.object);
}

}  // namespace

void GuardDestructors() {
  g_guards_destructors = true;
  SkipLocalsOfMainThread();
}

// These functions are defined here and not rebound, because a module calls them from its
// constructors, before its imports can be rebound.
extern "C" {

// NOLINTNEXTLINE(bugprone-reserved-identifier): the C library's name
int __cxa_atexit(void (*run)(void*), void* object, void* file) noexcept {
  const HarnessScope harness;
  static const auto real = reinterpret_cast<decltype(&__cxa_atexit)>(FindNext("__cxa_atexit"));
  if (!IsGuarded(file != nullptr ? file : Address(run))) return real(run, object, file);
  return real(&RunDestructorIfInClient, new Destructor{run, object}, file);
}

int on_exit(void (*run)(int, void*), void* argument) noexcept {
  const HarnessScope harness;
  static const auto real = reinterpret_cast<decltype(&on_exit)>(FindNext("on_exit"));
  return IsGuarded(Address(run)) ? 0 : real(run, argument);
}

}  // extern "C"

}  // namespace fuzz
}  // namespace cmapsim
