#include "sim/world/service/corosync_service.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <string>
#include <vector>

#include "sim/plan/operations.h"
#include "sim/world/service/corosync_client.h"
#include "sim/world/service/service_trace.h"
#include "sim/world/service/virtual_time.h"

namespace cmapsim::inline world {
namespace {

constexpr char kLog[] = "/var/log/corosync/corosync.log";
constexpr size_t kMostLines = 12;
constexpr Nanos kPatience = 5 * 60 * kSecond;
// Each look costs new connections, with megabytes of shared memory.
constexpr Nanos kPause = 100 * kMillisecond;

void Say(const std::string& line) { std::fprintf(stderr, "cmapsim: %s\n", line.c_str()); }

std::string NameOf(const World& world, size_t node) {
  return std::string("corosync on ") + world.node[node].name.data();
}

std::string EndOf(int status) {
  return WIFSIGNALED(status) ? std::string(strsignal(WTERMSIG(status)))
                             : "exit status " + std::to_string(WEXITSTATUS(status));
}

pid_t Start(World& world, int node) {
  const pid_t pid = fork();
  if (pid != 0) return pid;
  MoveTo(world, node);
  BecomeDaemon(world.corosync.data(), world.libraries.data(),
               open(kLog, O_WRONLY | O_CREAT | O_APPEND, 0644));
}

// The daemon's own words.
void ShowLog(World& world, int node) {
  MoveTo(world, node);
  std::ifstream file(kLog);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(std::move(line));
  const size_t first = lines.size() > kMostLines ? lines.size() - kMostLines : 0;
  for (size_t i = first; i < lines.size(); ++i) std::fprintf(stderr, "  %s\n", lines[i].c_str());
}

// Returns the first node whose daemon has ended, or -1.
int LookForEnds(World& world, std::vector<pid_t>& daemons) {
  int status = 0;
  for (pid_t pid = 0; (pid = waitpid(-1, &status, WNOHANG)) > 0;) {
    for (size_t i = 0; i < daemons.size(); ++i) {
      if (daemons[i] != pid) continue;
      daemons[i] = -1;
      Say(NameOf(world, i) + " ended with " + EndOf(status));
      return static_cast<int>(i);
    }
  }
  return -1;
}

bool IsReady(World& world, CorosyncClient& client) {
  int wanted = 0;
  for (int node = 0; node < world.nodes; ++node) {
    if (!world.node[static_cast<size_t>(node)].later) ++wanted;
  }
  for (int node = 0; node < world.nodes; ++node) {
    if (world.node[static_cast<size_t>(node)].later) continue;
    MoveTo(world, node);
    const bool ready = client.IsQuorate() && std::ssize(client.Members()) >= wanted;
    client.Disconnect();
    if (!ready) return false;
  }
  MoveTo(world, 0);
  return true;
}

bool AwaitReady(World& world, std::vector<pid_t>& daemons, CorosyncClient& client) {
  const Nanos deadline = Now() + kPatience;
  for (; Now() < deadline; Sleep(kPause)) {
    if (const int node = LookForEnds(world, daemons); node >= 0) {
      ShowLog(world, node);
      return false;
    }
    if (IsReady(world, client)) return true;
  }
  Say("corosync is not quorate after " + std::to_string(kPatience / kSecond) +
      " s of virtual time; its last lines:");
  ShowLog(world, 0);
  return false;
}

// On the program's node.
void Act(World& world, ServiceAction action, pid_t& daemon) {
  if (action == ServiceAction::kStart) {
    if (daemon < 0) daemon = Start(world, 0);
    return;
  }
  if (daemon < 0) return;
  if (action == ServiceAction::kStop) kill(daemon, SIGSTOP);
  if (action == ServiceAction::kContinue) kill(daemon, SIGCONT);
  if (action != ServiceAction::kKill) return;
  kill(daemon, SIGKILL);
  waitpid(daemon, nullptr, 0);
  daemon = -1;
}

void SetFirstKeys(CorosyncClient& client, const Plan& plan) {
  if (!plan.keys) return;
  for (const FirstKey& first : *plan.keys) {
    Step step;
    step.op = Op::kSet;
    step.key = first.key;
    step.value = first.value;
    const std::string result = client.CarryOut(step);
    if (result != "CS_OK") Say("first key " + first.key + ": " + result);
  }
}

}  // namespace

void MoveTo(World& world, int node) {
  for (Thread& thread : world.threads) {
    if (thread.state != State::kFree && thread.process == getpid()) thread.node = node;
  }
}

void BecomeDaemon(const char* program, const char* libraries, int log) {
  setsid();
  dup2(open("/dev/null", O_RDONLY), STDIN_FILENO);
  dup2(log, STDOUT_FILENO);
  dup2(log, STDERR_FILENO);
  close_range(3, ~0U, 0);
  const std::string variable = std::string("LD_LIBRARY_PATH=") + libraries;
  const std::array<const char*, 3> variables = {
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", variable.c_str(),
      nullptr};
  execle(program, "corosync", "-f", "-c", "/etc/corosync/corosync.conf", nullptr, variables.data());
  std::fprintf(stderr, "%s: %s\n", program, std::strerror(errno));
  _exit(127);
}

int ServeCorosync(World& world, const Plan& plan, int ready) {
  prctl(PR_SET_NAME, "cmapsim-corosync");
  CorosyncClient client;
  if (auto loaded = client.Load(); !loaded) {
    Say("cannot load corosync's libraries: " + loaded.error());
    return 1;
  }
  std::vector<pid_t> daemons;
  daemons.reserve(static_cast<size_t>(world.nodes));
  for (int node = 0; node < world.nodes; ++node) {
    daemons.push_back(world.node[static_cast<size_t>(node)].later ? -1 : Start(world, node));
  }
  if (!AwaitReady(world, daemons, client)) return 1;
  SetFirstKeys(client, plan);
  if (write(ready, &kServiceReady, 1) != 1) return 1;
  close(ready);
  const Nanos begin = Now();
  ServiceTrace trace(plan, -1);
  std::vector<const Step*> steps;
  for (const Step& step : plan.steps) steps.push_back(&step);
  std::stable_sort(steps.begin(), steps.end(), [](const Step* a, const Step* b) {
    return a->after_ns.value_or(0) < b->after_ns.value_or(0);
  });
  for (const Step* const step : steps) {
    Sleep(begin + step->after_ns.value_or(0) - Now());
    if (step->op == Op::kService) {
      trace.OnStep(*step, "CS_OK");
      Act(world, step->action, daemons.front());
    } else {
      trace.OnStep(*step, client.CarryOut(*step));
    }
  }
  for (;;) {
    siginfo_t ended = {};
    if (waitid(P_ALL, 0, &ended, WEXITED | WNOWAIT) != 0 && errno != EINTR) pause();
    static_cast<void>(LookForEnds(world, daemons));
  }
}

}  // namespace cmapsim::inline world
