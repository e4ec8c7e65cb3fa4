// The actions on the cluster around a program, from format 3 on (input.h). These follow the first
// byte:
//
//   1 byte    the verb
//   3 bytes   the fields `node`, `group` and `choice`
//
// If the verb edits a message, these follow:
//
//   3 bytes   the fields `ids` and `position`
//   1 byte    how many bytes follow, below 64
//   ...       the bytes of the edit, or of a whole message
//
// Some verbs are reserved, and have only such a length and bytes. They have no effect, and the
// mutator never writes them. Format 4 gives most of them a meaning.
//
// The fields select among the nodes, groups and messages that exist when the action is due. So a
// plan cannot express these actions, and services/cluster_events.h carries them out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/core/time.h"
#include "testing/fuzz/inputs/fuzz_target.h"
#include "testing/fuzz/inputs/key_changes.h"

namespace cmapsim {
inline namespace fuzz {

enum class ClusterVerb : uint8_t {
  kNodeFails,
  kPartition,    // the bits of `choice` select the nodes that leave; if it selects none, all do
  kNodeReturns,  // an odd `choice`: it has restarted, and so has lost its processes
  kMerge,        // the bits of `choice` select nodes that have left, in the same way
  kNodeFlaps,    // it leaves and joins in one change of the ring; `choice` as for kNodeReturns
  kPeerJoins,    // `choice` selects the pid
  kPeerLeaves,   // an odd `choice`: it has died
  kRefusals,     // after `node` requests have passed, a number that `choice` selects is refused
  kShutdown,     // an odd `choice`: regardless of the replies
  kCopy,         // a peer sends the message of the program that `choice` selects
  kEditedCopy,
  kOwnMessage,  // `choice` selects a size to which zeros pad it
  kEdit,        // one more edit of the last message
  // Format 4 adds these.
  kShape,    // the cluster in which the program starts: see ShapeOf; only the first one counts
  kAllJoin,  // each other node that has no process in the group gets one
  kResize,   // one more edit of the last message; the three fields are its new size
};

// Overwrites a part of a message, or changes its size.
struct MessageEdit {
  // The nth bit replaces the nth word that is the local node's id by the sender's id. With any bit,
  // the sender's pid and name replace the program's too.
  uint8_t ids = 0;
  uint16_t position = 0;  // see EditBytes in the .cc
  std::string bytes = {};
  std::optional<size_t> size = {};  // if it is set, the edit only cuts or pads the message
};

inline constexpr char kReservedVerbByte = 9;
// kResize can choose the sizes below this one.
inline constexpr size_t kResizeLimit = 1 << 18;

struct ClusterAction {
  ClusterVerb verb = ClusterVerb::kNodeFails;
  Nanos at_ns = 0;
  uint8_t node = 0;
  uint8_t group = 0;
  uint8_t choice = 0;
  std::vector<MessageEdit> edits = {};
};

struct ClusterVerbRow {
  ClusterVerb verb;
  bool UsedServices::*service;  // null: any
  unsigned fault_kind;          // 0: like a change of a key, it is no fault
  bool needs_other_node;
  bool edits;

  [[nodiscard]] bool AppliesTo(const UsedServices& used) const;
};

// Null if the verb of that byte is reserved.
[[nodiscard]] const ClusterVerbRow* RowOfVerbByte(uint8_t byte, InputFormat format);
// The byte of a verb of the newest format.
[[nodiscard]] uint8_t ByteOfVerb(ClusterVerb verb);
[[nodiscard]] ClusterShape ShapeOf(const ClusterAction& action);
// How many nodes a cluster of one node gets before the start, because the action needs others.
[[nodiscard]] uint32_t ClusterSizeFor(const ClusterAction& action);

// A process in a group of CPG.
struct MessageSender {
  uint32_t node = 0;
  uint32_t pid = 0;
  std::string node_name = {};
};

struct PeerMessage {
  std::string bytes;
  // A correct peer could have sent it: the program has, and has not identified itself in it.
  bool is_faithful_copy = false;
};

// `sent` has the latest messages of the program. The result is empty if there is none to copy.
[[nodiscard]] std::optional<PeerMessage> ComposeMessage(const ClusterAction& action,
                                                        std::span<const std::string> sent,
                                                        const MessageSender& program,
                                                        const MessageSender& peer);

}  // namespace fuzz
}  // namespace cmapsim
