// The client's use of memory in a libcmap, which passes all calls on to the machine's.
#include <corosync/cmap.h>
#include <dlfcn.h>

extern "C" void UseMemory();

namespace {
const auto kGenuine =
    reinterpret_cast<decltype(&cmap_context_set)>(dlsym(RTLD_NEXT, "cmap_context_set"));
}  // namespace

cs_error_t cmap_context_set(cmap_handle_t handle, const void* context) {
  UseMemory();
  return kGenuine(handle, context);
}
