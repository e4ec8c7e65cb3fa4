// A library of the daemon's own version, whose functions have C's types.
//
//   const CorosyncLibrary quorum("libquorum.so.5");
//   quorum.Call("quorum_finalize", handle);
#pragma once

#include <corosync/corotypes.h>
#include <dlfcn.h>
#include <unistd.h>

#include <cstdio>
#include <utility>
#include <vector>

#include "sim/core/time.h"
#include "sim/init/virtual_time.h"

namespace cmapsim {
inline namespace init {

// Between two tries of what the daemon does not take at present.
inline constexpr Nanos kReconnect = 20 * kMillisecond;

class CorosyncLibrary {
 public:
  // Ends the process if there is no such library.
  explicit CorosyncLibrary(const char* name) : library_(dlopen(name, RTLD_NOW)) {
    if (library_ != nullptr) return;
    std::fprintf(stderr, "cmapsim: %s\n", dlerror());
    _exit(1);
  }
  template <typename... Arguments>
  cs_error_t Call(const char* name, Arguments... arguments) const {
    const auto function = reinterpret_cast<cs_error_t (*)(Arguments...)>(Find(name));
    return function == nullptr ? CS_ERR_LIBRARY : function(arguments...);
  }
  // A daemon that synchronises says CS_ERR_TRY_AGAIN.
  template <typename... Arguments>
  cs_error_t Insist(const char* name, Arguments... arguments) const {
    cs_error_t result = CS_OK;
    while ((result = Call(name, arguments...)) == CS_ERR_TRY_AGAIN) Sleep(kReconnect);
    return result;
  }

 private:
  // Names are literals, so their addresses tell them apart.
  void* Find(const char* name) const {
    for (const auto& [known, function] : functions_) {
      if (known == name) return function;
    }
    return functions_.emplace_back(name, dlsym(library_, name)).second;
  }

  void* library_;
  mutable std::vector<std::pair<const char*, void*>> functions_;
};

}  // namespace init
}  // namespace cmapsim
