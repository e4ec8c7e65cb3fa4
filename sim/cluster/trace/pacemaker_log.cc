#include "sim/cluster/trace/pacemaker_log.h"

#include <algorithm>

#include "sim/core/text.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace trace {
namespace {

// Takes all up to the end of the words away, if the line has them.
bool SkipPast(std::string_view& line, std::string_view words) {
  const size_t at = line.find(words);
  if (at != line.npos) line.remove_prefix(at + words.size());
  return at != line.npos;
}

// Without the details for developers.
std::string WithoutDetails(std::string_view rest) {
  rest = rest.substr(0, rest.find(" | "));
  return std::string(rest.substr(0, rest.find_last_not_of(' ') + 1));
}

std::optional<ClusterEvent> FailedOperationIn(std::string_view rest) {
  const std::string operation(TakeTo(rest, " "));
  if (!SkipPast(rest, "operation for ")) return std::nullopt;
  const std::string resource(TakeTo(rest, " "));
  if (!SkipPast(rest, ": ")) return std::nullopt;
  const std::string result = WithoutDetails(rest);
  const auto is = [&](std::string_view word) {
    return result.size() >= word.size() &&
           std::ranges::equal(word, result.substr(0, word.size()),
                              [](char lower, char given) { return lower == (given | ' '); });
  };
  const bool is_answer = operation == "probe" && (is("not running") || is("promoted"));
  if (is_answer || is("ok") || is("cancelled") || (is("promoted") && result.size() == 8)) {
    return std::nullopt;
  }
  return ClusterEvent({}, ev::OperationFails{operation, resource, result});
}

using NodeNames = std::span<const std::string>;

// kNoNode: the next word names none.
int TakeNode(std::string_view& line, NodeNames names) {
  const auto found = std::ranges::find(names, TakeTo(line, " "));
  return found == names.end() ? kNoNode : static_cast<int>(found - names.begin());
}

std::optional<ClusterEvent> EventOfScheduler(std::string_view line, NodeNames names) {
  if (SkipPast(line, ": No fencing will be done until there are resources"))
    return ClusterEvent(
        {}, ev::FenceDeclined{
                "pacemaker is not managing any resources (for example, in maintenance mode)"});
  if (SkipPast(line, ": Fencing and resource management disabled due to lack of quorum"))
    return ClusterEvent({}, ev::FenceDeclined{"there is no quorum"});
  const int target = SkipPast(line, ": Cluster node ") ? TakeNode(line, names) : kNoNode;
  if (target == kNoNode || !SkipPast(line, "will be fenced: ")) return std::nullopt;
  ev::FenceWanted wanted = {target, FenceReason::kOfNode, WithoutDetails(line)};
  if (wanted.why.ends_with(" failed there") || wanted.why.ends_with(" ticket was lost"))
    wanted.reason = FenceReason::kOfResource;
  if (wanted.why.ends_with(" was requested")) wanted.reason = FenceReason::kOfAdministrator;
  return ClusterEvent({}, wanted);
}

// "70s for beta to self-fence (reboot) ...". pacemaker 3 writes "1m10s".
std::optional<ClusterEvent> WaitForWatchdogIn(std::string_view rest, NodeNames names) {
  std::string time(TakeTo(rest, " "));
  if (const size_t at = time.find('m'); at != time.find("ms")) time.insert(at + 1, "in");
  const std::optional<Nanos> duration = ParseDuration(time);
  const int target = SkipPast(rest, "for ") ? TakeNode(rest, names) : kNoNode;
  if (!duration || target == kNoNode || !rest.starts_with("to self-fence")) return std::nullopt;
  return ClusterEvent({}, ev::AwaitsWatchdog{target, *duration});
}

// "Client stonith_admin.222 wants to fence (reboot) beta using any device"
std::optional<ClusterEvent> EventOfFencer(std::string_view line, NodeNames names) {
  if (SkipPast(line, ": Waiting ")) return WaitForWatchdogIn(line, names);
  const std::string_view client = SkipPast(line, ": Client ") ? TakeTo(line, " ") : "";
  const bool fences = SkipPast(line, "wants to fence (") && TakeTo(line, " ") != "on)";
  const int target = TakeNode(line, names);
  const auto process = ParseNumber<int>(client.substr(client.rfind('.') + 1));
  if (!fences || target == kNoNode || !process) return std::nullopt;
  return ClusterEvent({}, ev::FenceRequest{target, *process});
}

std::optional<ClusterEvent> EventOfController(std::string_view line, NodeNames names) {
  if (SkipPast(line, ": Result of ")) return FailedOperationIn(line);
  const int target = SkipPast(line, ": Peer ") ? TakeNode(line, names) : kNoNode;
  const bool succeeds = line.starts_with("was terminated");
  if (target == kNoNode || (!succeeds && !line.starts_with("was not terminated")))
    return std::nullopt;
  SkipPast(line, ": ");
  return ClusterEvent({}, ev::FenceResult{target, succeeds, succeeds ? "" : WithoutDetails(line)});
}

// "pacemaker-controld[9] is unresponsive to ipc after 5 tries but we ... have it killed ..."
std::optional<ClusterEvent> EventOfPacemakerd(std::string_view line) {
  std::string_view head = line.substr(0, line.find(" is unresponsive"));
  if (!SkipPast(line, " is unresponsive") || !SkipPast(line, " killed")) return std::nullopt;
  head.remove_prefix(head.rfind(' ') + 1);
  return ClusterEvent({}, ev::Unresponsive{std::string(TakeTo(head, "["))});
}

std::optional<ClusterEvent> EventOfSbd(std::string_view line) {
  if (SkipPast(line, "Found fencing message - aborting start-up"))
    return ClusterEvent({}, ev::SbdStaysOut());
  const std::string_view command = SkipPast(line, ": Received command ") ? TakeTo(line, " ") : "";
  if (command != "reset" && command != "off" && command != "crashdump") return std::nullopt;
  return ClusterEvent({}, ev::PoisonPill());
}

}  // namespace

