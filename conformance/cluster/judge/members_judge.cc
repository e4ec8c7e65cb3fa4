#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <tuple>
#include <utility>

#include "conformance/cluster/judge/daemon_log.h"
#include "conformance/cluster/judge/recovery_log.h"
#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {
namespace {

struct NodeState {
  bool runs = false;
  bool stops = false;
  bool has_old_nodelist = false;
  NodeSet reach = 0;
  Nanos held_until = 0;
  Phase phase = Phase::kNone;
  Nanos phase_at = 0;
  // What it tells its clients. 0: nothing is known.
  NodeSet members = 0;
  bool quorate = false;
  Nanos since = 0;
  bool has_old_vote = false;  // the device has taken its vote back, and at once it was there again
  int rings = 0;              // since it was last a member with all nodes
  // At the last look.
  std::optional<NodeSet> cmap = {};
  std::optional<ClusterEvent> answers = {};
};

class MembersJudge : public EventJudge {
 public:
  MembersJudge(const ClusterCase& judged, const ClusterTrace& trace, const RecoveryLog& recoveries,
               Verdicts& verdicts)
      : plan_(judged.plan),
        rules_(judged.rules),
        trace_(trace),
        recoveries_(recoveries),
        verdicts_(verdicts) {}

  void Take(const ClusterEvent& event) override {
    LookForSplit(event.at);
    if (event.node == kNoNode) {
      OfCluster(event);
    } else {
      OfNode(event, At(event.node));
    }
    if (event.kind == EventKind::kQuorum) LookForSplit(event.at);
  }
  void Finish(Nanos /*now*/, bool /*whole*/) override {}

 private:
  NodeState& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] NodeSet Running() const {
    NodeSet running = 0;
    for (int i = 0; i < plan_.size(); ++i) {
      running |= nodes_[static_cast<size_t>(i)].runs ? Only(i) : 0;
    }
    return running;
  }
  [[nodiscard]] std::string WithOptions(const std::string& clause) const {
    return rules_.options.empty() ? clause : clause + "/" + rules_.options;
  }

  // A node that was cut off or stood still needs time to notice it. So a part counts when it is
  // just what its node reaches, or when it has lasted longer than noticing takes.
  void LookForSplit(Nanos now) {
    const NodeSet running = Running();
    for (int i = 0; i < plan_.size(); ++i) {
      for (int j = i + 1; j < plan_.size(); ++j) {
        const NodeState& one = At(i);
        const NodeState& other = At(j);
        if (!one.quorate || !other.quorate || (one.members & other.members) != 0) continue;
        const Nanos begin = std::max({one.since, other.since, one.held_until, other.held_until});
        const bool real =
            one.members == (one.reach & running) && other.members == (other.reach & running);
        if (now < begin + (real ? 0 : 2 * rules_.timing.detect)) continue;
        const std::string text =
            "split brain: two partitions are quorate: " + trace_.NamesOf(one.members) + " | " +
            trace_.NamesOf(other.members);
        if (rules_.may_split.empty() && (one.has_old_vote || other.has_old_vote)) {
          verdicts_.Find({now}, "quorum.split/old-vote", text, one.members | other.members);
        } else if (rules_.may_split.empty()) {
          // The known defects of the options need a second change of membership.
          const bool is_first = one.rings == 1 && other.rings == 1;
          verdicts_.Find({now}, is_first ? "quorum.split" : WithOptions("quorum.split"), text,
                         one.members | other.members);
        } else {
          verdicts_.Remark({now}, text + "; " + rules_.may_split);
        }
      }
    }
  }

  void OfCluster(const ClusterEvent& event) {
    switch (event.kind) {
      case EventKind::kUnformed:
        return TellUnformed();
      case EventKind::kStep:
        if (!plan_.steps.at(static_cast<size_t>(event.number(0))).changes_nodelist()) return;
        for (NodeState& node : nodes_) node.has_old_nodelist = node.runs;
        return;
      case EventKind::kLook:
        looked_at_ = event.at;
        for (NodeState& node : nodes_) {
          node.cmap.reset();
          node.answers.reset();
        }
        return;
      case EventKind::kTwice: {
        const auto nodes = static_cast<NodeSet>(event.number(1));
        return verdicts_.Find(event, "resource.once",
                              plan_.once.at(static_cast<size_t>(event.number(0))) +
                                  " is on several nodes: " + trace_.NamesOf(nodes),
                              nodes);
      }
      case EventKind::kStorm: {
        // The known storm is one of join messages.
        const bool forms = std::ranges::any_of(nodes_, [&](const NodeState& node) {
          return node.runs &&
                 (node.phase < Phase::kMembership || event.at - node.phase_at < kSecond);
        });
        return verdicts_.Find(event, forms ? "daemon.storm" : "daemon.storm/settled",
                              fmt::format("{} datagrams in one second", event.number(0)));
      }
      case EventKind::kUnjudged:
        return verdicts_.LeaveOut(event, kEndOfRun, event.text);
      case EventKind::kRestless:
        return JudgeUnrest(event);
      case EventKind::kCalm:
        for (int i = 0; i < plan_.size(); ++i) {
          if (At(i).runs) JudgeCalm({event.at, i}, At(i));
        }
        return;
      default:
        return;
    }
  }

