// Switches tasks at a library's memcpy(3), if the plan's schedule says so. Threads that share a
// buffer may make no other call between filling it and using it.
#if !defined(__SANITIZE_ADDRESS__)
#include <cerrno>
#include <cstring>

#include "sim/host/machine/virtual_host.h"
#include "sim/plan/client/build_library.h"

// The linker sets these around the code of the worker.
extern "C" const char __executable_start[], etext[];

namespace cmapsim {
inline namespace host {
namespace {

[[gnu::noinline]] void* CopyAsClient(void* to, const void* from, size_t size, const void* caller) {
  const bool is_of_library = caller < __executable_start || caller >= etext;
  const CopyFunction copy = is_of_library && MarksShadow() ? g_memmove_of_asan : &std::memmove;
  if (!is_of_library || !g_host->plan().schedule.at_copies) return copy(to, from, size);
  const HarnessScope harness;
  const int client_errno = errno;
  g_host->waits().Yield();
  copy(to, from, size);
  g_host->waits().Yield();
  errno = client_errno;
  return to;
}

}  // namespace
}  // namespace host
}  // namespace cmapsim

extern "C" void* memcpy(void* to, const void* from, size_t size) noexcept {
  if (!cmapsim::InClient()) return std::memmove(to, from, size);
  return cmapsim::CopyAsClient(to, from, size, __builtin_return_address(0));
}

#endif  // !defined(__SANITIZE_ADDRESS__)
