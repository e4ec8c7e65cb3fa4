#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <tuple>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

struct NodeState {
  bool runs = false;
  bool stops = false;
  bool has_old_nodelist = false;
  // Its interface is down, and the daemon has not checked it since.
  bool is_down_unchecked = false;
  NodeSet reach = 0;
  Nanos held_until = 0;
  Phase phase = Phase::kNone;
  Nanos phase_at = 0;
  // The quorum that the daemon reports to its clients. `members` is 0 if nothing is known.
  NodeSet members = 0;
  bool quorate = false;
  Nanos since = 0;
  bool is_moved_out = false;  // it has lost its quorum in a change that brought other nodes
  bool has_old_vote = false;  // it has become quorate by a vote that the device does not give it
  int rings = 0;              // its memberships since it last had all nodes as members
  // What the daemon answered at the last look.
  std::optional<NodeSet> cmap = {};
  std::optional<ClusterEvent> answers = {};
};

class MembersJudge : public EventJudge {
 public:
  explicit MembersJudge(Judging& all) : EventJudge(all) {
    const std::string why = "a quorum device or the plan's votes decide";
    if (!rules_.one_verdict) verdicts_.Suspend(0, "quorum.agreed", why);
    if (!rules_.whole_quorate) verdicts_.Suspend(0, "quorum.majority", why);
  }

  void Take(const ClusterEvent& event) override {
    LookForSplit(event.at);
    if (event.node == kNoNode) {
      OfCluster(event);
    } else {
      OfNode(event, At(event.node));
    }
    if (event.kind == EventKind::kQuorum) LookForSplit(event.at);
  }
  void Finish(Nanos now, bool /*whole*/) override { LookForSplit(now + 1); }

