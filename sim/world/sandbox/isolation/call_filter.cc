#include "sim/world/sandbox/isolation/call_filter.h"

#include <linux/seccomp.h>
#include <seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>
#include <type_traits>

#include "sim/core/machine/memory_file.h"

// New in Linux 5.19, and not in the headers of Debian 12.
#ifndef SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV
#define SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV (1UL << 5)
#endif

namespace cmapsim {
inline namespace sandbox {
namespace {

// io_uring carries out calls that no filter sees, so the supervisor refuses it.
constexpr std::array<int, 6> kAlways = {SCMP_SYS(connect),  SCMP_SYS(sendmsg),
                                        SCMP_SYS(sendmmsg), SCMP_SYS(execve),
                                        SCMP_SYS(execveat), SCMP_SYS(io_uring_setup)};
constexpr std::array<int, 10> kFiles = {SCMP_SYS(open),     SCMP_SYS(creat),    SCMP_SYS(openat),
                                        SCMP_SYS(openat2),  SCMP_SYS(unlink),   SCMP_SYS(unlinkat),
                                        SCMP_SYS(rename),   SCMP_SYS(renameat), SCMP_SYS(truncate),
                                        SCMP_SYS(renameat2)};

using Context = std::unique_ptr<std::remove_pointer_t<scmp_filter_ctx>, decltype(&seccomp_release)>;

int AddRules(scmp_filter_ctx context, const CallFilterOptions& options) {
  // Calls of i386 and x32 go to the supervisor, which refuses and records them.
  if (const int error = seccomp_attr_set(context, SCMP_FLTATR_ACT_BADARCH, SCMP_ACT_NOTIFY)) {
    return error;
  }
  // Build a binary tree of rules, because frequent calls match no rule and would scan a whole list.
  if (const int error = seccomp_attr_set(context, SCMP_FLTATR_CTL_OPTIMIZE, 2)) return error;
  for (const int call : kAlways) {
    if (const int error = seccomp_rule_add(context, SCMP_ACT_NOTIFY, call, 0)) return error;
  }
  if (options.files) {
    for (const int call : kFiles) {
      if (const int error = seccomp_rule_add(context, SCMP_ACT_NOTIFY, call, 0)) return error;
    }
  }
  // Compare only the 32 bits of a pid_t, because the kernel ignores the rest of the register.
  constexpr uint64_t kPid = 0xffffffff;
  for (const pid_t target : {options.launcher, pid_t{-1}}) {
    if (options.launcher == 0) break;
    if (const int error =
            seccomp_rule_add(context, SCMP_ACT_NOTIFY, SCMP_SYS(kill), 1,
                             SCMP_A0_64(SCMP_CMP_MASKED_EQ, kPid, static_cast<uint32_t>(target)))) {
      return error;
    }
  }
  // The supervisor needs to see a sendto only if it names an address.
  return seccomp_rule_add(context, SCMP_ACT_NOTIFY, SCMP_SYS(sendto), 1,
                          SCMP_A4_64(SCMP_CMP_NE, 0, 0));
}

}  // namespace

ErrorOr<CallFilter> MakeCallFilter(const CallFilterOptions& options) {
  const Context context(seccomp_init(SCMP_ACT_ALLOW), &seccomp_release);
  const int error = context == nullptr ? -ENOMEM : AddRules(context.get(), options);
  if (error != 0) {
    return Error(std::string("libseccomp cannot create the filter: ") + std::strerror(-error));
  }
  const MemoryFile file("cmapsim-filter");
  const bool exported = file.fd() >= 0 && seccomp_export_bpf(context.get(), file.fd()) == 0;
  const std::string bytes = exported ? file.Read() : "";
  CallFilter filter(bytes.size() / sizeof(sock_filter));
  if (filter.empty()) return Error("libseccomp cannot export the filter");
  std::memcpy(filter.data(), bytes.data(), filter.size() * sizeof(sock_filter));
  return filter;
}

int InstallCallFilter(const CallFilter& filter) {
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
  sock_fprog program = {static_cast<unsigned short>(filter.size()),
                        const_cast<sock_filter*>(filter.data())};
  // A call that waits for the supervisor must not fail with EINTR after a signal, because execve
  // never does.
  constexpr unsigned long kKillable =
      SECCOMP_FILTER_FLAG_NEW_LISTENER | SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV;
  const long fd = syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, kKillable, &program);
  if (fd >= 0 || errno != EINVAL) return static_cast<int>(fd);
  return static_cast<int>(
      syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_NEW_LISTENER, &program));
}

}  // namespace sandbox
}  // namespace cmapsim
