// The library that a world preloads into its programs. It wraps main: from there on their calls are
// counted (world_program.h). Calls that their libraries made while they were loaded were not.
#include <string>

#include "sim/injection/c_library.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/facts/call_stack.h"
#include "sim/preload/program_end.h"
#include "sim/preload/world_program.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/nesting/nesting.h"

namespace cmapsim {
inline namespace preload {
namespace {

static_assert(CMAPSIM_ENTRY_OF_WORLD == kIsCounted);

int (*g_main)(int, char**, char**) = nullptr;

int CountedMain(int argc, char** argv, char** environment) {
  if (IsCountedInWorld()) CountCalls();
  OmitCallersOf(__builtin_frame_address(0));
  const int status = g_main(argc, argv, environment);
  OmitCallersOf(nullptr);
  NoteExit();
  return status;
}

}  // namespace
}  // namespace preload
}  // namespace cmapsim

extern "C" int __libc_start_main(int (*main)(int, char**, char**), int argc, char** argv,
                                 void (*init)(), void (*fini)(), void (*rtld_fini)(),
                                 void* stack_end) {
  const decltype(&__libc_start_main) real = cmapsim::NextFunction{"__libc_start_main"};
  cmapsim::g_main = main;
  return real(&cmapsim::CountedMain, argc, argv, init, fini, cmapsim::WrapFinaliser(rtld_fini),
              stack_end);
}

// testing/client.c calls this, and released test programs rely on its name.
extern "C" void cmapsim_end_world_for_tests() {
  using namespace cmapsim;  // NOLINT(google-build-using-namespace)
  SetClient(Caller::kHarness);
  const std::string changed(TheFiles().changed_by_program.view());
  if (changed.empty()) return EndWorldWithError(CMAPSIM_TESTS_IN_WORLD);
  const std::string message =
      "a wrapper started a cmapsim test program after changing " + changed +
      ", so it cannot be restarted outside the simulation; use `cmapsim run "
      "--env=CMAPSIM_TESTS=1 -- WRAPPER`, or start the wrapper without `cmapsim run`";
  EndWorldWithError(message.c_str());
}
