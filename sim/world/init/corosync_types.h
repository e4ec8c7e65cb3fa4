// Copies of types in corosync/cpg.h, quorum.h and votequorum.h, for calls by CorosyncLibrary.
#pragma once

#include <corosync/corotypes.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace init {

// struct cpg_name
struct GroupName {
  uint32_t length;
  char value[128];

  [[nodiscard]] static GroupName Of(std::string_view text) {
    GroupName name = {static_cast<uint32_t>(text.size()), {}};
    text.copy(name.value, sizeof name.value);
    return name;
  }
  [[nodiscard]] std::string text() const { return {value, std::min<size_t>(length, sizeof value)}; }
};
// struct cpg_address: a process in a CPG group.
struct Address {
  uint32_t node;
  uint32_t pid;
  uint32_t reason;
};
// The id of a totem ring, as in struct cpg_ring_id.
struct RingId {
  uint32_t node;
  uint64_t sequence;
};
// struct votequorum_info
struct VoteInfo {
  uint32_t node;
  uint32_t state;
  uint32_t votes;
  uint32_t expected;
  uint32_t highest_expected;
  uint32_t total;
  uint32_t quorum;
  uint32_t flags;
  uint32_t device_votes;
  char device_name[255];
};

inline constexpr uint32_t kByOwnCall = 1;    // CPG_REASON_JOIN
inline constexpr uint32_t kNodeDown = 3;     // CPG_REASON_NODEDOWN
inline constexpr int kAgreed = 2;            // CPG_TYPE_AGREED
inline constexpr int kMostInGroup = 128;     // CPG_MEMBERS_MAX
inline constexpr uint32_t kQuorumFree = 0;   // QUORUM_FREE
inline constexpr uint32_t kMemberState = 1;  // VOTEQUORUM_NODESTATE_MEMBER
inline constexpr uint32_t kQuorateFlag = 2;  // VOTEQUORUM_INFO_QUORATE
inline constexpr uint32_t kTrackCurrentAndChanges = CS_TRACK_CURRENT | CS_TRACK_CHANGES;

inline constexpr int kMostLinks = 8;  // KNET_MAX_LINK of libknet.h

}  // namespace init
}  // namespace cmapsim
