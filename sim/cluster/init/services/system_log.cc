#include "sim/cluster/init/services/system_log.h"

#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/cluster/init/cluster_state.h"
#include "sim/cluster/init/recorder.h"
#include "sim/cluster/trace/pacemaker_log.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace init {
namespace {

void SetCoordinator(int node, bool is_it) {
  if (std::exchange(StatusOfNode(node).is_coordinator, is_it) == is_it) return;
  Note(node, ev::Coordinator{is_it});
}

// `empty_transitions`: how often in a row the DC has become idle without having changed anything.
// It does so after each cluster-recheck-interval, which must not keep the cluster from coming to
// rest.
void FollowController(int node, const ControllerState& state, int& empty_transitions) {
  constexpr int kMostEmptyTransitions = 4;
  if (!state.is_in_transition) empty_transitions = 0;
  if (empty_transitions < kMostEmptyTransitions) TheCluster().changed_at = WorldTime();
  if (state.is_in_transition && !state.is_busy) ++empty_transitions;
  StatusOfNode(node).is_busy = state.is_busy;
  if (state.is_coordinator) SetCoordinator(node, *state.is_coordinator);
}

// Marks the nodes that a step `run` has asked pacemaker or sbd to fence. `terminated`: those that
// this node's scheduler has last wanted to fence on request.
void FollowFencing(int node, const ClusterEvent& event, std::set<int>& terminated) {
  if (const auto* request = event.If<ev::FenceRequest>()) {
    TheDevices().has_message_of_step = false;
    if (Backend().CommandOf(request->client).is_step())
      DevicesAt(request->target).is_reset_asked = true;
  } else if (const auto* wanted = event.If<ev::FenceWanted>()) {
    const bool is_asked = wanted->reason == FenceReason::kOfAdministrator;
    if (terminated.erase(wanted->target) != 0 || is_asked)
      DevicesAt(wanted->target).is_reset_asked = is_asked;
    if (is_asked) terminated.insert(wanted->target);
  } else if (event.kind == EventKind::kFenceDeclined) {
    for (const int target : std::exchange(terminated, {})) DevicesAt(target).is_reset_asked = false;
  } else if (const auto* result = event.If<ev::FenceResult>()) {
    DevicesAt(result->target).is_reset_asked = false;
  } else if (event.kind == EventKind::kPoisonPill && TheDevices().has_message_of_step) {
    DevicesAt(node).is_reset_asked = true;
  }
}

// "<29>Jan 15 08:00:22 sbd[7]: text" as "sbd[7]: text".
std::string_view WithoutSyslogHeader(std::string_view message) {
  constexpr size_t kDate = 16;
  message = message.substr(0, message.find_last_not_of(std::string_view("\n\0", 2)) + 1);
  if (message.starts_with('<')) static_cast<void>(TakeTo(message, ">"));
  if (message.size() > kDate && message[9] == ':') message.remove_prefix(kDate);
  return message;
}

[[noreturn]] void ReadSystemLog(int node, int socket, bool follows_controller) {
  std::vector<std::string> names;
  names.reserve(kMostNodes);
  for (int i = 0; i < TheNodes().count; ++i) names.emplace_back(MachineAt(i).name.data());
  std::set<int> terminated;
  int empty_transitions = 0;
  std::array<char, 2048> bytes;
  for (ssize_t size = 0; (size = recv(socket, bytes.data(), bytes.size(), 0)) >= 0;) {
    const std::string_view line = WithoutSyslogHeader({bytes.data(), static_cast<size_t>(size)});
    Note(node, ev::SystemLog{std::string(line)});
    if (const auto event = EventInLog(line, names)) {
      Note(node, *event);
      FollowFencing(node, *event, terminated);
      if (const auto* wait = event->If<ev::AwaitsWatchdog>())
        TheCluster().fences_until =
            std::max(TheCluster().fences_until, WorldTime() + wait->duration);
      if (event->kind == EventKind::kOperationFails) ++TheCluster().failed_operations;
      if (const auto* result = event->If<ev::FenceResult>(); result && result->succeeds)
        empty_transitions = 0;
    }
    if (InitiatesOperation(line)) empty_transitions = 0;
    if (const auto state = NewControllerState(line); state && follows_controller)
      FollowController(node, *state, empty_transitions);
  }
  _exit(1);
}

}  // namespace

void StartSystemLog(Node& node, bool follows_controller) {
  const OnNode here(node.index());
  const sockaddr_un address = {AF_UNIX, "/dev/log"};
  unlink(address.sun_path);
  const int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  if (bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) _exit(1);
  chmod(address.sun_path, DEFFILEMODE);
  if (node.Fork() == 0) ReadSystemLog(node.index(), fd, follows_controller);
  close(fd);
}

void NotePacemaker(int node, bool runs) {
  TheCluster().changed_at = WorldTime();
  StatusOfNode(node).is_busy = runs;
  SetCoordinator(node, false);
}

}  // namespace init
}  // namespace cmapsim