  void OfNode(const ClusterEvent& event, NodeState& node) {
    switch (event.kind) {
      case EventKind::kStart:
        node = {.runs = true, .reach = node.reach, .held_until = node.held_until, .rings = 1};
        return;
      case EventKind::kStop:
        node.stops = true;
        return;
      case EventKind::kKill:
        node = {.reach = node.reach};
        return;
      case EventKind::kEnd:
        node = {.reach = node.reach, .held_until = node.held_until};
        return;
      case EventKind::kReach:
        node.reach = static_cast<NodeSet>(event.number(0));
        return;
      case EventKind::kHeld:
        node.held_until = std::max(node.held_until, event.number(0));
        return;
      case EventKind::kPhase:
        node.phase = static_cast<Phase>(event.number(0));
        node.phase_at = event.at;
        node.rings += node.phase == Phase::kMembership ? 1 : 0;
        return;
      case EventKind::kBlind:
      case EventKind::kQuorum: {
        const std::pair view(event.number(0) != 0, static_cast<NodeSet>(event.number(1)));
        if (view != std::pair(node.quorate, node.members)) {
          node.has_old_vote = rules_.device_poll != 0 && view == std::pair(true, node.members) &&
                              !Has(node.members, 0) && event.at - node.since < kLogDelay;
          node.since = event.at;
        }
        std::tie(node.quorate, node.members) = view;
        if (node.members == plan_.members()) node.rings = 0;
        return;
      }
      case EventKind::kLog:
        if (TellsReload(event.text)) node.has_old_nodelist = false;
        return;
      case EventKind::kCmap:
        node.cmap = static_cast<NodeSet>(event.number(0));
        return;
      case EventKind::kAnswers:
        node.answers = event;
        return;
      case EventKind::kSpins:
        return JudgeSpin(event);
      default:
        return;
    }
  }

