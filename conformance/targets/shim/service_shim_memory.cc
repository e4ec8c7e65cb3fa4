// Makes the zeros of libqb's rings and of knet's buffers cheap.
//
// Libqb fills each new ring with zeros: 3 MB for each connection, and 8 MB when the daemon starts.
// Such a ring is a file in /dev/shm, whose pages are zeros until somebody writes to them. Giving
// the pages back has the same result as writing zeros, and costs no page faults. On machines where
// page faults are slow, they are most of what a live case costs.
//
// Knet fills 32 MB of new private memory with zeros, and then with a pattern.
#include <dlfcn.h>
#include <sys/mman.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <cstring>

#include "sim/world/corosync/local/service_orders.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr size_t kPage = 4096;
constexpr size_t kWorthACall = size_t{256} << 10;

// A check starts hundreds of daemons. Beside a program the daemon makes no more calls than it must,
// because they are in the world's log.
const bool kRunsInCheck = std::getenv(kOrdersVariable) != nullptr;
constexpr size_t kLargeBuffer = size_t{16} << 20;

// The kernel takes MADV_REMOVE only for a shared mapping of a file in memory, and MADV_FREE only
// for private memory without a file. Only there does MADV_DONTNEED give zeros.
bool ZeroByDiscardingPages(char* begin, size_t size) {
  if (madvise(begin, size, MADV_REMOVE) == 0) return true;
  return kRunsInCheck && size >= kLargeBuffer && madvise(begin, size, MADV_FREE) == 0 &&
         madvise(begin, size, MADV_DONTNEED) == 0;
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim

extern "C" void* memset(void* memory, int byte, size_t size) noexcept {
  static const auto real = reinterpret_cast<decltype(&memset)>(dlsym(RTLD_NEXT, "memset"));
  if (byte != 0 || size < cmapsim::kWorthACall) return real(memory, byte, size);
  char* const begin = static_cast<char*>(memory);
  const size_t before = -reinterpret_cast<uintptr_t>(begin) % cmapsim::kPage;
  const size_t whole = (size - before) / cmapsim::kPage * cmapsim::kPage;
  if (!cmapsim::ZeroByDiscardingPages(begin + before, whole)) return real(memory, byte, size);
  real(begin, 0, before);
  real(begin + before + whole, 0, size - before - whole);
  return memory;
}
