// The seccomp filter of a program. Calls that could reach a real corosync, and calls that start
// programs, first go to a supervisor (supervisor.h). All other calls pass at once.
//
//   const auto filter = MakeCallFilter({.files = true});       // once
//   ...
//   // in the child, between fork and exec; who gets the listener is the supervisor
//   const int listener = InstallCallFilter(*filter);           // -1 with errno
//
// The process and all its descendants keep the filter. It also sets no_new_privs, which the kernel
// demands from users other than root. So set-user-ID programs get no privileges.
#pragma once

#include <linux/filter.h>
#include <sys/types.h>

#include <string>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace sandbox {

struct CallFilterOptions {
  // Also filters calls that open, move or remove files by name. Needed if the program sees the
  // machine's /dev/shm.
  bool files = false;
  // Also filters signals to this process, and to all processes at once. 0: does not.
  pid_t launcher = 0;
};

using CallFilter = std::vector<sock_filter>;

[[nodiscard]] ErrorOr<CallFilter> MakeCallFilter(const CallFilterOptions& options);

// Installs the filter in the calling process. Returns seccomp's listener descriptor, or -1 with
// errno. EBUSY: another supervisor's filter is above this process. EINVAL, ENOSYS, EPERM: Linux
// (before 5.5) or the container does not offer it. Async-signal-safe.
[[nodiscard]] int InstallCallFilter(const CallFilter& filter);

}  // namespace sandbox
}  // namespace cmapsim
