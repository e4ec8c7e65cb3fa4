// What the services send to their clients unasked. Each event becomes one callback.
#pragma once

#include <corosync/cfg.h>
#include <corosync/cpg.h>
#include <corosync/votequorum.h>

#include <cstdint>
#include <memory>
#include <string>
#include <variant>
#include <vector>

#include "sim/service/model/cluster_view.h"

namespace cmapsim::model {

using Processes = std::vector<cpg_address>;

struct Ring {
  uint32_t node = 0;  // the lowest id of its members
  uint64_t number = 0;
  NodeIds members = {};
};

// A node that has left and joined since the last ring is in both lists.
struct RingChange {
  NodeIds left;
  NodeIds joined;
};

// libcpg sends a message that is longer than this in fragments.
inline constexpr uint32_t kLongestAtomicMessage = (1 << 20) - 1024;

struct Fragment {
  enum Position : uint32_t { kWhole, kFirst, kMiddle, kLast };  // as in libcpg

  Position position = kWhole;
  uint32_t message_size = 0;
};

// CPG
struct GroupChange {
  cpg_name group;
  Processes members;
  Processes left;
  Processes joined;
};
struct GroupMessage {
  cpg_name group;
  uint32_t node;
  uint32_t pid;
  std::shared_ptr<const std::string> bytes;
  Fragment fragment = {};
};
struct RingOfGroups {
  Ring ring;
};

// quorum
struct QuorumState {
  bool is_quorate;
  Ring ring;
};
struct QuorumNodes {
  Ring ring;
  RingChange change;
};

// votequorum. The context is that of votequorum_trackstart.
struct VoteState {
  uint64_t context;
  bool is_quorate;
  std::vector<votequorum_node_t> nodes;
};
struct Voters {
  uint64_t context;
  Ring ring;
};
struct ExpectedVotes {
  uint64_t context;
  uint32_t expected;
};

// cfg
struct ShutdownQuestion {
  corosync_cfg_shutdown_flags_t flags;
};

using Event = std::variant<GroupChange, GroupMessage, RingOfGroups, QuorumState, QuorumNodes,
                           VoteState, Voters, ExpectedVotes, ShutdownQuestion>;

}  // namespace cmapsim::model
