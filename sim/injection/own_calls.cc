#include "sim/injection/own_calls.h"

#include <dlfcn.h>
#include <unwind.h>

#include <array>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "sim/plan/client/tested_library.h"

namespace cmapsim {
inline namespace injection {
namespace {

// The function's name decides, and not its file, because libqb may be linked statically.
bool ReturnsIntoLibqb(uintptr_t address) {
  struct Known {
    uintptr_t address;
    bool is_libqb;
  };
  // dladdr searches all symbols of a file, and a fault may be injected thousands of times in a run.
  static constinit std::array<Known, 251> cache = {};
  Known& known = cache[address % cache.size()];
  if (known.address == address) return known.is_libqb;
  Dl_info info = {};
  // NOLINTNEXTLINE(performance-no-int-to-ptr)
  const bool has_name = dladdr(reinterpret_cast<void*>(address - 1), &info) != 0 && info.dli_sname;
  known = {address, has_name && std::string_view(info.dli_sname).starts_with("qb_")};
  return known.is_libqb;
}

_Unwind_Reason_Code FindFrameOfLibqb(_Unwind_Context* frame, void* found) {
  if (!ReturnsIntoLibqb(_Unwind_GetIP(frame))) return _URC_NO_REASON;
  *static_cast<bool*>(found) = true;
  return _URC_END_OF_STACK;
}

// The first unwinding of a process leaves other bytes on the stack than later ones. A library that
// reads uninitialised memory would bring that difference into the trace.
[[gnu::noinline]] void ClearStackOfUnwinder() {
  std::array<char, 8192> bytes;
  explicit_bzero(bytes.data(), bytes.size());
}

}  // namespace

bool IsOwnCallOfLibcmap() {
  if (!g_tests_library) return false;
  bool is_in_libqb = false;
  _Unwind_Backtrace(&FindFrameOfLibqb, &is_in_libqb);
  ClearStackOfUnwinder();
  return !is_in_libqb;
}

}  // namespace injection
}  // namespace cmapsim
