#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline host {

// An older C library lacks some functions, such as epoll_pwait2 before glibc 2.35. Programs that
// run with it do not call them.
void* FindNext(const char* name) {
  void (*const lacking)() = [] {
    std::fputs("cmapsim: a function was called that this C library lacks\n", stderr);
    std::abort();
  };
  void* const function = dlsym(RTLD_NEXT, name);
  return function != nullptr ? function : reinterpret_cast<void*>(lacking);
}

const RealCalls& LookUpRealCalls() {
  static const RealCalls real;
  g_real_calls.store(&real, std::memory_order_release);
  return real;
}

}  // namespace cmapsim::host
