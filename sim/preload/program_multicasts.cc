// Injects service.multicast.refuse.
//
// A multicast has no reply. Corosync refuses it by a flag in shared memory, for which qb_ipcc_sendv
// returns EAGAIN. The daemon never learns of such a call, so the client counts them.
#include <dlfcn.h>
#include <sys/uio.h>

#include <cerrno>
#include <string_view>

#include "sim/injection/counted/world_client.h"
#include "sim/preload/program_calls.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace preload {
namespace {

// All other requests come from one place in libqb, so the last answer is nearly always the next.
bool IsInMulticast(const void* caller) {
  static const void* last = nullptr;
  static bool is_in = false;
  if (caller == last) return is_in;
  Dl_info info = {};
  is_in = dladdr(caller, &info) != 0 && info.dli_sname != nullptr &&
          info.dli_sname == std::string_view("cpg_mcast_joined");
  last = caller;
  return is_in;
}

}  // namespace

extern "C" ssize_t qb_ipcc_sendv(void* connection, const iovec* parts, size_t count) {
  void* const caller = __builtin_return_address(0);
  static const auto real = [caller] {
    const HarnessScope harness;
    const UntimedCalls unnoticed;
    return reinterpret_cast<decltype(&qb_ipcc_sendv)>(FindFunction("qb_ipcc_sendv", caller));
  }();
  if (real == nullptr) return -ENOSYS;
  if (InWorld() && RunningThread().of_program && IsInMulticast(caller) &&
      InjectsInClient(FaultKind::kServiceMulticastRefuse)) {
    return -EAGAIN;
  }
  return real(connection, parts, count);
}

}  // namespace preload
}  // namespace cmapsim
