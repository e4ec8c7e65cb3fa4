#include "sim/world/kernel/files/landlock.h"

#include <fcntl.h>
#include <sys/prctl.h>

#include <algorithm>

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// As linux/landlock.h, whose older versions lack some of these.
constexpr long kCreateRuleset = 444;
constexpr long kAddRule = 445;
constexpr long kRestrictSelf = 446;
constexpr uint64_t kWriteFile = 1 << 1;
constexpr uint64_t kChangeDirectory = 0x3ff << 4;  // remove, make each kind of file, and move
constexpr uint64_t kTruncate = 1 << 14;
// Under version 1 of Landlock no file can be moved to another directory.
constexpr long kLeastVersion = 2;

void Allow(long ruleset, const char* path, uint64_t rights) {
  struct [[gnu::packed]] {
    uint64_t rights;
    int32_t fd;
  } rule = {rights, static_cast<int32_t>(Syscall(SYS_open, path, O_PATH | O_CLOEXEC))};
  if (rule.fd < 0) return;
  Syscall(kAddRule, ruleset, 1, &rule, 0);
  Syscall(SYS_close, rule.fd);
}

}  // namespace

void ConfineChanges() {
  const auto& mounts = TheConfig().mounts;
  if (std::ranges::count(mounts, Mount::kLayer, &Mount::kind) == 0) return;
  const long version = Syscall(kCreateRuleset, nullptr, 0, 1);
  if (version < kLeastVersion) return;
  const uint64_t of_file = kWriteFile | (version > kLeastVersion ? kTruncate : 0);
  const uint64_t all = of_file | kChangeDirectory;
  const long ruleset = Syscall(kCreateRuleset, &all, sizeof all, 0);
  if (ruleset < 0) return;
  Allow(ruleset, DirectoryOfWorld().c_str(), all);
  for (const Mount& mount : mounts) {
    if (mount.kind == Mount::kMachine)
      Allow(ruleset, mount.path.empty() ? "/" : mount.path.c_str(), all);
  }
  for (const char* const path :
       {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty",
        "/dev/ptmx", "/dev/pts", "/dev/mqueue", "/proc"}) {
    Allow(ruleset, path, of_file);
  }
  Syscall(SYS_prctl, PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
  Syscall(kRestrictSelf, ruleset, 0);
  Syscall(SYS_close, ruleset);
}

}  // namespace kernel
}  // namespace cmapsim
