#include "testing/fuzz/program/guards/link.h"

#include <dlfcn.h>

#include <cstdlib>
#include <string>

#include "testing/fuzz/loaded_file.h"
#include "testing/fuzz/refusal.h"

namespace cmapsim {
inline namespace fuzz {

void RequireExports(bool is_fuzzer) {
  const LoadedFile executable = LoadedFile::All().front();
  const auto require = [&](const char* name, const void* found) {
    if (executable.Contains(found)) return;
    Refuse("the program does not export " + std::string(name) +
           ", so cmapsim cannot run it; expected a link with the static runtime of "
           "AddressSanitizer, and without a linker script or an option that hides symbols or gives "
           "them versions");
  };
  const char* const hooks = "__sanitizer_install_malloc_and_free_hooks";
  require(hooks, dlsym(RTLD_DEFAULT, hooks));
  // Take the address of malloc as this library is bound to it. dlsym would also find a malloc with
  // another symbol version, which no library calls.
  if (is_fuzzer) require("the sanitizer's malloc", Address(&std::malloc));
}

}  // namespace fuzz
}  // namespace cmapsim
