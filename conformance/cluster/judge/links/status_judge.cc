#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <bit>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "conformance/cluster/judge/tools/tool_output.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/plan/units.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {

namespace {

std::string NumbersIn(uint32_t links) {
  std::string text;
  for (; links != 0; links &= links - 1) AddListed(text, std::to_string(std::countr_zero(links)));
  return text.empty() ? "none" : text;
}

// One link in the output of `corosync-cfgtool -s`.
struct ShownLink {
  std::string address;
  std::map<std::string, std::string> states;  // by the node's id and a colon
};

// Holds what a daemon at rest says about its peers against the configuration and the network.
class StatusJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    RecordLinkChanges(event);
    if (const auto* const status = event.If<ev::PeerStatus>()) JudgeStatus(event, *status);
    if (const auto* const answer = event.If<ev::PeerAddresses>()) JudgeAddresses(event, *answer);
    if (const auto* const link = event.If<ev::Link>()) JudgeStatistics(event, *link);
    if (cfgtool_.TakeEvent(event)) JudgeCfgtool(event);
  }

  void Finish(Nanos now, bool whole) override {
    if (whole) cfgtool_.Finish(now, plan_.tools);
  }

 private:
  void RecordLinkChanges(const ClusterEvent& event) {
    using enum EventKind;
    const auto change = [this](Nanos until) { changed_at_ = std::max(changed_at_, until); };
    if (IsListed(event.kind, std::array{kReach, kStart, kStop, kEnd, kKill})) change(event.at);
    if (const auto* const held = event.If<ev::Held>()) change(held->until);
    if (const auto* const done = event.If<ev::Effect>())
      is_known_ = is_known_ && (done->effect == CommandEffect::kSetsVotes ||
                                done->effect == CommandEffect::kEndsDaemon);
    if (const auto* const says = event.If<ev::Says>()) {
      if (says->meaning == LogMeaning::kReloads) change(event.at);
      is_known_ = is_known_ && says->meaning != LogMeaning::kRefusesReload &&
                  says->meaning != LogMeaning::kIgnoresSetting;
    }
    if (event.kind != kStep || StepOf(event).verb == Verb::kBadReload) return;
    const ClusterStep& step = StepOf(event);
    if (step.reloads()) change(event.at);
    const NodeSet named = step.nodes != 0 ? step.nodes : plan_.all();
    if (step.verb == Verb::kDown) down_ |= named;
    ever_down_ |= down_;
    if (step.has(StepRow::kRestoresLinks)) {
      // Allow extra time, because a daemon is slow to use an interface that is up again.
      if ((down_ & named) != 0) change(event.at + case_.rules.timing.patience);
      down_ &= ~named;
    }
    if (step.changes_links()) {
      longest_delay_ = std::max(longest_delay_, step.duration);
      change(event.at + 2 * longest_delay_);
    }
    is_known_ = is_known_ && !step.changes_nodelist() &&
                (step.sections.empty() || HasOnlyOwnAddresses(plan_, step.sections));
  }

  [[nodiscard]] PingTimes PingTimesAt(int node) const {
    return PingTimesOf(cluster_.SettingsOf(node), case_.rules.timing.token);
  }

  // Whether the daemon has had the time to notice each change, and its peer has the same file.
  [[nodiscard]] bool IsAtRest(TimeAndNode at, int peer) const {
    const ObservedNode& node = cluster_[at.node];
    const Settings& settings = cluster_.SettingsOf(at.node);
    return is_known_ && peer != at.node && Has(plan_.members() & ~plan_.unlisted(), peer) &&
           down_ == 0 && node.phase == Phase::kReady &&
           node.quorum().members == (node.reach & cluster_.running()) &&
           at.at >= changed_at_ + PingTimesAt(at.node).up &&
           (!cluster_[peer].runs || settings == cluster_.SettingsOf(peer));
  }

  [[nodiscard]] uint32_t LinksOfRings(uint32_t rings) const {
    uint32_t links = 0;
    const std::vector<int> numbers = plan_.links();
    for (size_t ring = 0; ring < numbers.size(); ++ring)
      links |= (rings >> ring & 1U) << numbers[ring];
    return links;
  }

  // The links to the peer that the daemon must call connected. Nothing: it cannot know them yet.
  [[nodiscard]] std::optional<uint32_t> WorkingLinks(TimeAndNode at, const auto& network) const {
    const uint32_t configured = LinksOfNode(cluster_.SettingsOf(at.node), network.peer);
    const uint32_t whole = LinksOfRings(network.whole_rings);
    if (!IsAtRest(at, network.peer) ||
        (configured & ~whole & ~LinksOfRings(network.cut_rings)) != 0)
      return std::nullopt;
    const uint32_t working = cluster_[network.peer].runs ? configured & whole : 0;
    const bool has_pings = !HasUdpu(cluster_.SettingsOf(at.node));
    if (has_pings && working != configured && at.at < changed_at_ + PingTimesAt(at.node).down)
      return std::nullopt;
    return working;
  }

  void JudgeStatus(const ClusterEvent& event, const ev::PeerStatus& status) {
    const uint32_t configured = LinksOfNode(cluster_.SettingsOf(event.node), status.peer);
    if (!IsAtRest(event, status.peer) || configured == 0) return;
    const auto find = [&](const std::string& id, const std::string& text) {
      verdicts_.Find(
          event, "links.status/" + id,
          fmt::format("corosync_cfg_node_status_get for {} {}", plan_.NameOf(status.peer), text),
          Only(status.peer));
    };
    if (status.is_refused) return find("refused", "fails");
    if (status.enabled_links != configured) {
      return find("enabled",
                  fmt::format("reports the wrong enabled links (reported: {}; in the nodelist: {})",
                              NumbersIn(status.enabled_links), NumbersIn(configured)));
    }
    const auto known = WorkingLinks(event, status);
    if (!known) return;
    const uint32_t working = *known;
    if (status.connected_links != working) {
      return find(
          "connected",
          fmt::format("reports the wrong connected links (reported: {}; actually working: {})",
                      NumbersIn(status.connected_links), NumbersIn(working)));
    }
    if (status.is_reachable != (working != 0))
      find("reachable", status.is_reachable ? "reports the node as reachable, but no link works"
                                            : "reports the node as unreachable, but a link works");
  }

  void JudgeAddresses(const ClusterEvent& event, const ev::PeerAddresses& answer) {
    const uint32_t configured = LinksOfNode(cluster_.SettingsOf(event.node), answer.peer);
    const uint32_t named = LinksOfRings(answer.rings);
    if (!IsAtRest(event, answer.peer) ||
        (named == configured && answer.count == std::popcount(named)))
      return;
    // "mixed-families" and "listed-twice" are known defects.
    const uint32_t with_ipv4 = configured & LinksOfRings(answer.ipv4_rings);
    const char* const how =
        with_ipv4 != 0 && with_ipv4 != configured && answer.count == std::popcount(configured)
            ? "mixed-families"
        : named == configured && answer.count == 2 &&
                HasOnlyAddress(cluster_.SettingsOf(event.node), answer.peer)
            ? "listed-twice"
            : "addresses";
    verdicts_.Find(event, std::string("links.status/") + how,
                   fmt::format("corosync_cfg_get_node_addrs for {} returns {}, which does not "
                               "match the nodelist (links returned: {}; links in the nodelist: {})",
                               plan_.NameOf(answer.peer), Count(answer.count, "address"),
                               NumbersIn(named), NumbersIn(configured)),
                   Only(answer.peer));
  }

  void JudgeCfgtool(const ClusterEvent& event) {
    cfgtool_.Expect("its exit status", std::to_string(event.As<ev::Status>().status), "0");
    std::map<int, ShownLink> links;
    std::string numbers;
    int number = 0;
    for (const std::string& line : cfgtool_.lines()) {
      const std::vector<std::string_view> words = SplitAt(line, ' ');
      if (words.size() < 3) continue;
      if (words[0] == "LINK") {  // "LINK ID 2 udp"
        number = ParseNumber<uint8_t>(words[2]).value_or(0) % kMostPlannedRings;
        AddListed(numbers, std::string(words[2]));
        links.try_emplace(number);
      }
      if (words[0] == "addr") links[number].address = words[2];  // "addr = 10.0.2.1"
      if (words[0] == "nodeid:")
        links[number].states[std::string(words[1])] = words[2];  // "nodeid: 7: connected"
    }
    // corosync-cfgtool takes the links from a peer, and with udpu shows none if the interface is
    // down. So do not judge these cases.
    if (!is_known_ || plan_.unlisted() != 0 || cfgtool_.peers().size() < 2 ||
        Has(ever_down_, event.node))
      return cfgtool_.LeaveOut("the expected link states cannot be derived from the plan");
    cfgtool_.Expect("the links", numbers,
                    NumbersIn(LinksOfNode(cluster_.SettingsOf(event.node), event.node)));
    for (auto& [each, link] : links) JudgeShownLink(event, each, link);
  }

  void JudgeShownLink(TimeAndNode at, int number, ShownLink& link) {
    const Settings& settings = cluster_.SettingsOf(at.node);
    const bool has_knet = SettingIn(settings, "totem.transport", "knet") == "knet";
    const std::string address =
        SettingIn(settings, fmt::format("nodelist.node.{}.ring{}_addr", at.node, number), "");
    // Compare only IPv4 addresses, which have one spelling, and only with knet: with udpu, every
    // release shows the address of another node.
    if (has_knet && address.find_first_not_of("0123456789.") == address.npos)
      cfgtool_.Expect(fmt::format("the address of link {}", number), link.address, address);
    for (const auto& [id, peer] : cfgtool_.peers()) {
      const std::string& state = link.states[fmt::format("{}:", id)];
      // Without knet, a node is connected if it is a member.
      bool is_connected = Has(cluster_[at.node].quorum().members, peer.peer);
      if (has_knet) {
        const auto working = WorkingLinks(at, peer);
        is_connected = working ? Has(*working, number) : state == "connected";
      }
      cfgtool_.Expect(fmt::format("the state of {} on link {}", plan_.NameOf(peer.peer), number),
                      state,
                      peer.peer == at.node ? "localhost"
                      : is_connected       ? "connected"
                                           : "disconnected");
    }
  }

  void JudgeStatistics(const ClusterEvent& event, const ev::Link& link) {
    const uint32_t configured = LinksOfNode(cluster_.SettingsOf(event.node), event.node);
    if (!is_known_ || configured == 0 || (configured >> link.number & 1U) != 0) return;
    verdicts_.Find(
        event, "links.status/statistics",
        fmt::format(
            "has statistics for link {}, which is not in the nodelist (configured links: {})",
            link.number, NumbersIn(configured)));
  }

  Nanos changed_at_ = 0;     // when a link or a daemon last changed
  Nanos longest_delay_ = 0;  // pings may be under way for so long
  NodeSet down_ = 0;
  NodeSet ever_down_ = 0;
  ToolOutput cfgtool_{Service::kCfgtool, "links.status/cfgtool", verdicts_};
  bool is_known_ = true;  // the files tell the links of each daemon, and steps their state
};

}  // namespace

std::unique_ptr<EventJudge> MakeStatusJudge(ClusterJudgeState& all) {
  return std::make_unique<StatusJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