bool IsLineOfPacemaker(std::string_view line) { return line.starts_with("pacemaker"); }

bool IsErrorLine(std::string_view line) {
  return SkipPast(line, " error: ") || SkipPast(line, " crit: ") || SkipPast(line, " emerg: ") ||
         (line.starts_with("sbd") && SkipPast(line, " warning: "));
}

std::string FatalMessageIn(std::string_view line) {
  return SkipPast(line, " crit: ") || SkipPast(line, " emerg: ") ? WithoutDetails(line) : "";
}

std::optional<ControllerState> NewControllerState(std::string_view line) {
  if (!line.starts_with("pacemaker-controld") || !SkipPast(line, "State transition ") ||
      !SkipPast(line, " -> "))
    return std::nullopt;
  const std::string_view name = TakeTo(line, " ");
  ControllerState state = {name != "S_IDLE" && name != "S_NOT_DC", std::nullopt};
  if (name == "S_INTEGRATION" || name == "S_IDLE") state.is_coordinator = true;
  if (name == "S_NOT_DC" || name == "S_PENDING" || name == "S_RELEASE_DC")
    state.is_coordinator = false;
  state.is_in_transition =
      name == "S_POLICY_ENGINE" || name == "S_TRANSITION_ENGINE" || name == "S_IDLE";
  return state;
}

bool InitiatesOperation(std::string_view line) {
  return line.starts_with("pacemaker-controld") && SkipPast(line, ": Initiating ");
}

std::optional<ClusterEvent> EventInLog(std::string_view line, std::span<const std::string> names) {
  if (line.starts_with("pacemaker-schedulerd")) return EventOfScheduler(line, names);
  if (line.starts_with("pacemaker-fenced")) return EventOfFencer(line, names);
  if (line.starts_with("pacemaker-controld")) return EventOfController(line, names);
  if (line.starts_with("pacemakerd")) return EventOfPacemakerd(line);
  return line.starts_with("sbd") ? EventOfSbd(line) : std::nullopt;
}

}  // namespace trace
}  // namespace cmapsim
