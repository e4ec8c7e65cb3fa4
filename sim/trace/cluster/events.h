// What happened in a cluster: a line for each event. The processes of the world only record; the
// judge (conformance/cluster) reads.
//
//   FormatEvent({.at = 5, .node = 2, .kind = EventKind::kQuorum, .numbers = {1, 7}})
//       == "5 2 quorum 1 7\n"
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace trace {

// Beside each: its numbers, and its text.
enum class EventKind : uint8_t {
  // Of the first process.
  kFormed,    // the plan's time begins
  kUnformed,  // it never will
  kStep,      // index; the command adds the step's nodes, and its words as the text
  kMissed,    // index: the phase that the step waited for did not come
  kReach,     // the nodes with which this one can talk in both directions, and itself
  kHeld,      // until when its daemon stands still, and 1 if the whole node does
  kStart,     // of the daemon
  kStop,      // the daemon is asked to end
  kKill,      // of the node
  kEnd,       // of the daemon: its status as from wait
  kLog,       // a line of the daemon
  kPhase,     // Phase
  kOutput,    // Source, index; a line
  kStatus,    // Source, index, exit status
  kTwice,     // index in `once`, nodes
  kStorm,     // datagrams in one second
  kSpins,     // for how long the daemon has not waited, Spin
  kLook,      // all probes are asked for their last words
  kCalm,      // the last look was at a cluster that had come back
  kRestless,  // or at one that had not
  kUnjudged,  // or there was none; why
  // Of the probe of a node. A process is ProcessId.
  kWatch,   // process: a new one begins
  kBlind,   // it has ended
  kQuorum,  // quorate, members
  kRing,    // the two parts of its id, members: the group has synchronised
  kLeft,    // process
  kJoins,   // process: by its own call, and so before its first message
  kView,    // all processes of the group, after kLeft and kJoins
  kGot,     // process, number of the message
  kBroken,  // process: its message is not as it was sent
  kLast,    // number of the message that it sent for the look
  kCmap,    // members in `runtime.members`: the answer to the look
  // Of the command.
  kName,     // of the node
  kFinding,  // nodes; its id and its sentence
  kRemark,   // what is no finding, but worth a line
  kReport,   // 1 if it is of a call stack, perhaps its process; a line of the finding before it
  // Of the plan's commands and requests.
  kRuns,       // Source, index: a program or an oracle begins
  kCrash,      // Source, index, signal; the name of a process of the command
  kSignal,     // the same: another command sends it a signal
  kRefused,    // Source, index; the error of a reload or a first key
  kComplaint,  // Source, index; an error message that may be about a missing program
  // Of the probe.
  kMeets,  // process: it comes into the group with its node
  kAnswers,  // to the look: quorum_getquorate; of votequorum_getinfo quorate, members, votes, expected
  // The judge keeps the following to itself.
  kOver,  // the nodes are switched off; of the later events only kKeys count
  kKeys,  // which reload of the node, whether a new daemon has them; "KEY VALUE", each before a tab
  // Of power, fencing and resources.
  kPower,      // PowerCause, the node that has fenced it; the program. Before its kKill
  kBoot,       // the node comes back by itself
  kShutdown,   // its programs are asked to end, before its kStop
  kFence,      // of an agent: target, FenceEffect; the device, or why it fails
  kResource,   // of an agent: ResourceChange, instance, most instances, most promoted; its id
  kRest,       // Rest: the last look at power and resources
  kSystemLog,  // a line of the node's syslog
  // What pacemaker says in it.
  kCoordinator,     // whether the node is the DC
  kFenceWanted,     // why. The number is the target
  kFenceResult,     // target, whether it has succeeded; why not
  kOperationFails,  // "OPERATION RESOURCE RESULT"
};

enum class PowerCause : uint8_t { kStep, kFenced, kWatchdog, kRestart, kPowerOff, kCrash };

// kNothing: the agent reports success, but does nothing to the node.
enum class FenceEffect : uint8_t { kReboot, kOff, kOn, kStorageOff, kStorageOn, kNothing, kFails };
[[nodiscard]] constexpr bool FencesNode(FenceEffect effect) {
  return effect <= FenceEffect::kOff || effect == FenceEffect::kStorageOff;
}

// Each but the last belongs to an operation that has succeeded, or that begins to end the service.
enum class ResourceChange : uint8_t {
  kStarted,
  kPromoted,
  kDemoting,
  kDemoted,
  kStopping,
  kStopped,
  kCrashed,
};

// Whether the nodes have come to rest. If not, one is reset again and again, the time is over, or
// corosync forms one membership after the other.
enum class Rest : uint8_t { kAtRest, kResetLoop, kBusy, kUnstable };
// So many resets of one node, with no step between them, are a loop.
inline constexpr int kResetsOfLoop = 3;

// The list of the plan that an index is about. A node's own programs follow those of all nodes.
enum class Source : uint8_t { kStep, kProgram, kOracle, kKey, kService };

// The exit statuses of a shell whose command does not run.
inline constexpr int kCannotStart = 126;
inline constexpr int kNotFound = 127;
// It adds this to the number of a signal that has ended the command.
inline constexpr int kBySignal = 128;

inline constexpr int kNoNode = -1;
// The index of a node id that is not in the plan. A set has no further bit, so among 64 nodes a
// stranger is taken for the last one.
inline constexpr int kStranger = 63;

inline constexpr int64_t kProcessesOfNode = 1'000'000;
[[nodiscard]] constexpr int64_t ProcessId(int node, int64_t pid) {
  return node * kProcessesOfNode + pid;
}
[[nodiscard]] constexpr int NodeOfProcess(int64_t id) {
  return static_cast<int>(id / kProcessesOfNode);
}

// When a daemon does not wait: in the end, or before it, with or without a request of a client that
// it may owe an answer.
enum class Spin : uint8_t { kAtEnd, kClientWaits, kNoClient };

struct ClusterEvent {
  Nanos at = 0;
  int node = kNoNode;
  EventKind kind = EventKind::kLog;
  std::vector<int64_t> numbers = {};
  std::string text = {};  // one line

  // 0 if there are fewer.
  [[nodiscard]] int64_t number(size_t i) const { return i < numbers.size() ? numbers[i] : 0; }
};

[[nodiscard]] std::string FormatEvent(const ClusterEvent& event);
// Nothing: the line is no event.
[[nodiscard]] std::optional<ClusterEvent> ParseEvent(std::string_view line);

}  // namespace trace
}  // namespace cmapsim
