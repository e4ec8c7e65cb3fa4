// A libcmap that starts a thread while it is loaded, as the runtime of a language does. It makes a
// raw system call, and never connects.
#include <corosync/cmap.h>
#include <pthread.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace {

void* Wait(void* /*unused*/) {
  for (;;) pause();
}

[[gnu::constructor]] void StartRuntime() {
  pthread_t thread = {};
  pthread_create(&thread, nullptr, &Wait, nullptr);
}

}  // namespace

cs_error_t cmap_initialize(cmap_handle_t* /*handle*/) {
  syscall(SYS_poll, nullptr, 0, 0);
  return CS_ERR_LIBRARY;
}
