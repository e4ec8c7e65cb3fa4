// One call into the library under test, as client code makes it.
//
//   const int64_t result = Call(world, api.cmap_finalize, handle);   // kNotOffered if null
//
// While an InLibrary exists, `world` carries out the calls of the C library.
#pragma once

#include <cerrno>
#include <cstdint>

#include "sim/plan/client/client_task.h"

namespace cmapsim {
inline namespace client {

// The result of Call if the library lacks the function.
inline constexpr int64_t kNotOffered = -1;

// While this object exists, the thread runs client code, whose C library calls are interposed.
class InLibrary {
 public:
  explicit InLibrary(ClientEnvironment& world) : world_(world) { world_.EnterClient(); }
  ~InLibrary() { world_.LeaveClient(); }
  InLibrary(const InLibrary&) = delete;
  InLibrary& operator=(const InLibrary&) = delete;

 private:
  ClientEnvironment& world_;
};

// What a library finds in the variables that it has not initialized.
inline constinit uint64_t g_stack_filling = 0;
// What it finds in errno.
inline constinit int g_errno_before_calls = 0;

// Fills the 4 KiB below the current frame, where the library's frame will be. After a broken reply
// a library may return uninitialized stack memory. Then the trace must not depend on what the
// harness left there.
__attribute__((always_inline)) inline void FillStackBelowFrame() {
  asm volatile(
      "leaq -4096(%%rsp), %%rdi\n\t"
      "movl $512, %%ecx\n\t"
      "rep stosq"
      :
      : "a"(g_stack_filling)
      : "rdi", "rcx", "memory", "cc");
}

// Calls the library's function `fn` as client code. Returns its result, or kNotOffered.
template <typename Fn, typename... Args>
int64_t Call(ClientEnvironment& world, Fn fn, Args... args) {
  if (fn == nullptr) return kNotOffered;
  const InLibrary in_library(world);
  errno = g_errno_before_calls;
  FillStackBelowFrame();
  const auto result = static_cast<int64_t>(fn(args...));
  return result == kCallNotOffered ? kNotOffered : result;
}

}  // namespace client
}  // namespace cmapsim
