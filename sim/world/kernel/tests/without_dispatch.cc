// Runs a command as on a Linux before 5.11, which has no syscall user dispatch.
//
//   without_dispatch COMMAND ARGUMENT...
#include <seccomp.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

int main(int argc, char** argv) {
  constexpr int kDispatch = 59;
  const scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ALLOW);
  if (argc < 2 || filter == nullptr ||
      seccomp_rule_add(filter, SCMP_ACT_ERRNO(EINVAL), SCMP_SYS(prctl), 1,
                       SCMP_A0_64(SCMP_CMP_MASKED_EQ, 0xffffffff, kDispatch)) != 0 ||
      seccomp_load(filter) != 0) {
    std::perror("without_dispatch");
    return 2;
  }
  execvp(argv[1], argv + 1);
  std::perror(argv[1]);
  return 127;
}
