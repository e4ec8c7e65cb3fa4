#include "conformance/cluster/plan/known_settings.h"

#include <algorithm>
#include <vector>

#include "conformance/cluster/plan/settings.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// How the settings of a row say true and false.
struct TruthWords {
  std::string_view yes = {};
  std::string_view no = {};
};
constexpr TruthWords kNoTruth;
constexpr TruthWords kOneZero = {"1", "0"};
constexpr TruthWords kYesNo = {"yes", "no"};
constexpr TruthWords kOnOff = {"on", "off"};

struct KnownNames {
  std::string_view section;
  TruthWords truth;
  std::string_view names;
};

// From corosync.conf(5), votequorum(5) and corosync-qdevice(8).
constexpr KnownNames kKnownNames[] = {
    {"totem", kNoTruth,
     "version nodeid cluster_name cluster_uuid config_version transport ip_version link_mode "
     "rrp_mode netmtu crypto_model crypto_hash crypto_cipher keyfile key threads token "
     "token_warning token_coefficient token_retransmit token_retransmits_before_loss_const hold "
     "join send_join consensus merge downcheck fail_recv_const seqno_unchanged_const "
     "heartbeat_failures_allowed max_network_delay window_size max_messages miss_count_const "
     "knet_pmtud_interval knet_mtu knet_compression_model knet_compression_threshold "
     "knet_compression_level"},
    {"totem", kYesNo, "clear_node_high_bit block_unlisted_ips cancel_token_hold_on_retransmit"},
    {"totem", kOnOff, "secauth"},
    {"totem.interface", kNoTruth,
     "linknumber ringnumber bindnetaddr mcastaddr mcastport ttl knet_link_priority "
     "knet_ping_interval knet_ping_timeout knet_ping_precision knet_pong_count knet_transport"},
    {"totem.interface", kYesNo, "broadcast"},
    {"totem.interface.member", kNoTruth, "memberaddr"},
    {"quorum", kNoTruth,
     "provider expected_votes votes last_man_standing_window auto_tie_breaker_node"},
    {"quorum", kOneZero,
     "two_node wait_for_all last_man_standing auto_tie_breaker allow_downscale "
     "expected_votes_tracking"},
    {"quorum.device", kNoTruth, "model timeout sync_timeout votes"},
    {"quorum.device", kOneZero, "master_wins"},
    {"quorum.device.net", kNoTruth,
     "host port algorithm tie_breaker connect_timeout force_ip_version"},
    {"quorum.device.net", kOnOff, "tls keep_active_partition_tie_breaker"},
    {"quorum.device.heuristics", kNoTruth, "timeout sync_timeout interval"},
    {"quorum.device.heuristics", kOnOff, "mode"},
    {"nodelist.node", kNoTruth,
     "name nodeid quorum_votes ring0_addr ring1_addr ring2_addr ring3_addr ring4_addr ring5_addr "
     "ring6_addr ring7_addr"},
    {"logging", kNoTruth, "logfile logfile_priority syslog_facility syslog_priority"},
    {"logging", kYesNo, "to_stderr to_logfile to_syslog"},
    {"logging", kOnOff, "timestamp fileline function_name blackbox debug"},
    {"logging.logger_subsys", kNoTruth,
     "subsys logfile logfile_priority syslog_facility syslog_priority"},
    {"logging.logger_subsys", kYesNo, "to_stderr to_logfile to_syslog"},
    {"logging.logger_subsys", kOnOff, "debug"},
    {"system", kNoTruth, "qb_ipc_type priority state_dir"},
    {"system", kYesNo, "sched_rr move_to_root_cgroup allow_knet_handle_fallback"},
    {"resources", kNoTruth, "watchdog_timeout"},
    {"resources", kOnOff, "watchdog_device"},
    {"nozzle", kNoTruth, "name ipaddr ipprefix macaddr"},
    {"uidgid", kNoTruth, "uid gid"}};

// Users choose the names that follow these prefixes.
constexpr std::string_view kOpenPrefixes[] = {"quorum.device.heuristics.exec_", "resources.system.",
                                              "resources.process.", "logging.logging_daemon."};

struct KnownSetting {
  std::string key;
  TruthWords truth;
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

// Whether the key stands outside of all sections, in one that corosync has, or in a misspelt one of
// `known`. A section of another program may have any names.
bool MayMeanSectionOf(std::string_view key, std::string_view known) {
  if (key.find('.') == key.npos) return true;
  const std::string_view section = TakeTo(key, ".");
  const auto has_it = [&](const KnownNames& row) {
    return std::ranges::count(SplitAt(row.section, '.'), section) != 0;
  };
  std::vector<std::string_view> sections;
  for (known = SectionOfSetting(known); !known.empty();) sections.push_back(TakeTo(known, "."));
  return std::ranges::any_of(kKnownNames, has_it) || NearestWord(section, sections).has_value();
}

}  // namespace

bool IsKnownSetting(std::string_view key) {
  return std::ranges::count(KnownSettings(), key, &KnownSetting::key) != 0 ||
         BeginsWithOneOf(key, kOpenPrefixes);
}

bool IsInObsoleteSection(std::string_view key) {
  constexpr std::string_view kSections[] = {"service.", "aisexec.", "amf.", "event."};
  return BeginsWithOneOf(key, kSections);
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
    if (is_there || (meant.empty() && MayMeanSectionOf(key, known.key))) meant = known.key;
  }
  return meant;
}

std::string_view TruthOfSetting(std::string_view key, bool truth) {
  const auto known = std::ranges::find(KnownSettings(), key, &KnownSetting::key);
  if (known == KnownSettings().end()) return {};
  return truth ? known->truth.yes : known->truth.no;
}

}  // namespace cluster
}  // namespace cmapsim
