// The first process of a world. It starts the simulated CMAP service or the real corosync, and then
// the program. It takes orphans in, and ends when the program has ended. The command starts it as
//
//   cmapsim-first PROGRAM ARGUMENT...       # ARGUMENT: from argv[0] on
//
// Its calls are caught like those of every process of the world.
#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/init/cluster/leader.h"
#include "sim/init/program/corosync_service.h"
#include "sim/init/program/program_processes.h"
#include "sim/init/program/service_plan.h"
#include "sim/init/service/service_trace.h"
#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan_codec.h"
#include "sim/server/leader.h"

namespace cmapsim {
inline namespace init {
namespace {

// As its first word, it makes this program the service.
constexpr std::string_view kCorosync = "cmapsim-corosync";

void Say(const std::string& line) { std::fprintf(stderr, "cmapsim: %s\n", line.c_str()); }

using Pipe = std::array<int, 2>;  // of descriptors: the reading end, and the writing one

[[noreturn]] void Serve(int ready, int input) {
  prctl(PR_SET_NAME, "cmapsim-leader");
  setsid();
  const Plan plan = AwaitPlan(ready);
  ServiceTrace trace(plan, input);
  const bool has_guest = TheWorld().guest.exists();
  RunningThread().unconnected = !has_guest;  // only a guest gives orders
  server::Leader leader(
      {.plan = plan,
       .control = std::string(kRequestSocket, has_guest ? sizeof kRequestSocket : 0),
       .alone = true,
       .say = &Say,
       .serves_all = true,
       .has_guest = has_guest,
       .has_plan_client = TheWorld().guest.is_plan_client,
       .tells_last_keys = has_guest || TheWorld().wants_keys,
       .surroundings = &trace});
  const auto begun = leader.Begin();
  if (!begun) GiveUp(begun.error());
  CallKernel(kPassGate);
  World& world = TheWorld();
  if (!leader.Run(world.program_start)) _exit(1);
  if (auto keys = world.wants_keys ? leader.Keys() : std::nullopt) StoreKeys(std::move(keys));
  _exit(0);
}

// A program of its own, because it loads the libraries that belong to the daemon.
[[noreturn]] void ExecuteCorosync(int ready, int input) {
  setsid();
  fcntl(ready, F_SETFD, 0);
  fcntl(input, F_SETFD, 0);
  const std::string libraries = std::string("LD_LIBRARY_PATH=") + TheWorld().libraries.data();
  const std::array<const char*, 3> variables = {
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", libraries.c_str(),
      nullptr};
  execle("/proc/self/exe", kCorosync.data(), std::to_string(ready).c_str(),
         std::to_string(input).c_str(), nullptr, variables.data());
  _exit(1);
}

// Returns when clients can connect: the service's process, or -1.
pid_t StartService(const Pipe& input) {
  Pipe ready;
  if (pipe2(ready.data(), O_CLOEXEC) != 0) return -1;
  const pid_t service = fork();
  if (service == 0) {
    if (HasCorosync()) ExecuteCorosync(ready[1], input[1]);
    close(input[0]);
    Serve(ready[1], input[1]);
  }
  close(ready[1]);
  char word = 0;
  const bool is_ready = service > 0 && read(ready[0], &word, 1) == 1 && word == kServiceReady;
  close(ready[0]);
  return is_ready ? service : -1;
}

[[noreturn]] void Become(char** words, const Pipe& input) {
  // A group of its own: signals to the program's group do not reach the service.
  setpgid(0, 0);
  RunningThread().of_program = TheWorld().has_program;
  if (const uint64_t most = TheWorld().memory_limit; most != 0) {
    const rlimit limit = {most, most};
    setrlimit(RLIMIT_DATA, &limit);
  }
  if (input[0] >= 0) dup2(input[0], STDIN_FILENO);
  execve(words[0], words + 1, environ);
  TheWorld().exec_error = errno;
  _exit(127);
}

// Makes a thread for the guest, and returns its number.
pid_t AdoptProcess() {
  World& world = TheWorld();
  Thread& thread = world.threads[static_cast<size_t>(world.top++)];
  thread.deadline = kNever;
  thread.waited = world.of_program.last_event = world.now;
  thread.of_program = true;
  thread.process = thread.number = ++world.last_number;
  thread.state = State::kReady;
  world.guest.thread = static_cast<uint32_t>(world.top);
  return thread.number;
}

int Run(char** words) {
  World& world = TheWorld();
  world.gate = Gate::kShut;
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  Pipe input = {-1, -1};
  if (world.plans_input && pipe2(input.data(), O_CLOEXEC) != 0) return 1;
  if (input[1] >= 0) fcntl(input[1], F_SETFL, O_NONBLOCK);
  const pid_t service = StartService(input);
  world.no_service = service < 0;
  if (service < 0) return 1;
  close(input[1]);
  CallKernel(kReachPlace, static_cast<long>(SnapshotPlace::kService));
  world.program_start = world.now;
  if (!world.has_program || world.guest.exists()) CallKernel(kOpenGate);
  const pid_t program = world.guest.exists() ? AdoptProcess() : fork();
  if (program == 0) Become(words, input);
  close(input[0]);
  world.program = program;
  for (pid_t ended = 0;
       ended != program && world.closing == WorldEnd::kNone && !world.guest.ended;) {
    ended = waitpid(-1, &world.status, 0);
    if (ended < 0 && errno != EINTR) return 1;
  }
  if (world.no_service) return 1;
  if (world.wants_keys) CallKernel(kOpenGate);  // if the program has not come to main
  AwaitOthers();
  if (world.closing == WorldEnd::kNone) world.closed_at = world.now;
  if (!world.wants_keys) return 0;  // all other processes are killed
  for (Thread& thread : UsedThreads()) thread.stopped = thread.stopped || thread.of_program;
  kill(service, SIGTERM);
  while (waitpid(service, nullptr, 0) < 0 && errno == EINTR) {
  }
  return 0;
}

int Cluster(std::span<char*> words) {
  const std::vector<std::string> texts(words.begin(), words.end());
  return LeadCluster(TheWorld(), texts);
}

}  // namespace
}  // namespace init
}  // namespace cmapsim

int main(int argc, char** argv) {
  if (argc > 1 && argv[0] == std::string_view(cmapsim::kClusterLeader)) {
    return cmapsim::world::Cluster({argv + 1, static_cast<size_t>(argc) - 1});
  }
  if (argc == 3 && argv[0] == cmapsim::world::kCorosync) {
    return cmapsim::ServeCorosync(cmapsim::TheWorld(), std::atoi(argv[1]), std::atoi(argv[2]));
  }
  return argc < 3 ? 1 : cmapsim::world::Run(argv + 1);
}
