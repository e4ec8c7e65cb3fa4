#include "sim/api/fuzz/program/modules.h"

#include <dlfcn.h>

#include <algorithm>

#include "sim/api/fuzz/program/fresh_process.h"
#include "sim/host/injection/caller.h"

namespace cmapsim {
inline namespace fuzz {

bool LoadModules(const std::vector<std::string>& paths) {
  const auto load = [](const std::string& path, int scope) {
    return dlopen(path.c_str(), RTLD_LAZY | RTLD_NODELETE | scope) != nullptr;
  };
  for (auto path = paths.begin(); path != paths.end(); ++path) {
    if (load(*path, RTLD_LOCAL)) continue;
    // It needs a symbol of an earlier module, which the program loads with RTLD_GLOBAL.
    std::for_each(paths.begin(), path, [load](const auto& earlier) { load(earlier, RTLD_GLOBAL); });
    if (!load(*path, RTLD_LOCAL)) return false;
  }
  return true;
}

// NOLINTNEXTLINE(bugprone-reserved-identifier): see allocations.h
extern "C" int __wrap_dlclose(void* handle) {
  if (InClient()) {
    const HarnessScope harness;
    if (std::ranges::any_of(FreshProcess::Current()->NewFiles(), &MustBeRestored)) return 0;
  }
  return dlclose(handle);
}

void WrapUnloading(const LoadedFile& file) { file.Rebind({{"dlclose", Address(&__wrap_dlclose)}}); }

}  // namespace fuzz
}  // namespace cmapsim
