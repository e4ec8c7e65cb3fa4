#include "sim/plan/client/cmap_api.h"

#include <dlfcn.h>

#include <filesystem>

#include "sim/plan/client/build_library.h"
#include "sim/plan/client/process_state.h"
#include "sim/plan/client/tested_library.h"

namespace cmapsim {
inline namespace client {

std::vector<std::string> ResolveCmapApi(void* dl_handle, CmapApi& api) {
  std::vector<std::string> missing;
#define CMAPSIM_X(name, needed)                                             \
  api.name = reinterpret_cast<decltype(api.name)>(dlsym(dl_handle, #name)); \
  if (needed && api.name == nullptr) missing.emplace_back(#name);
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  return missing;
}

ErrorOr<bool> LoadCmapApi(const std::string& path, CmapApi& api) {
  g_tests_library = true;
  const size_t threads = CountOwnThreads();
  const uint64_t signals = DigestOfCommonSignals();
  const auto library = OpenLibraryOfBuild(path);
  if (!library) return Error("cannot load the library: " + library.error());
  api.changed_signals = DigestOfCommonSignals() != signals;
  std::string missing;
  for (const std::string& name : ResolveCmapApi(*library, api))
    missing += (missing.empty() ? "" : ", ") + name;
  if (!missing.empty())
    return Error("the library " + path + " does not define " + missing + "; is it a libcmap?");
  return CountOwnThreads() > threads;
}

std::vector<std::string> NotOffered(const CmapApi& api) {
  std::vector<std::string> names;
#define CMAPSIM_X(name, needed) \
  if (api.name == nullptr) names.emplace_back(#name);
  CMAPSIM_CMAP_FUNCTIONS(CMAPSIM_X)
#undef CMAPSIM_X
  return names;
}

size_t CountOwnThreads() {
  std::error_code error;
  return static_cast<size_t>(
      std::distance(std::filesystem::directory_iterator("/proc/self/task", error), {}));
}

}  // namespace client
}  // namespace cmapsim
