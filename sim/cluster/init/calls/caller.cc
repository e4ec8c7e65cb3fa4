#include "sim/cluster/init/calls/caller.h"

#include <fcntl.h>
#include <linux/watchdog.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <utility>

#include "sim/cluster/init/calls/connection.h"
#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/recorder.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/world/init/corosync_client.h"

namespace cmapsim {
inline namespace init {
namespace {

std::string CallCmap(const ClientCall& call) {
  static CorosyncClient client;
  if (!client.Load()) return AnswerOf(CS_ERR_LIBRARY);
  if (call.function == "cmap_get") return client.Get(call.arguments.at(0));
  const Op op = call.function == "cmap_set" ? Op::kSet : Op::kDelete;
  return client.CarryOut(op, call.arguments.at(0), ParseValue(call.arguments.back()));
}

std::string MakeClientCall(const ClientCall& call) {
  if (call.function.starts_with("cmap_")) return CallCmap(call);
  if (call.function.starts_with("cpg_")) return CallCpg(call);
  if (call.function.starts_with("quorum_")) return CallQuorum(call);
  if (call.function.starts_with("votequorum_")) return CallVotequorum(call);
  Sleep(DurationOf(call));
  return "done";
}

void BecomeClient() {
  signal(SIGPIPE, SIG_IGN);
  // Discard stderr: libcpg prints a line whenever it waits between the parts of a long message.
  dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
}

// Whether a callback's line, such as "nodelist members=1,2", lists the plan's first node.
bool HasFirstNode(std::string_view words) {
  static_cast<void>(TakeTo(words, "="));
  while (!words.empty()) {
    if (ParseNumber<uint32_t>(TakeTo(words, ",")) == MachineAt(0).id) return true;
  }
  return false;
}

// As Proxmox's watchdog-mux: it feeds the device until its client has been silent for `timeout`.
[[noreturn]] void BecomeMultiplexer(const Nanos& fed_at, Nanos timeout) {
  constexpr Nanos kOfDevice = 10 * kSecond;
  const Nanos of_device = std::min(timeout, kOfDevice);
  const int watchdog = open("/dev/watchdog", O_WRONLY);
  for (; WorldTime() <= fed_at + timeout; Sleep(std::min(kSecond, of_device / 2))) {
    auto seconds = static_cast<int>(of_device / kSecond);
    ioctl(watchdog, WDIOC_SETTIMEOUT, &seconds);
  }
  _exit(0);
}

}  // namespace

void BecomeCaller(int node, const std::string& calls, int step) {
  BecomeClient();
  const std::vector<ClientCall> all = CallsIn(calls);  // CorosyncLibrary keeps pointers into it
  for (const ClientCall& call : all) {
    if (const std::string_view key = call.changed_key(); IsKeyOfDaemon(key))
      Note(node, ev::Effect{CommandEffect::kSetsKey, 0, std::string(key)});
    if (call.function.starts_with("votequorum_set") ||
        call.function.starts_with("votequorum_qdevice_"))
      Note(node, ev::Effect{CommandEffect::kSetsVotes});
    const std::string answer =
        call.function.starts_with("corosync_cfg_") ? CallCfg(node, call) : MakeClientCall(call);
    Note(node, ev::Output{Source::kStep, step, call.text() + ": " + answer});
  }
  _exit(0);
}

void BecomeDevice(Nanos interval, bool& is_calling) {
  BecomeClient();
  const auto ask = [&](const ClientCall& call) {
    is_calling = true;
    const bool is_done = MakeClientCall(call) == "CS_OK";
    is_calling = false;
    return is_done;
  };
  const ClientCall track = {"votequorum_trackstart", {"3"}};
  const ClientCall begin = {"votequorum_qdevice_register", {"cmapsim"}};
  const ClientCall wait = {"votequorum_dispatch", {FormatDuration(interval)}};
  ClientCall poll = {"votequorum_qdevice_poll", {"cmapsim", "0"}};
  if (!ask(track) || !ask(begin)) _exit(0);
  for (std::string words; !(words = MakeClientCall(wait)).starts_with("CS_");) {
    if (words.starts_with("nodelist")) poll.arguments[1] = HasFirstNode(words) ? "1" : "0";
    if (words.starts_with("nodelist") || words == "nothing") ask(poll);
  }
  _exit(0);
}

void BecomeWatchdogFeeder(int node, Nanos timeout) {
  BecomeClient();
  const ClientCall join = {"cpg_join", {"cmapsim-watchdog-" + std::to_string(node)}};
  const ClientCall send = {"cpg_mcast_joined", {"1"}};
  const ClientCall wait = {"cpg_dispatch", {"1h"}};
  const ClientCall ask = {"quorum_getquorate"};
  if (MakeClientCall(join) != "CS_OK") _exit(0);
  Nanos& fed_at = StatusOfNode(node).fed_at;
  for (; MakeClientCall(send) == "CS_OK";
       Sleep(std::min(timeout / 6, fed_at == 0 ? kSecond : kNever))) {
    for (std::string words; !words.starts_with("message");) {
      if ((words = MakeClientCall(wait)).starts_with("CS_")) _exit(0);
    }
    if (MakeClientCall(ask) != "CS_OK quorate=1") continue;
    if (std::exchange(fed_at, WorldTime()) == 0 && fork() == 0) BecomeMultiplexer(fed_at, timeout);
  }
  _exit(0);
}

}  // namespace init
}  // namespace cmapsim
