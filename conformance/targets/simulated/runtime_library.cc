// A libcmap that starts a thread while it is loaded, as the runtime of a language does, and that
// never connects.
#include <corosync/cmap.h>
#include <pthread.h>

namespace {

[[gnu::constructor]] void StartRuntime() {
  pthread_t thread = {};
  pthread_create(&thread, nullptr, [](void* nothing) { return nothing; }, nullptr);
}

}  // namespace

cs_error_t cmap_initialize(cmap_handle_t* /*handle*/) { return CS_ERR_LIBRARY; }
