#include "tools/commands/core/target/machine_limits.h"

#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdint>

namespace cmapsim {
inline namespace tools {
namespace {

constexpr uint64_t kKibi = 1024;
constexpr uint64_t kMebi = kKibi * kKibi;

struct Need {
  __rlimit_resource resource;
  const char* what;
  const char* unit;
  rlim_t least;
  rlim_t in_unit;      // bytes in one unit of ulimit
  const char* option;  // of ulimit
  // Raising the limit now has no effect, because the size of threads' stacks is set when the
  // process starts.
  bool at_start = false;
  rlim_t advised = least;  // enough for a world too, which checks its own needs
};

// Measured with a margin: a worker has 522 descriptors, 4.9 GiB of addresses and 0.8 GiB of data.
constexpr std::array kNeeds = {
    Need{RLIMIT_STACK, "the stack size", "KiB", 8 * kMebi, kKibi, "-s", true},
    Need{RLIMIT_NOFILE, "open files", "descriptors", 1024, 1, "-n"},
    // A worker reserves addresses for large blocks (sim/host/memory/arena.h), and uses few of them.
    Need{RLIMIT_AS, "the address space", "KiB", 8'192 * kMebi, kKibi, "-v"},
    Need{RLIMIT_DATA, "the data segment", "KiB", 2'048 * kMebi, kKibi, "-d"},
    // Traces are files in memory, and so is the memory of a world.
    Need{RLIMIT_FSIZE, "the file size", "KiB", 256 * kMebi, kKibi, "-f", false, 1024 * kMebi},
    Need{RLIMIT_NPROC, "processes", "processes", 128, 1, "-u"},
};

std::string TextOfLimit(rlim_t value, const Need& need) {
  return std::to_string(value / need.in_unit) + " " + need.unit;
}

}  // namespace

ErrorOr<void> CheckLimits() {
  for (const Need& need : kNeeds) {
    rlimit now = {};
    if (getrlimit(need.resource, &now) != 0 || now.rlim_cur >= need.advised) continue;
    // This limit does not apply to root.
    if (need.resource == RLIMIT_NPROC && geteuid() == 0) continue;
    const rlim_t was = now.rlim_cur;
    now.rlim_cur = std::min(need.advised, now.rlim_max);
    const bool may = !need.at_start && now.rlim_max >= need.least;
    if (may && setrlimit(need.resource, &now) == 0) continue;
    if (was >= need.least) continue;
    return Error("the limit on " + std::string(need.what) + " is " + TextOfLimit(was, need) +
                 ", but cmapsim needs at least " + TextOfLimit(need.least, need) +
                 "; raise it with ulimit " + need.option + " " +
                 std::to_string(need.advised / need.in_unit));
  }
  return {};
}

}  // namespace tools
}  // namespace cmapsim
