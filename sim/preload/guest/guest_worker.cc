// The worker (sim/plan/client/worker_protocol.h) for plans in which a library needs more than the
// virtual host has. A copy of it runs each plan as the guest of a new world.
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <csignal>
#include <cstdio>
#include <filesystem>

#include "sim/core/machine/runfiles.h"
#include "sim/host/memory/stack_memory.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/preload/guest/guest_case.h"

int main(int argc, char** argv) {
  using namespace cmapsim;  // NOLINT(google-build-using-namespace)
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const rlimit no_core = {0, 0};
  setrlimit(RLIMIT_CORE, &no_core);
  static char printed[BUFSIZ];  // static, so that it is not counted as the library's leak
  std::setvbuf(stdout, printed, _IOLBF, sizeof printed);
  dup2(kWorkerLogFd, STDOUT_FILENO);
  dup2(kWorkerLogFd, STDERR_FILENO);
  // Use the virtual host's stack, so that addresses which a library leaks are the same as there.
  return (new StackMemory)->Run([&] {
    CmapApi api;
    if (!LoadCmapApi(LibraryPathInArguments(argc, argv), api)) _exit(2);
    std::error_code error;
    const auto self = std::filesystem::read_symlink("/proc/self/exe", error);
    const Plan plan = ServeCases(RootOfFile(self, kGuestWorker), kProgramHost, {});
    GuestCase(plan).Run(api, /*counts_blocks=*/true);
  });
}
