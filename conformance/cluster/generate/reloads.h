// The settings that generated plans add, change and remove at run time, as corosync.conf(5) and
// votequorum(5) allow it.
#pragma once

#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace cluster {

// What a cluster must have so that a plan can change a setting in it.
enum class ClusterRequirement : uint8_t { kNothing, kKnet, kLinks, kPlainQuorum, kTwoNodes };
// The fault that reveals a daemon that has missed the change.
enum class RevealingFault : uint8_t {
  kNone,
  kDeath,
  kPartition,
  kRestart,
  kLoss,
  kOneWayCut,
  kLinkCut
};

// A key of corosync.conf that a generated plan may reload, with two values to choose from.
struct ReloadedSetting {
  std::string_view key;
  // {0} and {1} stand for the least and the most expected votes that exceed the number of nodes,
  // and still let the whole cluster be quorate.
  std::string_view values[2];
  RevealingFault fault = RevealingFault::kNone;
  ClusterRequirement needs = ClusterRequirement::kNothing;
};

// Cipher and hash are left to a written plan, because a reload of them can split a genuine cluster
// (docs/corosync/findings-knet.md).
inline constexpr ReloadedSetting kSettingsWithFault[] = {
    {"totem.token", {"1500", "2500"}, RevealingFault::kDeath},
    {"totem.token_coefficient", {"0", "1000"}, RevealingFault::kDeath},
    {"totem.consensus", {"7000", "9000"}, RevealingFault::kDeath},
    {"totem.token_retransmits_before_loss_const", {"6", "10"}, RevealingFault::kLoss},
    {"totem.max_messages", {"5", "25"}, RevealingFault::kLoss},
    {"totem.fail_recv_const", {"50", "500"}, RevealingFault::kOneWayCut},
    {"totem.window_size", {"20", "300"}, RevealingFault::kLoss},
    // corosync refuses `none`, and a build of knet need not have the other models.
    {"totem.knet_compression_model",
     {"zlib", "zlib"},
     RevealingFault::kRestart,
     ClusterRequirement::kKnet},
    {"totem.interface.1.knet_link_priority",
     {"20", "1"},
     RevealingFault::kLinkCut,
     ClusterRequirement::kLinks},
    {"quorum.expected_votes",
     {"{0}", "{1}"},
     RevealingFault::kPartition,
     ClusterRequirement::kPlainQuorum},
    {"quorum.two_node", {"1", "0"}, RevealingFault::kDeath, ClusterRequirement::kTwoNodes},
    {"nodelist.node.0.quorum_votes",
     {"3", "2"},
     RevealingFault::kPartition,
     ClusterRequirement::kPlainQuorum},
};

// Settings that only `reload.keys` judges. A cluster works even if only some nodes reload them.
inline constexpr ReloadedSetting kOtherSettings[] = {
    {"totem.block_unlisted_ips", {"no", "yes"}},
    {"totem.cancel_token_hold_on_retransmit", {"yes", "no"}},
    {"totem.downcheck", {"500", "2000"}},
    {"totem.join", {"70", "100"}},
    {"totem.knet_compression_threshold", {"1", "500"}},
    {"totem.knet_pmtud_interval", {"10", "60"}},
    {"totem.max_network_delay", {"30", "100"}},
    {"totem.merge", {"100", "400"}},
    {"totem.miss_count_const", {"2", "10"}},
    {"totem.token_warning", {"0", "100"}},
    {"logging.syslog_facility", {"local0", "daemon"}},
};

}  // namespace cluster
}  // namespace cmapsim
