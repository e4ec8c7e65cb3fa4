#include "conformance/cluster/known_settings.h"

#include <algorithm>
#include <vector>

#include "conformance/cluster/settings.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// How the settings of a row say true and false.
enum class Truth : uint8_t { kNone, kOneZero, kYesNo, kOnOff };

struct KnownNames {
  std::string_view section;
  Truth truth;
  std::string_view names;
};

// From corosync.conf(5), votequorum(5) and corosync-qdevice(8).
constexpr KnownNames kKnownNames[] = {
    {"totem", Truth::kNone,
     "version nodeid cluster_name cluster_uuid config_version transport ip_version link_mode "
     "rrp_mode netmtu "
     "crypto_model crypto_hash crypto_cipher keyfile key threads token token_warning "
     "token_coefficient token_retransmit token_retransmits_before_loss_const hold join send_join "
     "consensus merge downcheck fail_recv_const seqno_unchanged_const heartbeat_failures_allowed "
     "max_network_delay window_size max_messages miss_count_const knet_pmtud_interval knet_mtu "
     "knet_compression_model knet_compression_threshold knet_compression_level"},
    {"totem", Truth::kYesNo,
     "clear_node_high_bit block_unlisted_ips cancel_token_hold_on_retransmit"},
    {"totem", Truth::kOnOff, "secauth"},
    {"totem.interface", Truth::kNone,
     "linknumber ringnumber bindnetaddr mcastaddr mcastport ttl knet_link_priority "
     "knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count knet_transport"},
    {"totem.interface", Truth::kYesNo, "broadcast"},
    {"totem.interface.member", Truth::kNone, "memberaddr"},
    {"quorum", Truth::kNone,
     "provider expected_votes votes last_man_standing_window auto_tie_breaker_node"},
    {"quorum", Truth::kOneZero,
     "two_node wait_for_all last_man_standing auto_tie_breaker allow_downscale "
     "expected_votes_tracking"},
    {"quorum.device", Truth::kNone, "model timeout sync_timeout votes"},
    {"quorum.device", Truth::kOneZero, "master_wins"},
    {"quorum.device.net", Truth::kNone,
     "host port algorithm tie_breaker connect_timeout force_ip_version"},
    {"quorum.device.net", Truth::kOnOff, "tls keep_active_partition_tie_breaker"},
    {"quorum.device.heuristics", Truth::kNone, "timeout sync_timeout interval"},
    {"quorum.device.heuristics", Truth::kOnOff, "mode"},
    {"nodelist.node", Truth::kNone,
     "name nodeid quorum_votes ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr "
     "ring6_addr ring7_addr"},
    {"logging", Truth::kNone, "logfile logfile_priority syslog_facility syslog_priority"},
    {"logging", Truth::kYesNo, "to_stderr to_logfile to_syslog"},
    {"logging", Truth::kOnOff, "timestamp fileline function_name blackbox debug"},
    {"logging.logger_subsys", Truth::kNone,
     "subsys logfile logfile_priority syslog_facility syslog_priority"},
    {"logging.logger_subsys", Truth::kYesNo, "to_stderr to_logfile to_syslog"},
    {"logging.logger_subsys", Truth::kOnOff, "debug"},
    {"system", Truth::kNone, "qb_ipc_type priority state_dir"},
    {"system", Truth::kYesNo, "sched_rr move_to_root_cgroup allow_knet_handle_fallback"},
    {"resources", Truth::kNone, "watchdog_timeout"},
    {"resources", Truth::kOnOff, "watchdog_device"},
    {"nozzle", Truth::kNone, "name ipaddr ipprefix macaddr"},
    {"uidgid", Truth::kNone, "uid gid"}};

// Users choose the names that follow these.
constexpr std::string_view kOpenPrefixes[] = {"quorum.device.heuristics.exec_", "resources.system.",
                                              "resources.process.", "logging.logging_daemon."};

struct KnownSetting {
  std::string key;
  Truth truth;
};

const std::vector<KnownSetting>& KnownSettings() {
  static const std::vector<KnownSetting> all = [] {
    std::vector<KnownSetting> settings;
    for (auto [section, truth, names] : kKnownNames) {
      while (!names.empty()) {
        settings.push_back({std::string(section).append(".").append(TakeTo(names, " ")), truth});
      }
    }
    return settings;
  }();
  return all;
}

}  // namespace

bool IsKnownSetting(std::string_view key) {
  return std::ranges::count(KnownSettings(), key, &KnownSetting::key) != 0 ||
         std::ranges::any_of(kOpenPrefixes, [&](auto prefix) { return key.starts_with(prefix); });
}

std::string SettingMeantBy(std::string_view key) {
  std::vector<std::string_view> names;
  for (const KnownSetting& known : KnownSettings()) names.push_back(NameOfSetting(known.key));
  std::string_view name = NameOfSetting(key);
  if (std::ranges::count(names, name) == 0) name = NearestWord(name, names).value_or("");
  std::string meant;
  for (const KnownSetting& known : KnownSettings()) {
    if (NameOfSetting(known.key) != name) continue;
    const bool is_there = SectionOfSetting(known.key) == SectionOfSetting(key);
    if (meant.empty() || is_there) meant = known.key;
  }
  return meant;
}

std::string_view TruthOfSetting(std::string_view key, bool truth) {
  const auto known = std::ranges::find(KnownSettings(), key, &KnownSetting::key);
  switch (known == KnownSettings().end() ? Truth::kNone : known->truth) {
    case Truth::kOneZero:
      return truth ? "1" : "0";
    case Truth::kYesNo:
      return truth ? "yes" : "no";
    case Truth::kOnOff:
      return truth ? "on" : "off";
    default:
      return {};
  }
}

}  // namespace cluster
}  // namespace cmapsim
