// The events of a cluster's run, and their lines in its trace. events.inc lists the kinds; each is
// a struct in the namespace ev. The simulated processes only record events, and the judge
// (conformance/cluster) reads them.
//
//   FormatEvent({{.at = 5, .node = 2}, ev::Quorum{true, 7}}) == "5 2 quorum 1 7\n"
//   if (const auto* quorum = event.If<ev::Quorum>()) ...
#pragma once

#include <any>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cluster/trace/terms.h"
#include "sim/core/time.h"
#include "sim/plan/trace/command_effects.h"

namespace cmapsim {
inline namespace trace {

// Why a node loses its power. The last three are caused by a program on the node itself.
enum class PowerCause : uint8_t { kStep, kFenced, kWatchdog, kRestart, kPowerOff, kCrash };

// What a fence agent does to its target. kNothing: it reports success, but does nothing.
enum class FenceEffect : uint8_t { kReboot, kOff, kOn, kStorageOff, kStorageOn, kNothing, kFails };
// Whether the effect reboots the node, switches it off, or cuts it off from the shared storage.
[[nodiscard]] constexpr bool FencesNode(FenceEffect effect) {
  return effect <= FenceEffect::kOff || effect == FenceEffect::kStorageOff;
}

// A change in the state of a resource's instance. Each but the last belongs to an operation that
// has succeeded, or that begins to end the service.
enum class ResourceChange : uint8_t {
  kStarted,
  kPromoted,
  kDemoting,
  kDemoted,
  kStopping,
  kStopped,
  kCrashed,
};

// The id of the resource: "db" for "db:0", which is how pacemaker names an instance of a clone.
[[nodiscard]] inline std::string ResourceOfInstance(const std::string& instance) {
  return instance.substr(0, instance.find(':'));
}

// Whether the nodes have come to rest. If not, one is reset again and again, the time is over, or
// corosync forms one membership after the other.
enum class Rest : uint8_t { kAtRest, kResetLoop, kBusy, kUnstable };
// So many resets of one node, with no step between them, are a loop.
inline constexpr int kResetsOfLoop = 3;

// A shorter delay of a real process is no event. The clauses allow for it.
inline constexpr Nanos kNotableDelay = 100 * kMillisecond;

// The exit statuses of a shell whose command does not run.
inline constexpr int kCannotStart = 126;
inline constexpr int kNotFound = 127;
// A shell adds this to the number of a signal that has ended the command.
inline constexpr int kBySignal = 128;

inline constexpr int kNoNode = -1;
// The index of a node id that is not in the plan. A set of nodes has only 64 bits, so in a cluster
// of 64 nodes such an id is taken for the last node.
inline constexpr int kStranger = 63;

inline constexpr int64_t kProcessesOfNode = 1'000'000;
// Combines a node's index and a pid on it into one number that is unique in the cluster.
[[nodiscard]] constexpr int64_t ProcessId(int node, int64_t pid) {
  return node * kProcessesOfNode + pid;
}
// The index of the node in a ProcessId.
[[nodiscard]] constexpr int NodeOfProcess(int64_t id) {
  return static_cast<int>(id / kProcessesOfNode);
}

// When a daemon was seen in a busy loop: at the end of the run, or earlier, while a client may have
// been waiting for its answer or while none was.
enum class Spin : uint8_t { kAtEnd, kClientWaits, kNoClient };

// Why pacemaker wants to fence: a node has failed, a resource has, or an administrator has asked.
enum class FenceReason : uint8_t { kOfNode, kOfResource, kOfAdministrator };

// The kinds of lines that cmapsim recognises in corosync's log. Quoted names are in ev::Says.
enum class LogMeaning : uint8_t {
  kPhase,
  kNewRing,            // `name` is its id
  kGathersInRecovery,  // because of a join message
  kGathersAtTimeout,   // of consensus, or of the token in a ring or in a commit
  kOldRing,            // a node of the recovery comes from the ring `name`
  kOldMessages,        // it has all up to `received`, and has delivered those up to `message`
  kRecovers,           // `message`
  kOperational,
  kDropsFragment,
  kDropsUnknownSender,
  kReloads,
  kRefusesReload,   // with CS_ERR_INVALID_PARAM
  kIgnoresSetting,  // `name` is its key
  kLacksLink,
  kAssertionFails,   // in the function `name`
  kNodeShutsDown,    // on request; each daemon logs it, and `name` is the node's id
  kMustEnd,          // another node has killed it, or its configuration is outdated
  kCloses,           // the connections of its clients
  kChecksInterface,  // which a daemon does only when it loses the token of a working ring
  kEndsRecovery,     // it has waited for the messages up to `received`; the last one is `message`
  kMergesJoin,
  kHasImpossibleMtu,  // knet has computed one that no datagram can have
  kFailsToReceive,    // it has missed a message for `fail_recv_const` rotations of the token
};

// Why a clause has no full verdict.
enum class NotJudgedReason : uint8_t {
  kInapplicable,  // the run lacks what the clause is about
  kPartial,       // the judge could not follow all of the run
  kAsked,         // likewise, and the plan expects something there
};

enum class EventKind : uint8_t {
#define EVENT(name, word, fields) k##name,
#include "sim/cluster/trace/events.inc"
#undef EVENT
};

namespace ev {
#define NUMBER(type, name) type name = {};
#define EXTRA NUMBER
#define NUMBERS(name) std::vector<int64_t> name = {};
#define NAME(name, end) std::string name = {};
#define TEXT NAME
#define DERIVED(name) std::string name = {};
#define EVENT(name, word, fields)                          \
  struct name {                                            \
    static constexpr EventKind kKind = EventKind::k##name; \
    fields                                                 \
  };
#include "sim/cluster/trace/events.inc"
#undef NUMBER
#undef EXTRA
#undef NUMBERS
#undef NAME
#undef TEXT
#undef DERIVED
#undef EVENT
}  // namespace ev

// When an event happened, and on which node.
struct TimeAndNode {
  Nanos at = 0;
  int node = kNoNode;
};

// One event of any kind. Its fields are no std::variant, which would be slow to compile.
struct ClusterEvent : TimeAndNode {
  template <typename Kind>
  ClusterEvent(TimeAndNode where, Kind given)
      : TimeAndNode(where), kind(Kind::kKind), fields(std::move(given)) {}

  // Null: it is of another kind.
  template <typename Kind>
  [[nodiscard]] const Kind* If() const {
    return kind == Kind::kKind ? &As<Kind>() : nullptr;
  }
  template <typename Kind>
  [[nodiscard]] const Kind& As() const {
    return std::any_cast<const Kind&>(fields);
  }
  // Calls it for each TEXT of events.inc.
  void ChangeTexts(const std::function<void(std::string&)>& change);

  EventKind kind;
  std::any fields;
};

[[nodiscard]] std::string FormatEvent(ClusterEvent event);
// Nothing: the line is no event.
[[nodiscard]] std::optional<ClusterEvent> ParseEvent(std::string_view line);

}  // namespace trace
}  // namespace cmapsim
