// Calls a library of the daemon's own version by name. Arguments must have the exact C types.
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
#include "sim/plan/client/build_library.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {

// The pause before a call that the daemon has refused for now is tried again.
inline constexpr Nanos kReconnect = 20 * kMillisecond;

// A client library of corosync, such as libquorum, that is loaded with dlopen.
class CorosyncLibrary {
 public:
  // Ends the process if there is no such library.
  explicit CorosyncLibrary(const char* name) {
    const auto opened = OpenLibraryOfBuild(name);
    library_ = opened.value_or(nullptr);
    if (opened) return;
    std::fprintf(stderr, "cmapsim: %s\n", opened.error().c_str());
    _exit(1);
  }
  template <typename... Arguments>
  cs_error_t Call(const char* name, Arguments... arguments) const {
    const auto function = reinterpret_cast<cs_error_t (*)(Arguments...)>(Find(name));
    return function == nullptr ? CS_ERR_LIBRARY : function(arguments...);
  }
  // Like Call, but retries while the daemon says CS_ERR_TRY_AGAIN, as it does when it synchronises.
  template <typename... Arguments>
  cs_error_t Insist(const char* name, Arguments... arguments) const {
    cs_error_t result = CS_OK;
    while ((result = Call(name, arguments...)) == CS_ERR_TRY_AGAIN) Sleep(kReconnect);
    return result;
  }

 private:
  // The cache compares addresses, so a name must stay unchanged for as long as it is cached.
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
