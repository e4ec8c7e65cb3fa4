#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

struct LinkedNode {
  // The `link_mode` at the daemon's start. corosync.conf(5) does not say that a reload changes it.
  std::string mode;
  std::string crypto;              // the cipher and the hash at the daemon's start
  std::optional<std::string> key;  // likewise; nothing: it is not known, or not used
  Nanos started_at = 0;
  std::vector<ev::Link> links = {};  // at the last look
};

std::string ModeIn(const Settings& settings) {
  return SettingIn(settings, "totem.link_mode", "passive");
}

// Returns the node's encryption key, chosen as corosync.conf(5) says. Nothing: it is unused or
// unknown. A command may write any file, so in a plan with commands only `totem.key` is known.
std::optional<std::string> KeyIn(const Settings& settings, const ClusterPlan& plan, int node) {
  constexpr char kUsualFile[] = "/etc/corosync/authkey";
  if (CryptoIn(settings) == "none and none") return std::nullopt;
  if (!settings.contains("totem.keyfile") && settings.contains("totem.key"))
    return settings.at("totem.key") + '\0';
  if (plan.HasStep(Verb::kRun) || plan.has_programs()) return std::nullopt;
  const std::string path = SettingIn(settings, "totem.keyfile", kUsualFile);
  for (const auto* const files : {&plan.nodes.at(static_cast<size_t>(node)).files, &plan.files}) {
    const auto file = std::ranges::find(*files, path, &PlannedFile::path);
    if (file != files->end())
      return file->from.empty() ? std::optional(file->content) : std::nullopt;
  }
  // The path serves as a placeholder for the key that cmapsim gives each node.
  return path == kUsualFile ? std::optional(path) : std::nullopt;
}

bool HaveOtherKeys(const LinkedNode& one, const LinkedNode& other) {
  return one.key && other.key && one.key != other.key;
}

class LinkJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    if (event.kind == EventKind::kLook) {
      for (auto& [index, node] : nodes_) node.links.clear();
    }
    if (event.kind == EventKind::kStart) OnStart(event);
    if (event.kind == EventKind::kQuorum) JudgeCrypto(event);
    if (const auto* link = event.If<ev::Link>()) nodes_[event.node].links.push_back(*link);
    if (const auto* done = event.If<ev::Effect>()) OnEffect(*done);
    if (const auto* says = event.If<ev::Says>()) OnLog(event.node, says->meaning);
    if (event.kind != EventKind::kCalm) return;
    for (const auto& [index, node] : nodes_) {
      for (const ev::Link& link : node.links) JudgeStatus({event.at, index}, link);
      if (node.links.size() < 2 || !why_unknown_.empty()) continue;
      for (int peer = 0; peer < plan_.size(); ++peer) JudgeTraffic({event.at, index}, node, peer);
    }
  }

  void Finish(Nanos /*now*/, bool /*whole*/) override {
    if (!has_crypto_)
      verdicts_.Suspend(0, "links.crypto",
                        "no node is known to have started with a different cipher, hash or key");
    constexpr char kNoStatistics[] =
        "the test needs a cluster that recovers, has at most 8 machines, and provides knet "
        "statistics for two stable links";
    if (!has_status_ && !plan_.tools) verdicts_.Suspend(0, "links.status", kNoStatistics);
    if (has_traffic_) return;
    verdicts_.Suspend(0, "links.traffic",
                      !has_status_           ? kNoStatistics
                      : why_unknown_.empty() ? "too little data was sent at the end of the run"
                                             : why_unknown_);
  }

 private:
  void OnEffect(const ev::Effect& done) {
    using enum CommandEffect;
    if (AffectsLog(done) || done.effect == kUsesSockets ||
        done.key.starts_with("totem.interface.") || done.key == "totem.link_mode")
      why_unknown_ = SentenceOfEffect(done);
    knows_crypto_ = knows_crypto_ && !AffectsLog(done) && done.effect != kStartsDaemon &&
                    !done.key.starts_with("totem.");
  }

  void OnStart(const ClusterEvent& event) {
    const Settings& settings = cluster_.SettingsOf(event.node);
    nodes_[event.node] = {ModeIn(settings), CryptoIn(settings), KeyIn(settings, plan_, event.node),
                          event.at};
    const LinkedNode& node = nodes_[event.node];
    for (const auto& [index, other] : nodes_)
      has_crypto_ |= knows_crypto_ && (other.crypto != node.crypto || HaveOtherKeys(node, other));
  }

  // Only the daemon that started later is judged, because the other one may still count an earlier
  // daemon of this node among its members.
  void JudgeCrypto(const ClusterEvent& event) {
    const LinkedNode& node = nodes_[event.node];
    for (const auto& [index, other] : nodes_) {
      if (!knows_crypto_ || !Has(cluster_[event.node].quorum().members, index) ||
          other.started_at > node.started_at)
        continue;
      if (other.crypto == node.crypto) {
        if (!HaveOtherKeys(node, other)) continue;
        verdicts_.Find(event, "links.crypto/key",
                       fmt::format("forms a membership with {}, although their keys differ (the "
                                   "cipher and hash of both are {})",
                                   plan_.NameOf(index), node.crypto),
                       Only(index));
        continue;
      }
      verdicts_.Find(event, "links.crypto",
                     fmt::format("forms a membership with {}, although their cipher and hash "
                                 "differ ({} on this node, {} on the other)",
                                 plan_.NameOf(index), node.crypto, other.crypto),
                     Only(index));
    }
  }

  void OnLog(int index, LogMeaning meaning) {
    if (meaning == LogMeaning::kRefusesReload)
      why_unknown_ = "a daemon rejected its configuration file";
    if (meaning != LogMeaning::kReloads) return;
    LinkedNode& node = nodes_[index];
    const Settings& settings = cluster_.SettingsOf(index);
    node.links.clear();
    knows_crypto_ = knows_crypto_ && CryptoIn(settings) == node.crypto &&
                    KeyIn(settings, plan_, index) == node.key;
    if (ModeIn(settings) != node.mode) why_unknown_ = "a reload changes `link_mode`";
  }

  // The states have a character for each node: "n" for its own, and "3" for one that is connected.
  void JudgeStatus(TimeAndNode at, const ev::Link& link) {
    if (link.changed != 0) return;
    has_status_ = true;
    const auto connected = std::popcount(link.connected);
    if (link.name.starts_with(fmt::format("{} ", link.number)) &&
        std::ranges::count(link.states, 'n') == 1 &&
        std::ranges::count(link.states, '3') == connected)
      return;
    verdicts_.Find(
        at, "links.status",
        fmt::format("corosync_cfg_ring_status_get reports link {} with the name \"{}\" and the "
                    "status \"{}\", but the link is connected to {} of the other nodes",
                    link.number, link.name, link.states, connected));
  }

  void JudgeTraffic(TimeAndNode at, const LinkedNode& node, int peer) {
    std::map<int, int64_t> uses;  // in how many intervals each connected link carried data
    int64_t total = 0;
    for (const ev::Link& link : node.links) {
      if (Has(link.changed, peer)) return;
      if (!Has(link.connected, peer)) continue;
      uses[link.number] = link.uses.at(static_cast<size_t>(peer));
      total += uses[link.number];
    }
    // The counters of the links are read one after the other, so the first and the last message may
    // show on only some of them. A mode that uses all links therefore needs two more uses.
    if (total == 0 || (node.mode != "passive" && total < std::ssize(uses) + 2)) return;
    has_traffic_ = true;
    const auto priority = [&](const auto& link) {
      const std::string key = fmt::format("totem.interface.{}.knet_link_priority", link.first);
      // corosync replaces a priority of 0 with the default, which is 1.
      return std::max(
          ParseNumber<int>(SettingIn(cluster_.SettingsOf(at.node), key, "")).value_or(0), 1);
    };
    const int best = std::ranges::max_element(uses, {}, priority)->first;
    for (const auto& [number, count] : uses) {
      const bool is_chosen = node.mode != "passive" || number == best;
      if (is_chosen == (count > 0)) continue;
      verdicts_.Find(
          at, "links.traffic/" + node.mode,
          fmt::format(
              "sends {} to {} on link {}, although `link_mode: {}` should use {}",
              is_chosen ? "no data" : "data", plan_.NameOf(peer), number, node.mode,
              node.mode == "passive" ? fmt::format("link {}", best) : "every connected link"),
          Only(peer));
    }
  }

  std::map<int, LinkedNode> nodes_;
  // Why the daemons' settings of the links are unknown. Empty: they are known.
  std::string why_unknown_;
  bool knows_crypto_ = true;  // no reload or command has changed the cipher or the hash
  // Whether the run has had a case for each clause.
  bool has_crypto_ = false;
  bool has_status_ = false;
  bool has_traffic_ = false;
};

}  // namespace

std::unique_ptr<EventJudge> MakeLinkJudge(ClusterJudgeState& all) {
  return std::make_unique<LinkJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
