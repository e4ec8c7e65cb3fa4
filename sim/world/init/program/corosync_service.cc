#include "sim/world/init/program/corosync_service.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstring>
#include <fstream>
#include <string>
#include <utility>
#include <vector>

#include "sim/world/corosync/nodelist.h"
#include "sim/world/init/corosync_client.h"
#include "sim/world/init/program/membership.h"
#include "sim/world/init/program/program_steps.h"
#include "sim/world/init/program/service_plan.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/init/virtual_time.h"

namespace cmapsim {
inline namespace init {
namespace {

constexpr char kLog[] = "/var/log/corosync/corosync.log";
constexpr size_t kMostLines = 12;
constexpr Nanos kPatience = 5 * 60 * kSecond;
// The pause between two checks for readiness. Each check opens connections, with megabytes of
// shared memory.
constexpr Nanos kPause = 100 * kMillisecond;

std::string EndOf(int status) {
  return WIFSIGNALED(status) ? std::string(strsignal(WTERMSIG(status)))
                             : "exit status " + std::to_string(WEXITSTATUS(status));
}

// Prints the last lines of the daemon's log.
void ShowLog(int node) {
  const OnNode there(node);
  std::ifstream file(kLog);
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);) lines.push_back(std::move(line));
  const size_t first = lines.size() > kMostLines ? lines.size() - kMostLines : 0;
  for (size_t i = first; i < lines.size(); ++i) std::fprintf(stderr, "  %s\n", lines[i].c_str());
}

// Reaps children, and reports the first daemon that has ended.
bool ReportIfDaemonEnded(std::deque<Node>& nodes) {
  int status = 0;
  for (;;) {
    const pid_t pid = waitpid(-1, &status, WNOHANG);
    if (pid <= 0) return false;
    const Node* const node = NodeOfCorosync(nodes, pid, status);
    if (node == nullptr) continue;
    PrintEndOfDaemon(*node, /*with_log=*/true);
    return true;
  }
}

// With a quorum device, quorum is not awaited: the device's vote may come from the program.
bool HasDevice(CorosyncClient& client) {
  return client.CarryOut(Op::kGet, "quorum.device.model") == "CS_OK";
}

// Whether the node's daemon is quorate, with at least `started` members.
bool HasFormed(const Node& node, int started, CorosyncClient& client) {
  const OnNode there(node.index());
  const bool has_formed =
      (client.IsQuorate() || HasDevice(client)) && std::ssize(client.Members()) >= started;
  client.Disconnect();
  return has_formed;
}

// The timeout is a signal, because a daemon may take a request and never answer.
void OnAlarm(int /*signal*/) {
  Say("corosync is not quorate after " + std::to_string(kPatience / kSecond) +
      " s of virtual time; the last lines of its log:");
  ShowLog(0);
  _exit(1);
}

bool AwaitReady(std::deque<Node>& nodes, int started, CorosyncClient& client) {
  signal(SIGALRM, &OnAlarm);
  alarm(kPatience / kSecond);
  const auto is_ready = [&](const Node& node) {
    return node.index() >= started || HasFormed(node, started, client);
  };
  for (; !std::ranges::all_of(nodes, is_ready); Sleep(kPause)) {
    if (ReportIfDaemonEnded(nodes)) return false;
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

void StartDaemon(Node& node) {
  const CorosyncState& state = CorosyncStateOf(TheMemory());
  const OnNode there(node.index());
  const int log = open(kLog, O_WRONLY | O_CREAT | O_APPEND, 0644);
  node.StartCorosync({state.daemon.c_str(), state.libraries.c_str(), log, state.shim.c_str()});
  close(log);
}

void PrintEndOfDaemon(const Node& node, bool with_log) {
  Say(std::string("corosync on ") + node.machine().name.data() + " ended with " +
      EndOf(node.corosync().status()));
  if (with_log) ShowLog(node.index());
}

bool WasKilledByClient(const Node& node) {
  const OnNode there(node.index());
  std::ifstream file(kLog);
  bool was_killed = false;
  for (std::string line; std::getline(file, line);) {
    // The log also has the lines of earlier processes.
    if (line.find("Corosync Cluster Engine ") != line.npos && line.find("starting up") != line.npos)
      was_killed = false;
    was_killed = was_killed || line.find("Killed by node") != line.npos;
  }
  return was_killed;
}

int ServeCorosync(int ready, int input) {
  prctl(PR_SET_NAME, "cmapsim-corosync");
  CorosyncClient client;
  if (auto loaded = client.Load(); !loaded) {
    Say("cannot load corosync's libraries: " + loaded.error());
    return 1;
  }
  std::deque<Node> nodes = AllNodes();
  // Start only the nodes in the initial nodelist. A node that the plan adds starts at its step.
  const size_t listed = NodesOf(nodes.front().Configuration()).size();
  for (size_t i = 0; i < listed; ++i) StartDaemon(nodes.at(i));
  if (!AwaitReady(nodes, static_cast<int>(listed), client)) return 1;
  if (listed > 1 && TheAdopted().expected) AwaitSecondHeartbeat(client);
  // Read the plan only now: until here no fault or step matters, and no client is connected.
  const Plan plan = AwaitPlan(ready);
  if (NeedsShim(plan) && !CorosyncStateOf(TheMemory()).attached) {
    GiveUp(std::string(CorosyncStateOf(TheMemory()).daemon.c_str()) +
           ": cannot inject service faults into this daemon; use a build that is dynamically "
           "linked with libqb.so");
  }
  ProgramSteps steps(plan, nodes, client, input);
  steps.BeginRun();
  CallKernel(kPassGate);
  steps.Run();
  _exit(0);  // the peers' thread may still be blocked in a request
}

}  // namespace init
}  // namespace cmapsim
