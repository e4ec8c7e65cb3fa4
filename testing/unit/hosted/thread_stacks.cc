// The virtual host gives each thread at least the default stack, which would hide the overflow of a
// smaller one. So a case that chooses a stack needs a world.
#include <dlfcn.h>
#include <pthread.h>

#include <cstddef>

#include "sim/host/machine/virtual_host.h"
#include "sim/injection/caller.h"

namespace {

template <typename... Arguments>
int CallOutsideOfCase(const char* name, Arguments... arguments) {
  if (cmapsim::InClient()) cmapsim::g_host->NeedWorld(name);
  return reinterpret_cast<int (*)(Arguments...)>(dlsym(RTLD_NEXT, name))(arguments...);
}

}  // namespace

extern "C" {

int pthread_attr_setstacksize(pthread_attr_t* attributes, size_t size) noexcept {
  return CallOutsideOfCase(__func__, attributes, size);
}

int pthread_attr_setstack(pthread_attr_t* attributes, void* stack, size_t size) noexcept {
  return CallOutsideOfCase(__func__, attributes, stack, size);
}

}  // extern "C"
