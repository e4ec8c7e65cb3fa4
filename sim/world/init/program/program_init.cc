#include "sim/world/init/program/program_init.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "sim/core/invariant.h"
#include "sim/core/process/process.h"
#include "sim/service/server/planned_service.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/init/program/corosync_service.h"
#include "sim/world/init/program/program_processes.h"
#include "sim/world/init/program/service_plan.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/service/service_trace.h"
#include "sim/world/kernel/shared/memory.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace init {
namespace {

using Pipe = std::array<int, 2>;  // of descriptors: the reading end, and the writing one

[[noreturn]] void ServeSimulated(int ready, int input) {
  // The program must not be judged for what it does without a service.
  g_on_internal_error = &EndWorldWithError;
  prctl(PR_SET_NAME, "cmapsim-leader");
  setsid();
  RunningThread().of_init = false;  // from here on this process is the service
  server::PlannedService::Prepare();
  const Plan plan = AwaitPlan(ready);
  ServiceTrace trace(plan, input);
  const bool adopts = TheAdopted().expected;
  RunningThread().unconnected = !adopts;  // only an adopted process sends requests
  server::PlannedService service(
      {.plan = plan,
       .control = std::string(kRequestSocket, adopts ? sizeof kRequestSocket : 0),
       .serves_others = true,
       .say = &Say,
       .serves_all = true,
       .has_guest = adopts,
       .has_plan_client = TheAdopted().is_plan_client,
       .tells_last_keys = adopts || TheConfig().wants_keys,
       .environment = &trace,
       .spare_directory = adopts ? "" : std::string(kSpareDirectory) + "/rings"});
  const auto begun = service.Start();
  if (!begun) GiveUp(begun.error());
  CallKernel(kPassGate);
  // The service writes to the leader only in answer to a step or a request.
  RunningThread().only_listens = !adopts && plan.steps.empty();
  CheckInvariant(service.Run(TheInit().program_start), "the simulated service crashed");
  if (TheConfig().wants_keys) service.TellLastKeys();
  _exit(0);
}

// Executes this program anew, so that LD_LIBRARY_PATH selects the libraries of the daemon's build.
[[noreturn]] void ExecuteCorosync(int ready, int input) {
  setsid();
  fcntl(ready, F_SETFD, 0);
  fcntl(input, F_SETFD, 0);
  // The options of sanitizers in this world are meant for the program.
  clearenv();
  std::vector<std::string> variables =
      VariablesOfBuild(CorosyncStateOf(TheMemory()).libraries.c_str(), BuildUser::kDaemon);
  variables.push_back("PATH=" + std::string(kPathOfSystemd));
  execle("/proc/self/exe", kCorosyncRole, std::to_string(ready).c_str(),
         std::to_string(input).c_str(), nullptr, Pointers(variables).data());
  _exit(1);
}

// Returns the service's pid once clients can connect, or -1 on failure.
pid_t StartService(const Pipe& input) {
  Pipe ready;
  if (pipe2(ready.data(), O_CLOEXEC) != 0) return -1;
  const pid_t service = fork();
  if (service == 0) {
    if (HasCorosync()) ExecuteCorosync(ready[1], input[1]);
    close(input[0]);
    ServeSimulated(ready[1], input[1]);
  }
  close(ready[1]);
  char word = 0;
  const bool is_ready = service > 0 && read(ready[0], &word, 1) == 1 && word == kServiceReady;
  close(ready[0]);
  return is_ready ? service : -1;
}

[[noreturn]] void BecomeProgram(char** words, const Pipe& input, mode_t callers_umask) {
  // A group of its own: signals to the program's group do not reach the service.
  setpgid(0, 0);
  RunningThread().of_program = true;
  if (const uint64_t most = TheConfig().data_limit; most != 0) {
    rlimit limit = {};  // the hard limit stays, for LiftMemoryLimitForSanitizer
    getrlimit(RLIMIT_DATA, &limit);
    limit.rlim_cur = most;
    setrlimit(RLIMIT_DATA, &limit);
  }
  const bool has_overlay = std::ranges::count(TheConfig().mounts, Mount::kLayer, &Mount::kind) > 0;
  if (!has_overlay) umask(callers_umask);
  if (input[0] >= 0) dup2(input[0], STDIN_FILENO);
  execve(words[0], words + 1, environ);
  TheInit().exec_error = errno;
  _exit(127);
}

// Makes a thread for the process that is adopted, and returns its number.
pid_t AdoptProcess() {
  Thread& thread = ThreadAt(TheScheduler().top++);
  thread.deadline = kNever;
  thread.waited = TheProgram().last_event = TheClock().now;
  thread.of_program = true;
  thread.process = thread.number = ++TheProcesses().last_number;
  if (!thread.state.ChangeTo(State::kReady))
    GiveUp("cannot allocate a thread for the test process");
  TheAdopted().thread = static_cast<uint32_t>(TheScheduler().top);
  return thread.number;
}

int RunWithProgram(char** words) {
  TheScheduler().gate = Gate::kShut;
  const mode_t callers_umask = umask(kWorldUmask);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  Pipe input = {-1, -1};
  if (TheConfig().plans_input && pipe2(input.data(), O_CLOEXEC) != 0) return 1;
  if (input[1] >= 0) fcntl(input[1], F_SETFL, O_NONBLOCK);
  const pid_t service = StartService(input);
  TheInit().no_service = service < 0;
  if (service < 0) return 1;
  close(input[1]);
  CallKernel(kReachSnapshotPoint, static_cast<long>(SnapshotPoint::kService));
  TheInit().program_start = TheClock().now;
  if (TheAdopted().expected) CallKernel(kOpenGate);
  const pid_t program = TheAdopted().expected ? AdoptProcess() : fork();
  if (program == 0) BecomeProgram(words, input, callers_umask);
  close(input[0]);
  TheInit().program = program;
  for (pid_t ended = 0;
       ended != program && TheEnd().closing == WorldEnd::kNone && !TheAdopted().ended;) {
    ended = waitpid(-1, &TheInit().status, 0);
    if (ended < 0 && errno != EINTR) return 1;
  }
  if (TheInit().no_service) return 1;
  if (TheConfig().wants_keys) CallKernel(kOpenGate);  // in case the program never reached main
  AwaitOthers();
  if (TheEnd().closing == WorldEnd::kNone) TheEnd().closed_at = TheClock().now;
  if (!TheConfig().wants_keys || TheInit().keys_hold) return 0;  // all other processes are killed
  for (Thread& thread : UsedThreads()) thread.stopped = thread.stopped || thread.of_program;
  kill(service, SIGTERM);
  while (waitpid(service, nullptr, 0) < 0 && errno == EINTR) {
  }
  return 0;
}

}  // namespace

int RunFirstProcess(int argc, char** argv) {
  if (argv[0] == std::string_view(kCorosyncRole) && argc == 3) {
    return ServeCorosync(std::atoi(argv[1]), std::atoi(argv[2]));
  }
  // Skip the exit handlers: each run from a snapshot would repeat them, and dirty more pages.
  std::_Exit(RunWithProgram(argv + 1));
}

}  // namespace init
}  // namespace cmapsim
