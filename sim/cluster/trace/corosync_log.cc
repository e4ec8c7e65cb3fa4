#include "sim/cluster/trace/corosync_log.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace trace {
namespace {

using enum LogMeaning;

struct LogPhrase {
  std::string_view words;
  LogMeaning meaning;
  Phase phase = Phase::kNone;
};
// The first one that a line contains counts.
constexpr LogPhrase kLogPhrases[] = {
    {": Assertion `", kAssertionFails},
    {"entering GATHER state from 14(", kGathersInRecovery, Phase::kGather},
    {"entering GATHER state from 0(", kGathersAtTimeout, Phase::kGather},
    {"entering GATHER state from 2(", kGathersAtTimeout, Phase::kGather},
    {"entering GATHER state from 4(", kGathersAtTimeout, Phase::kGather},
    {"entering GATHER state from 11(", kMergesJoin, Phase::kGather},
    {"entering GATHER state", kPhase, Phase::kGather},
    {"entering COMMIT state", kPhase, Phase::kCommit},
    {"entering RECOVERY state", kPhase, Phase::kRecovery},
    {"A new membership (", kNewRing, Phase::kMembership},
    {"A new membership", kPhase, Phase::kMembership},
    {"enter sync process", kPhase, Phase::kSync},
    {"Committing synchronization for corosync configuration map", kPhase, Phase::kCmap},
    {"Committing synchronization for corosync cluster closed process group", kPhase, Phase::kCpg},
    {"Committing synchronization for corosync cluster quorum", kPhase, Phase::kQuorum},
    {"Committing synchronization for corosync vote quorum", kPhase, Phase::kVotequorum},
    {"Completed service synchronization", kPhase, Phase::kReady},
    {"previous ringid (", kOldRing},
    {"high delivered ", kOldMessages},
    {"old ring seqno ", kRecovers},
    {"retrans flag count ", kEndsRecovery},
    {"entering OPERATIONAL state", kOperational},
    {"fragmented continuation", kDropsFragment},
    {"Unknown node", kDropsUnknownSender},
    {"A processor failed", kChecksInterface},
    {"FAILED TO RECEIVE", kFailsToReceive},
    {"Knet pMTU change: ", kHasImpossibleMtu},
    {"Config reload requested", kReloads},
    {"Unable to reload config file", kRefusesReload},
    {"onfiguration is not valid", kRefusesReload},
    {"Cannot configure new interface definitions", kRefusesReload},
    {"cannot be changed at run-time", kIgnoresSetting},
    {"knet_link_set_config failed", kLacksLink},
    {"knet_link_set_enable for nodeid", kLacksLink},
    {"knet_host_add:", kLacksLink},
    {"Could not create socket for new member", kLacksLink},
    {"bind token socket failed", kLacksLink},
    {"was shut down by sysadmin", kNodeShutsDown},
    {"Killed by node", kMustEnd},
    {"is different than my config version", kMustEnd},
    {"Unloading all Corosync service engines", kCloses},
    {"Corosync Cluster Engine exiting", kCloses}};

// "retrans flag count 4 token aru 0 install seq 1c aru 1b 1d"
ev::Says EndOfRecovery(std::string_view line) {
  constexpr std::string_view kInstall = "install seq ";
  std::string_view rest = line.substr(std::min(line.find(kInstall), line.size()));
  rest.remove_prefix(std::min(kInstall.size(), rest.size()));
  const auto number = [](std::string_view word) {
    return ParseNumber<uint32_t>(word, 16).value_or(0);
  };
  const uint32_t awaited = number(TakeTo(rest, " "));
  return {.meaning = kEndsRecovery,
          .phase = Phase::kNone,
          .message = number(rest.substr(rest.rfind(' ') + 1)),
          .received = awaited,
          .line = std::string(line)};
}

}  // namespace

std::optional<ev::Says> MeaningOfLog(std::string_view line) {
  for (const auto& [words, meaning, phase] : kLogPhrases) {
    const size_t at = line.find(words);
    if (at == line.npos) continue;
    if (meaning == kEndsRecovery) return EndOfRecovery(line);
    // The details are the words on both sides of the phrase.
    std::string_view before = line.substr(0, at);
    if (before.ends_with(' ')) before.remove_suffix(1);
    before.remove_prefix(before.rfind(' ') + 1);
    std::string_view rest = line.substr(at + words.size());
    std::string_view after = TakeTo(rest, " ()");
    if (meaning == kHasImpossibleMtu && ParseNumber<uint16_t>(after)) return std::nullopt;
    if (meaning ==
        kIgnoresSetting) {  // "Modified entry 'totem.netmtu' in corosync.conf cannot ..."
      rest = line;
      static_cast<void>(TakeTo(rest, "'"));
      after = TakeTo(rest, "'");
    }
    const uint32_t message = ParseNumber<uint32_t>(after, 16).value_or(0);
    const bool follows_name = meaning == kAssertionFails || meaning == kNodeShutsDown;
    return ev::Says{meaning,
                    phase,
                    message,
                    ParseNumber<uint32_t>(before, 16).value_or(message),
                    std::string(follows_name ? before : after),
                    std::string(line)};
  }
  return std::nullopt;
}

std::string MessageInLog(std::string_view line) {
  constexpr size_t kLongestMark = 32;
  const size_t end = line.find("] ");
  return std::string(end < kLongestMark ? line.substr(end + 2) : line);
}

// "parser error: /etc/corosync/corosync.conf:12: ..."
int LineInParserError(std::string_view message) {
  message.remove_prefix(std::min(message.find("corosync.conf:"), message.size()));
  static_cast<void>(TakeTo(message, ":"));
  return ParseNumber<int>(TakeTo(message, ":")).value_or(0);
}

}  // namespace trace
}  // namespace cmapsim