  void JudgeSpin(const ClusterEvent& event) {
    const std::string text = "corosync polls for a second without any wait";
    switch (static_cast<Spin>(event.number(1))) {
      case Spin::kClientWaits:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin/client-waits",
                                text + ", while a client waits");
      case Spin::kNoClient:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin/no-client", text);
      default:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin",
                                "corosync never waits, though nothing happens");
    }
  }

  void TellUnformed() {
    std::string states = "waited for all nodes that start at once to be members, and quorate:\n";
    for (int i = 0; i < plan_.size(); ++i) {
      const NodeState& node = At(i);
      if (!node.runs) continue;
      states += fmt::format("  {} {}\n", trace_.NameOf(i),
                            node.members == 0
                                ? "reports no quorum state"
                                : (node.quorate ? "is quorate with " : "is not quorate with ") +
                                      trace_.NamesOf(node.members));
    }
    verdicts_.GiveUp({"the cluster has not formed after " +
                          FormatDuration(rules_.timing.patience / kSecond * kSecond),
                      states});
  }

  void JudgeUnrest(const ClusterEvent& event) {
    if (!rules_.must_merge) {
      return verdicts_.LeaveOut(event, kEndOfRun, "the nodes have different settings");
    }
    const auto is_behind = [](const NodeState& node) {
      return node.has_old_nodelist && !node.stops;
    };
    if (std::ranges::any_of(nodes_, is_behind)) {
      return verdicts_.LeaveOut(event, kEndOfRun, "a node has missed the reload of the nodelist");
    }
    const NodeSet running = Running();
    const std::string late =
        FormatDuration(rules_.timing.patience / kSecond * kSecond) + " after the last failure it ";
    // The first reason that any node has is the likely cause of the others.
    for (const std::string_view reason : {"stop", "forming", "sync", "apart"}) {
      for (int i = 0; i < plan_.size(); ++i) {
        const NodeState& node = At(i);
        const ClusterEvent at = {event.at, i};
        const bool moves = event.at - node.phase_at < 2 * rules_.timing.detect;
        if (!node.runs) continue;
        if (reason == "stop" && node.stops) {
          return verdicts_.FindIn(kBlockedDaemon, at, "daemon.hang/at-stop",
                                  late + "has not ended after SIGTERM");
        }
        if (reason == "forming" && (moves || node.phase < Phase::kMembership)) {
          const bool alone = (node.reach & running) == Only(i);
          const std::string how = recoveries_.keeps_node_out() ? "failed-list"
                                  : alone                      ? "forming-alone"
                                                               : "forming";
          return verdicts_.FindIn(kBlockedDaemon, at, "members.return/" + how,
                                  late + "still forms memberships");
        }
        if (reason == "sync" && node.phase != Phase::kReady) {
          return verdicts_.FindIn(kBlockedDaemon, at, "members.return/synchronising",
                                  late + "still synchronises");
        }
        if (reason == "apart" && node.members != (node.reach & running)) {
          const bool more = (node.members & ~(node.reach & running)) != 0;
          return verdicts_.FindIn(kBlockedDaemon, at,
                                  more ? "members.return/stale" : "members.return/apart",
                                  late + "has the members " + trace_.NamesOf(node.members) +
                                      ", but reaches " + trace_.NamesOf(node.reach & running));
        }
      }
    }
  }

  void JudgeCalm(const ClusterEvent& at, const NodeState& node) {
    const std::string members = trace_.NamesOf(node.members);
    if (!node.cmap) {
      verdicts_.FindIn(kBlockedDaemon, at, "daemon.hang/no-answer",
                       "corosync does not answer a client of CMAP");
    } else if (*node.cmap != node.members) {
      verdicts_.Find(
          at, "members.cmap",
          "runtime.members has " + trace_.NamesOf(*node.cmap) + ", quorum has " + members);
    }
    if (node.answers && node.since < looked_at_) JudgeAnswers(*node.answers, node);
    const int first = std::countr_zero(node.members);
    if (rules_.one_verdict && first < plan_.size() && At(first).quorate != node.quorate) {
      return verdicts_.Find(at, WithOptions("quorum.agreed"),
                            "only some members of one partition are quorate: " + members,
                            node.members);
    }
    const bool most = 2 * std::popcount(node.members) > std::popcount(plan_.members());
    const bool whole = rules_.whole_quorate && node.members == plan_.members();
    if ((rules_.by_majority || whole) && node.quorate != most) {
      verdicts_.Find(at, WithOptions("quorum.majority"),
                     (node.quorate ? "is quorate with " : "is not quorate with ") + members);
    }
  }

  void JudgeAnswers(const ClusterEvent& answers, const NodeState& node) {
    const auto differs = [&](const std::string& id, const std::string& text) {
      verdicts_.Find(answers, "members.answers/" + id,
                     fmt::format("{}, but its clients last received \"{}quorate: {}\"", text,
                                 node.quorate ? "" : "not ", trace_.NamesOf(node.members)));
    };
    if ((answers.number(0) != 0) != node.quorate) {
      differs("quorum_getquorate", fmt::format("quorum_getquorate says {}", answers.number(0)));
    }
    if ((answers.number(1) != 0) != node.quorate) {
      differs("flag", node.quorate ? "votequorum_getinfo lacks the quorate flag"
                                   : "votequorum_getinfo has the quorate flag");
    }
    if (const auto voters = static_cast<NodeSet>(answers.number(2)); voters != node.members) {
      return differs("voters", "votequorum_getinfo calls these members: " + trace_.NamesOf(voters));
    }
    if (rules_.by_majority && (answers.number(3) != std::popcount(node.members) ||
                               answers.number(4) != std::popcount(plan_.members()))) {
      differs("votes", fmt::format("votequorum_getinfo counts {} of {} expected votes",
                                   answers.number(3), answers.number(4)));
    }
  }

  const ClusterPlan& plan_;
  const ClusterRules& rules_;
  const ClusterTrace& trace_;
  const RecoveryLog& recoveries_;
  Verdicts& verdicts_;
  std::vector<NodeState> nodes_ = std::vector<NodeState>(plan_.nodes.size());
  Nanos looked_at_ = 0;
};

}  // namespace

std::unique_ptr<EventJudge> MakeMembersJudge(const ClusterCase& judged, const ClusterTrace& trace,
                                             const RecoveryLog& recoveries, Verdicts& verdicts) {
  return std::make_unique<MembersJudge>(judged, trace, recoveries, verdicts);
}

}  // namespace cluster
}  // namespace cmapsim
