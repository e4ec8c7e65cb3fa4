#include "sim/init/program/corosync_service.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "sim/init/corosync_client.h"
#include "sim/init/program/corosync_leader.h"
#include "sim/init/program/service_plan.h"
#include "sim/init/service/corosync_state.h"
#include "sim/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr char kLog[] = "/var/log/corosync/corosync.log";
constexpr size_t kMostLines = 12;
constexpr Nanos kPatience = 5 * 60 * kSecond;
// Each look costs new connections, with megabytes of shared memory.
constexpr Nanos kPause = 100 * kMillisecond;

void Say(const std::string& line) { std::fprintf(stderr, "cmapsim: %s\n", line.c_str()); }

std::string NameOf(const WorldMemory& world, size_t node) {
  return std::string("corosync on ") + world.nodes.all[node].name.data();
}

std::string EndOf(int status) {
  return WIFSIGNALED(status) ? std::string(strsignal(WTERMSIG(status)))
                             : "exit status " + std::to_string(WEXITSTATUS(status));
}

// The daemon's own words.
void ShowLog(int node) {
  const int before = std::exchange(RunningThread().node, node);
  std::ifstream file(kLog);
  RunningThread().node = before;
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(std::move(line));
  const size_t first = lines.size() > kMostLines ? lines.size() - kMostLines : 0;
  for (size_t i = first; i < lines.size(); ++i) std::fprintf(stderr, "  %s\n", lines[i].c_str());
}

// Tells of the first daemon that has ended.
bool OneHasEnded(WorldMemory& world, const std::vector<pid_t>& daemons) {
  int status = 0;
  for (pid_t pid = 0; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
    const auto daemon = std::find(daemons.begin(), daemons.end(), pid);
    if (daemon == daemons.end()) continue;
    TellEnd(world, static_cast<int>(daemon - daemons.begin()), status, true);
    return true;
  }
  return false;
}

// Its vote may come from the program.
bool HasDevice(CorosyncClient& client) {
  Step get;
  get.op = Op::kGet;
  get.key = "quorum.device.model";
  return client.CarryOut(get) == "CS_OK";
}

bool IsReady(WorldMemory& world, CorosyncClient& client) {
  int wanted = 0;
  for (int node = 0; node < world.nodes.count; ++node) {
    if (!world.nodes.all[static_cast<size_t>(node)].later) ++wanted;
  }
  for (int node = 0; node < world.nodes.count; ++node) {
    if (world.nodes.all[static_cast<size_t>(node)].later) continue;
    MoveTo(world, node);
    const bool ready =
        (client.IsQuorate() || HasDevice(client)) && std::ssize(client.Members()) >= wanted;
    client.Disconnect();
    if (!ready) return false;
  }
  MoveTo(world, 0);
  return true;
}

// Runs as a handler, since a daemon may take a request and never answer. The process is waiting.
void GiveUp(int /*signal*/) {
  Say("corosync is not quorate after " + std::to_string(kPatience / kSecond) +
      " s of virtual time; its last lines:");
  ShowLog(0);
  _exit(1);
}

bool AwaitReady(WorldMemory& world, const std::vector<pid_t>& daemons, CorosyncClient& client) {
  signal(SIGALRM, &GiveUp);
  alarm(kPatience / kSecond);
  for (; !IsReady(world, client); Sleep(kPause)) {
    if (OneHasEnded(world, daemons)) return false;
  }
  alarm(0);
  signal(SIGALRM, SIG_DFL);
  return true;
}

bool NeedsShim(const Plan& plan) {
  return std::ranges::any_of(plan.faults, [](auto& one) { return !RowOf(one.kind).OfHost(); }) ||
         std::ranges::any_of(plan.steps, [](auto& one) { return one.op == Op::kSync; });
}

}  // namespace

void MoveTo(WorldMemory& world, int node) {
  for (Thread& thread : world.scheduler.threads) {
    if (thread.state != State::kFree && thread.process == getpid()) thread.node = node;
  }
}

void BecomeDaemon(const char* program, const char* libraries, int log, const char* shim) {
  setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  close_range(3, ~0U, 0);
  const std::string variable = std::string("LD_LIBRARY_PATH=") + libraries;
  std::vector<const char*> variables = {
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", variable.c_str()};
  const std::string preload = std::string("LD_PRELOAD=") + (shim != nullptr ? shim : "");
  const std::string serves = std::string(kServesWorld) + "=1";
  if (shim != nullptr) {
    // A build with AddressSanitizer wants its library to be the first.
    variables.insert(variables.end(), {preload.c_str(), serves.c_str(),
                                       "ASAN_OPTIONS=verify_asan_link_order=0:detect_leaks=0"});
  }
  // Every corosync leaks when it exits, so only the caller can ask for a report of that.
  const auto options = [](const std::string& name, const std::string& usual) {
    const char* const given = std::getenv(name.c_str());
    return name + "=" + usual + ":" + (given != nullptr ? given : "") + ":log_path=stderr";
  };
  const std::array sanitizers = {options("ASAN_OPTIONS", "detect_leaks=0"),
                                 options("UBSAN_OPTIONS", "")};
  if (shim == nullptr)
    variables.insert(variables.end(), {sanitizers[0].c_str(), sanitizers[1].c_str()});
  variables.push_back(nullptr);
  execle(program, "corosync", "-f", "-c", "/etc/corosync/corosync.conf", nullptr, variables.data());
  std::fprintf(stderr, "%s: %s\n", program, std::strerror(errno));
  _exit(127);
}

pid_t StartDaemon(WorldMemory& world, int node) {
  const pid_t pid = fork();
  if (pid != 0) return pid;
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  MoveTo(world, node);
  BecomeDaemon(CorosyncStateOf(world).daemon.c_str(), CorosyncStateOf(world).libraries.c_str(),
               open(kLog, O_WRONLY | O_CREAT | O_APPEND, 0644),
               CorosyncStateOf(world).shim.c_str());
}

void TellEnd(WorldMemory& world, int node, int status, bool with_log) {
  Say(NameOf(world, static_cast<size_t>(node)) + " ended with " + EndOf(status));
  if (with_log) ShowLog(node);
}

int ServeCorosync(WorldMemory& world, int ready, int input) {
  prctl(PR_SET_NAME, "cmapsim-corosync");
  CorosyncClient client;
  if (auto loaded = client.Load(); !loaded) {
    Say("cannot load corosync's libraries: " + loaded.error());
    return 1;
  }
  std::vector<pid_t> daemons;
  daemons.reserve(static_cast<size_t>(world.nodes.count));
  for (int node = 0; node < world.nodes.count; ++node) {
    daemons.push_back(world.nodes.all[static_cast<size_t>(node)].later ? -1
                                                                       : StartDaemon(world, node));
  }
  if (!AwaitReady(world, daemons, client)) return 1;
  // Until here no fault and no step has mattered, and no client is connected.
  const Plan plan = AwaitPlan(ready);
  if (NeedsShim(plan) && !CorosyncStateOf(world).attached) {
    GiveUp(std::string(CorosyncStateOf(world).daemon.c_str()) +
           ": faults of the service cannot strike it; expected a daemon that loads libqb.so");
  }
  CorosyncLeader leader(world, plan, std::move(daemons), client, input);
  leader.Begin();
  CallKernel(kPassGate);
  leader.Run();
  _exit(0);  // the peers' thread may wait
}

}  // namespace init
}  // namespace cmapsim