 private:
  NodeState& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] NodeSet Running() const {
    return plan_.Where([this](size_t i) { return nodes_[i].runs; });
  }
  [[nodiscard]] std::string WithOptions(const std::string& clause) const {
    return rules_.options.empty() ? clause : clause + "/" + rules_.options;
  }

  // A node that was cut off or stood still needs time to notice it. So two quorate partitions are a
  // split brain at once only if each has just the nodes that it reaches. Otherwise they must last
  // longer than noticing takes.
  void LookForSplit(Nanos now) {
    const NodeSet running = Running();
    for (int i = 0; i < plan_.size(); ++i) {
      for (int j = i + 1; j < plan_.size(); ++j) {
        const NodeState& one = At(i);
        const NodeState& other = At(j);
        if (!one.quorate || !other.quorate || (one.members & other.members) != 0) continue;
        if (one.members == 0 || other.members == 0 || verdicts_.IsSuspended("quorum.split"))
          continue;
        const Nanos begin = std::max({one.since, other.since, one.held_until, other.held_until});
        const bool real =
            one.members == (one.reach & running) && other.members == (other.reach & running);
        if (now < begin + (real ? 0 : 2 * rules_.timing.detect)) continue;
        const std::string text =
            "split brain: two partitions are quorate: " + trace_.NamesOf(one.members) + " | " +
            trace_.NamesOf(other.members);
        if (rules_.may_split.empty()) {
          // The known defects of votequorum's options need a second change of membership, so a
          // split at the first change gets the plain id.
          const bool is_first = one.rings == 1 && other.rings == 1;
          // Wait, because the log may still show a second change at this instant.
          if (is_first && !rules_.options.empty() && now == begin) continue;
          std::string id = is_first ? "quorum.split" : WithOptions("quorum.split");
          if (one.has_old_vote || other.has_old_vote) id = "quorum.split/old-vote";
          verdicts_.Find({now}, id, text, one.members | other.members);
        } else if (case_.rules.may_split.empty()) {
          verdicts_.Remark({now}, text);
          verdicts_.Suspend(now, "quorum.split", rules_.may_split, "a part of quorum.split");
        } else {
          verdicts_.Note({{now}, ev::Allowed{"quorum.split", text + "; " + rules_.may_split}});
        }
      }
    }
  }

  void OfCluster(const ClusterEvent& event) {
    switch (event.kind) {
      case EventKind::kUnformed:
        return TellUnformed();
      case EventKind::kStep:
        for (int i = 0; i < plan_.size(); ++i)
          At(i).is_down_unchecked |= StepOf(event).verb == Verb::kDown && StepOf(event).is_on(i);
        if (!StepOf(event).changes_nodelist()) return;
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
        const auto [index, nodes] = event.As<ev::Twice>();
        return verdicts_.Find(
            event, "resource.once",
            plan_.once.at(index) + " is on several nodes: " + trace_.NamesOf(nodes), nodes);
      }
      case EventKind::kStorm: {
        // The known storm consists of join messages, so it needs a node that forms a membership.
        const bool forms = std::ranges::any_of(nodes_, [&](const NodeState& node) {
          return node.runs &&
                 (node.phase < Phase::kMembership || event.at - node.phase_at < kSecond);
        });
        return verdicts_.Find(
            event, forms ? "daemon.storm" : "daemon.storm/settled",
            fmt::format("{} datagrams in one second", event.As<ev::Storm>().datagrams));
      }
      case EventKind::kUnjudged:
        return LeaveOutEnd(event, event.As<ev::Unjudged>().why);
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
        ended_at_ = event.at;
        node = {.reach = node.reach, .held_until = node.held_until};
        return;
      case EventKind::kReach:
        node.reach = event.As<ev::Reach>().nodes;
        if (node.reach != Only(event.node)) node.is_down_unchecked = false;
        return;
      case EventKind::kHeld:
        node.held_until = std::max(node.held_until, event.As<ev::Held>().until);
        return;
      case EventKind::kPhase:
        node.phase = event.As<ev::Phase>().phase;
        node.phase_at = event.at;
        node.rings += node.phase == Phase::kMembership ? 1 : 0;
        return;
      case EventKind::kBlind:
      case EventKind::kQuorum: {
        const std::pair view(QuorumIn(event).is_quorate, QuorumIn(event).members);
        if (view != std::pair(node.quorate, node.members)) {
          node.has_old_vote = rules_.device_poll != 0 && view == std::pair(true, node.members) &&
                              !Has(node.members, 0);
          node.since = event.at;
          // A client does not hear of a membership whose synchronisation is interrupted.
          node.is_moved_out =
              node.quorate && !view.first &&
              ((view.second & ~node.members) != 0 || recoveries_.interrupted_at() <= event.at);
        }
        std::tie(node.quorate, node.members) = view;
        if (node.members == plan_.members()) node.rings = 0;
        return;
      }
      case EventKind::kNoProvider:
        return verdicts_.Suspend(0, "quorum.*,members.answers",
                                 "corosync.conf has no `quorum.provider`", "quorum");
      case EventKind::kEffect:
        if (!AffectsVotes(event.As<ev::Effect>())) return;
        rules_.may_split = SentenceOfEffect(event.As<ev::Effect>());
        rules_.by_majority = false;
        return verdicts_.Suspend(event.at, "quorum.agreed,quorum.majority", rules_.may_split,
                                 "a part of the final quorum");
      case EventKind::kSays:
        if (event.As<ev::Says>().meaning == LogMeaning::kReloads) node.has_old_nodelist = false;
        if (event.As<ev::Says>().meaning == LogMeaning::kChecksInterface)
          node.is_down_unchecked = false;
        return;
      case EventKind::kCmap:
        node.cmap = event.As<ev::Cmap>().members;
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
    switch (event.As<ev::Spins>().spin) {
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

  // Records that the clauses about the final state are not judged. `knows_return`: it is certain
  // that the cluster has failed to recover, so `members.return` keeps its verdict.
  void LeaveOutEnd(TimeAndNode at, const std::string& why, bool knows_return = false) {
    std::string clauses;
    for (const auto& [id, when, promise] : ClusterClauses()) {
      if (knows_return ? when == JudgedWhen::kAtEnd && id != "members.return"
                       : when != JudgedWhen::kAlways)
        AddListed(clauses, id, ",");
    }
    verdicts_.LeaveOut(at, Omission::kPartial, clauses,
                       knows_return ? "a part of the end" : "the end", why);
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
      return LeaveOutEnd(event, "the nodes have different settings");
    }
    const auto is_behind = [](const NodeState& node) {
      return node.has_old_nodelist && !node.stops;
    };
    if (std::ranges::any_of(nodes_, is_behind)) {
      return LeaveOutEnd(event, "a node has missed the reload of the nodelist");
    }
    // A request to end can wait behind other messages until the run's time is over.
    if (ended_at_ && event.at < *ended_at_ + 2 * rules_.timing.detect) {
      return LeaveOutEnd(event, "a daemon has only just ended");
    }
    LeaveOutEnd(event, "the cluster has not recovered", /*knows_return=*/true);
    const NodeSet running = Running();
    const std::string late =
        FormatDuration(rules_.timing.patience / kSecond * kSecond) + " after the last failure it ";
    const auto find = [&](int node, const std::string& id, const std::string& text) {
      verdicts_.FindIn(AnyNode::kBlockedDaemon, {event.at, node}, id, late + text);
    };
    // Only one reason is reported, because an earlier one in this list likely causes the others.
    for (const std::string_view reason : {"stop", "forming", "sync", "apart"}) {
      for (int i = 0; i < plan_.size(); ++i) {
        const NodeState& node = At(i);
        const bool moves = event.at - node.phase_at < 2 * rules_.timing.detect;
        if (!node.runs) continue;
        const auto known = IdOfStall("members.return", node.reach, event.at);
        if (reason == "stop" && node.stops) {
          return find(i, "daemon.hang/at-stop", "has not ended after SIGTERM");
        }
        if (reason == "forming" && (moves || node.phase < Phase::kMembership)) {
          const bool alone = (node.reach & running) == Only(i);
          const std::string how = node.is_down_unchecked && rules_.has_udpu ? "interface-unchecked"
                                  : alone                                   ? "forming-alone"
                                                                            : "forming";
          return find(i, known.value_or("members.return/" + how), "still forms memberships");
        }
        if (reason == "sync" && node.phase != Phase::kReady) {
          return find(i, known.value_or("members.return/synchronising"), "still synchronises");
        }
        if (reason == "apart" && node.members != (node.reach & running)) {
          const bool more = (node.members & ~(node.reach & running)) != 0;
          return find(i, more ? "members.return/stale" : "members.return/apart",
                      "has the members " + trace_.NamesOf(node.members) + ", but reaches " +
                          trace_.NamesOf(node.reach & running));
        }
      }
    }
  }

  void JudgeCalm(TimeAndNode at, const NodeState& node) {
    const std::string members = trace_.NamesOf(node.members);
    if (!node.cmap) {
      verdicts_.FindIn(AnyNode::kBlockedDaemon, at, "daemon.hang/no-answer",
                       "corosync does not answer a client of CMAP");
    } else if (*node.cmap != node.members) {
      verdicts_.Find(
          at, "members.cmap",
          "runtime.members has " + trace_.NamesOf(*node.cmap) + ", quorum has " + members);
    }
    if (node.answers && node.since < looked_at_) JudgeAnswers(*node.answers, node);
    const int first = std::countr_zero(node.members);
    const bool most = 2 * std::popcount(node.members) > std::popcount(plan_.members());
    if (first < plan_.size() && At(first).quorate != node.quorate) {
      // The known defect of wait_for_all: a node loses its quorum while its majority moves.
      const NodeSet losers = plan_.Where([this](size_t i) { return nodes_[i].is_moved_out; });
      const bool waits_again =
          rules_.waits_for_all && rules_.options.empty() && most && (losers & node.members) != 0;
      return verdicts_.Find(
          at, waits_again ? "quorum.agreed/wait-for-all" : WithOptions("quorum.agreed"),
          "only some members of one partition are quorate: " + members, node.members);
    }
    const bool whole = node.members == plan_.members();
    if ((rules_.by_majority || whole) && node.quorate != most) {
      verdicts_.Find(at, WithOptions("quorum.majority"),
                     (node.quorate ? "is quorate with " : "is not quorate with ") + members);
    }
  }

  void JudgeAnswers(const ClusterEvent& event, const NodeState& node) {
    const auto& answers = event.As<ev::Answers>();
    const auto differs = [&](const std::string& id, const std::string& text) {
      verdicts_.Find(event, "members.answers/" + id,
                     fmt::format("{}, but its clients last received \"{}quorate: {}\"", text,
                                 node.quorate ? "" : "not ", trace_.NamesOf(node.members)));
    };
    if ((answers.quorate != 0) != node.quorate) {
      differs("quorum_getquorate", fmt::format("quorum_getquorate says {}", answers.quorate));
    }
    if (answers.has_quorate_flag != node.quorate) {
      differs("flag", node.quorate ? "votequorum_getinfo lacks the quorate flag"
                                   : "votequorum_getinfo has the quorate flag");
    }
    if (const NodeSet voters = answers.voters; voters != node.members) {
      return differs("voters", "votequorum_getinfo calls these members: " + trace_.NamesOf(voters));
    }
    if (rules_.by_majority && (answers.votes != std::popcount(node.members) ||
                               answers.expected_votes != std::popcount(plan_.members()))) {
      differs("votes", fmt::format("votequorum_getinfo counts {} of {} expected votes",
                                   answers.votes, answers.expected_votes));
    }
  }

  ClusterRules rules_ = case_.rules;
  std::vector<NodeState> nodes_ = std::vector<NodeState>(plan_.nodes.size());
  std::optional<Nanos> ended_at_;  // when a daemon last ended
  Nanos looked_at_ = 0;
};

}  // namespace

std::unique_ptr<EventJudge> MakeMembersJudge(Judging& all) {
  return std::make_unique<MembersJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
