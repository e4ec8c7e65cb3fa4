#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/judge/votequorum/voting.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// What this judge keeps about one daemon, beside the observed state.
struct MemberNotes {
  bool has_old_nodelist = false;
  // The node's interface is down, and the daemon has not checked it since.
  bool is_down_unchecked = false;
  Nanos since = 0;               // when the quorum that it reports last changed
  bool is_moved_out = false;     // it has lost its quorum in a change that brought other nodes
  bool has_old_vote = false;     // it has become quorate by a vote that the device does not give it
  int rings = 0;                 // its memberships since it last had all nodes as members
  Settings first_settings = {};  // those with which it has started
  // What the daemon has last read, with the features of its start.
  std::optional<Voting> voting = {};
  bool has_always_waited = false;  // wait_for_all has been in force since its start
  int memberships = 0;             // since its start; in the first one it is alone
  // What the daemon answered at the last look.
  std::optional<NodeSet> cmap = {};
  std::optional<ClusterEvent> answers = {};
};

class MembersJudge : public EventJudge {
 public:
  explicit MembersJudge(ClusterJudgeState& all) : EventJudge(all) {
    if (!rules_.one_verdict) verdicts_.Suspend(0, "quorum.agreed", kOtherVotes);
    if (!rules_.whole_quorate) verdicts_.Suspend(0, "quorum.majority", kOtherVotes);
  }

  void BeforeEvent(const ClusterEvent& event) override { JudgeSplitBrain(event.at); }

  void TakeEvent(const ClusterEvent& event) override {
    if (event.node == kNoNode) {
      OnClusterEvent(event);
    } else {
      OnNodeEvent(event, At(event.node));
    }
    if (event.kind == EventKind::kQuorum) JudgeSplitBrain(event.at);
  }
  void Finish(Nanos now, bool /*whole*/) override { JudgeSplitBrain(now + 1); }

 private:
  MemberNotes& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] std::string IdWithOptions(const std::string& clause) const {
    return rules_.options.empty() ? clause : clause + "/" + rules_.options;
  }

  // A node that was cut off or stood still needs time to notice it. So two quorate partitions are a
  // split brain at once only if each has just the nodes that it reaches. Otherwise they must last
  // longer than noticing takes.
  void JudgeSplitBrain(Nanos now) {
    const NodeSet running = cluster_.running();
    for (int i = 0; i < plan_.size(); ++i) {
      for (int j = i + 1; j < plan_.size(); ++j) {
        const ev::Quorum one = cluster_[i].quorum();
        const ev::Quorum other = cluster_[j].quorum();
        if (!one.is_quorate || !other.is_quorate || (one.members & other.members) != 0) continue;
        if (one.members == 0 || other.members == 0 || verdicts_.IsSuspended("quorum.split"))
          continue;
        const Nanos begin =
            std::max({At(i).since, At(j).since, cluster_[i].held_until, cluster_[j].held_until});
        const bool real = one.members == (cluster_[i].reach & running) &&
                          other.members == (cluster_[j].reach & running);
        if (now < begin + (real ? 0 : 2 * rules_.timing.detect)) continue;
        const std::string text =
            "split brain: two partitions are quorate: " + trace_.NamesOf(one.members) + " | " +
            trace_.NamesOf(other.members);
        if (rules_.may_split.empty() || DoSettingsPreventSplit(i, j, now)) {
          // The known defects of votequorum's options need a second change of membership, so a
          // split at the first change gets the plain id.
          const bool is_first = At(i).rings == 1 && At(j).rings == 1;
          // Wait, because the log may still show a second change at this instant.
          if (is_first && !rules_.options.empty() && now == begin) continue;
          if (cluster_.With(&ObservedNode::may_have_edits) != 0 && now < begin + kLogDelay)
            continue;
          std::string id = is_first ? "quorum.split" : IdWithOptions("quorum.split");
          if (MayBeWeightedTieDefect(i, one.members, other.members)) id = "quorum.split/tie-votes";
          if (At(i).has_old_vote || At(j).has_old_vote) id = "quorum.split/old-vote";
          if (HasStaleTwoNode(i) && id != "quorum.split/old-vote") id = "quorum.split/two-node";
          verdicts_.Find({now}, id, text, one.members | other.members);
        } else if (case_.rules.may_split.empty()) {
          verdicts_.Remark({now}, text);
          verdicts_.Suspend(now, "quorum.split", rules_.may_split, "part of quorum.split");
        } else {
          verdicts_.AddOnce({{now}, ev::Allowed{"quorum.split", text + "; " + rules_.may_split}});
        }
      }
    }
  }

  // ClusterRules::may_split looks at all settings that the plan ever has. This looks at those that
  // the daemons have now, and is false if they are not known for certain.
  bool DoSettingsPreventSplit(int one, int other, Nanos now) {
    const std::optional<Voting>& voting = At(one).voting;
    const NodeSet differing = plan_.Where([&](int i) {
      return cluster_[i].runs && (At(i).voting != voting || At(i).has_old_nodelist);
    });
    if (!voting || differing != 0 || votes_changed_at_ || verdicts_.IsSuspended("quorum.votes") ||
        (reloaded_at_ && now < *reloaded_at_ + rules_.timing.detect))
      return false;
    const VotingFeatures& features = voting->features;
    const bool may_have_lowered = features.last_man_standing && first_change_at_ &&
                                  now >= *first_change_at_ + features.window;
    if (features.device || features.tracking || may_have_lowered ||
        voting->expected() < voting->listed())
      return false;
    const auto still_waits = [&](int i) {
      return At(i).has_always_waited && At(i).memberships == 1;
    };
    // corosync switches two_node off if there is a tie breaker.
    return !voting->two_node || features.tie_breaker || still_waits(one) || still_waits(other);
  }

  void ReadVoting(int index, MemberNotes& node, bool starts) {
    if (!starts && !node.voting) return;
    const auto before = std::exchange(
        node.voting, VotingIn(cluster_.FileOf(index), std::popcount(plan_.members())));
    if (!node.voting) return;
    if (before) node.voting->features = before->features;
    node.has_always_waited = (starts || node.has_always_waited) && node.voting->waits_for_all();
  }

  // The known defect makes a minority quorate, so it does not explain two equal halves.
  bool MayBeWeightedTieDefect(int node, NodeSet one, NodeSet other) {
    const std::optional<Voting>& voting = At(node).voting;
    if (voting && voting->VotesOf(one) == voting->VotesOf(other)) return false;
    const Settings& settings = cluster_.SettingsOf(node);
    const auto is_weight = [](const auto& one) {
      return one.first.ends_with(".quorum_votes") && one.second != "1";
    };
    return SettingIn(settings, "quorum.auto_tie_breaker", "0") != "0" &&
           std::ranges::any_of(settings, is_weight);
  }
  [[nodiscard]] bool HasStaleTwoNode(int node) const {
    return std::popcount(plan_.members()) > 2 &&
           SettingIn(cluster_.SettingsOf(node), "quorum.auto_tie_breaker", "0") == "0" &&
           SettingIn(cluster_.SettingsOf(node), "quorum.two_node", "0") != "0";
  }

  void OnEffect(Nanos now, const ev::Effect& done) {
    if (!AffectsVotes(done)) return;
    rules_.may_split = SentenceOfEffect(done);
    rules_.by_majority = false;
    votes_changed_at_ = votes_changed_at_.value_or(now);
    if (!EditsQuorumOption(done)) return LeaveOutFinalQuorum();
    if (done.key == "quorum.expected_votes") verdicts_.Suspend(now, "quorum.majority", kOtherVotes);
  }

  void LeaveOutFinalQuorum() {
    verdicts_.Suspend(votes_changed_at_.value_or(0), "quorum.agreed,quorum.majority",
                      rules_.may_split, "part of the final quorum");
  }

  void OnClusterEvent(const ClusterEvent& event) {
    // After a command has changed the votes, the final quorum is judged only as long as the model
    // of votequorum can follow, which it cannot once `quorum.votes` is suspended.
    if (votes_changed_at_ && verdicts_.IsSuspended("quorum.votes")) LeaveOutFinalQuorum();
    switch (event.kind) {
      case EventKind::kUnformed:
        return GiveUpOnForming();
      case EventKind::kStep:
        for (int i = 0; i < plan_.size(); ++i)
          At(i).is_down_unchecked |= StepOf(event).verb == Verb::kDown && StepOf(event).is_on(i);
        if (StepOf(event).reloads()) reloaded_at_ = event.at;
        if (!StepOf(event).changes_nodelist()) return;
        for (int i = 0; i < plan_.size(); ++i) At(i).has_old_nodelist = cluster_[i].runs;
        return;
      case EventKind::kLook:
        for (MemberNotes& node : nodes_) {
          node.cmap.reset();
          node.answers.reset();
        }
        return;
      case EventKind::kTwice: {
        const auto [index, nodes] = event.As<ev::Twice>();
        return verdicts_.Find(event, "resource.once",
                              plan_.once.at(index) + " exists on several nodes at the same time: " +
                                  trace_.NamesOf(nodes),
                              nodes);
      }
      case EventKind::kStorm: {
        // The known storm consists of join messages, so it needs a node that forms a membership.
        const NodeSet forming = plan_.Where([&](int i) {
          const ObservedNode& node = cluster_[i];
          return node.runs &&
                 (node.phase < Phase::kMembership || event.at - node.phase_at < kSecond);
        });
        return verdicts_.Find(event, forming != 0 ? "daemon.storm" : "daemon.storm/settled",
                              fmt::format("datagram storm: {} datagrams were sent in one second",
                                          event.As<ev::Storm>().datagrams));
      }
      case EventKind::kUnjudged:
        return LeaveOutFinalState(event, event.As<ev::Unjudged>().why);
      case EventKind::kRestless:
        return JudgeFailureToRecover(event);
      case EventKind::kCalm:
        for (const int i : NodesIn(cluster_.running())) JudgeFinalStateOfNode({event.at, i}, At(i));
        return;
      default:
        return;
    }
  }

  void OnNodeEvent(const ClusterEvent& event, MemberNotes& node) {
    const ObservedNode& observed = cluster_[event.node];
    switch (event.kind) {
      case EventKind::kStart:
        node = {.rings = 1, .first_settings = cluster_.SettingsOf(event.node)};
        return ReadVoting(event.node, node, /*starts=*/true);
      case EventKind::kEnd:
        ended_at_ = event.at;
        [[fallthrough]];
      case EventKind::kKill:
        node = {};
        return;
      case EventKind::kReach:
        if (observed.reach != Only(event.node)) node.is_down_unchecked = false;
        return;
      case EventKind::kPhase:
        node.rings += observed.phase == Phase::kMembership ? 1 : 0;
        node.memberships += observed.phase == Phase::kMembership ? 1 : 0;
        if (cluster_.formed() && !first_change_at_) first_change_at_ = event.at;
        return;
      case EventKind::kBlind:
      case EventKind::kQuorum:
        return OnQuorum(event, node);
      case EventKind::kNoProvider:
        return verdicts_.Suspend(0, "quorum.*,members.answers",
                                 "corosync.conf has no `quorum.provider`", "quorum");
      case EventKind::kEffect:
        return OnEffect(event.at, event.As<ev::Effect>());
      case EventKind::kSays:
        if (event.As<ev::Says>().meaning == LogMeaning::kReloads) {
          node.has_old_nodelist = false;
          reloaded_at_ = event.at;
          ReadVoting(event.node, node, /*starts=*/false);
        }
        if (event.As<ev::Says>().meaning == LogMeaning::kChecksInterface)
          node.is_down_unchecked = false;
        if (event.As<ev::Says>().meaning == LogMeaning::kHasImpossibleMtu) OnImpossibleMtu(event);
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

  void OnQuorum(TimeAndNode at, MemberNotes& node) {
    const ev::Quorum before = cluster_.previous().quorum();
    const ev::Quorum now = cluster_[at.node].quorum();
    if (now.members == plan_.members()) node.rings = 0;
    if (now.is_quorate == before.is_quorate && now.members == before.members) return;
    node.since = at.at;
    node.has_old_vote = rules_.device_poll != 0 && now.is_quorate &&
                        now.members == before.members && !Has(now.members, 0);
    // Clients are not notified of a membership whose synchronisation is interrupted. So after an
    // interruption, assume that new nodes have joined even if the client sees none.
    node.is_moved_out =
        before.is_quorate && !now.is_quorate &&
        ((now.members & ~before.members) != 0 || recoveries_.interrupted_at() <= at.at);
  }

  void JudgeSpin(const ClusterEvent& event) {
    const std::string text = "corosync busy-loops for a second";
    switch (event.As<ev::Spins>().spin) {
      case Spin::kClientWaits:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin/client-waits",
                                text + " while a client is waiting");
      case Spin::kNoClient:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin/no-client", text);
      default:
        return verdicts_.FindIn(kDaemonProgram, event, "daemon.spin",
                                "corosync busy-loops although the cluster is idle");
    }
  }

  // Records that the clauses about the final state are not judged. `knows_return`: it is certain
  // that the cluster has failed to recover, so `members.return` keeps its verdict.
  void LeaveOutFinalState(TimeAndNode at, const std::string& why, bool knows_return = false) {
    std::string clauses;
    for (const auto& [id, when, promise] : ClusterClauses()) {
      if (knows_return ? when == JudgedWhen::kAtEnd && id != "members.return"
                       : when != JudgedWhen::kAlways)
        AddListed(clauses, id, ",");
    }
    verdicts_.LeaveOut(at, NotJudgedReason::kPartial, clauses,
                       knows_return ? "part of the final state" : "the final state", why);
  }

  // Such a knet drops each link soon after it has come up. The cluster may still form for a moment,
  // and would then break many clauses, so the run ends here.
  void OnImpossibleMtu(TimeAndNode at) {
    const std::string crypto = CryptoIn(cluster_.SettingsOf(at.node));
    if (!crypto.starts_with("none") || crypto.ends_with("none") ||
        std::has_single_bit(plan_.members()))
      return;
    verdicts_.Find(at, kIdOfHashOnly,
                   "loses all its links, because knet computes an invalid MTU when a hash is set "
                   "without a cipher");
    verdicts_.GiveUp({"knet on " + trace_.NameOf(at.node) + " computed an invalid MTU"});
  }

  void GiveUpOnForming() {
    std::string states =
        "timed out waiting for all initial nodes to join the cluster and become quorate:\n";
    for (const int i : NodesIn(cluster_.running())) {
      const ev::Quorum quorum = cluster_[i].quorum();
      states += fmt::format(
          "  {} {}\n", trace_.NameOf(i),
          quorum.members == 0 ? "reports no quorum state"
                              : (quorum.is_quorate ? "is quorate with " : "is not quorate with ") +
                                    trace_.NamesOf(quorum.members));
    }
    verdicts_.GiveUp({"the cluster did not form within " +
                          FormatDuration(rules_.timing.patience / kSecond * kSecond),
                      states});
  }

  // Whether nothing in the settings keeps the running daemons apart any more. A reload may leave a
  // setting as it was, so they must also have started with the same values.
  bool HaveSameSettings() {
    return std::ranges::all_of(rules_.uneven_keys, [&](const std::string& key) {
      std::set<std::string> values;
      for (const int i : NodesIn(cluster_.running())) {
        values.insert(SettingIn(At(i).first_settings, key, ""));
        values.insert(SettingIn(cluster_.SettingsOf(i), key, ""));
      }
      // Only keys directly in `totem` can be compared. Those of deeper sections have numbers in
      // their full names, which `key` lacks, so they count as different.
      return values.size() <= 1 && SectionOfSetting(key) == "totem";
    });
  }

  void JudgeFailureToRecover(const ClusterEvent& event) {
    if (!HaveSameSettings()) {
      return LeaveOutFinalState(event, "the nodes have different settings");
    }
    if (plan_.Where([&](int i) { return At(i).has_old_nodelist && !cluster_[i].stops; }) != 0) {
      return LeaveOutFinalState(event, "a node missed the reload of the nodelist");
    }
    // Skip the final state if the other nodes have had no time to recover. That happens when a
    // daemon's request to end waits behind other messages until the run is nearly over.
    if (ended_at_ && event.at < *ended_at_ + 2 * rules_.timing.detect) {
      return LeaveOutFinalState(event, "a daemon exited just before the run ended");
    }
    LeaveOutFinalState(event, "the cluster did not recover", /*knows_return=*/true);
    const NodeSet running = cluster_.running();
    const std::string late = FormatDuration(rules_.timing.patience / kSecond * kSecond) +
                             " after the last fault, this node ";
    const auto find = [&](int node, const std::string& id, const std::string& text) {
      verdicts_.FindIn(AnyNode::kBlockedDaemon, {event.at, node}, id, late + text);
    };
    // Only one reason is reported, because an earlier one in this list likely causes the others.
    for (const std::string_view reason : {"stop", "forming", "sync", "apart"}) {
      for (const int i : NodesIn(running)) {
        const ObservedNode& node = cluster_[i];
        const ev::Quorum quorum = node.quorum();
        const bool moves = event.at - node.phase_at < 2 * rules_.timing.detect;
        const auto known = IdOfStall("members.return", node.reach, event.at);
        if (reason == "stop" && node.stops) {
          return find(i, "daemon.hang/at-stop", "is still running corosync despite SIGTERM");
        }
        if (reason == "forming" && (moves || node.phase < Phase::kMembership)) {
          const bool alone = (node.reach & running) == Only(i);
          const bool is_unchecked = At(i).is_down_unchecked && HasUdpu(cluster_.SettingsOf(i));
          const std::string how = is_unchecked ? "interface-unchecked"
                                  : alone      ? "forming-alone"
                                               : "forming";
          return find(i, known.value_or("members.return/" + how),
                      "is still trying to form a membership");
        }
        if (reason == "sync" && node.phase != Phase::kReady) {
          return find(i, known.value_or("members.return/synchronising"), "is still synchronising");
        }
        if (reason == "apart" && quorum.members != (node.reach & running)) {
          const bool more = (quorum.members & ~(node.reach & running)) != 0;
          return find(i, more ? "members.return/stale" : "members.return/apart",
                      "has the wrong membership (members: " + trace_.NamesOf(quorum.members) +
                          "; reachable nodes: " + trace_.NamesOf(node.reach & running) + ")");
        }
      }
    }
  }

  void JudgeFinalStateOfNode(TimeAndNode at, const MemberNotes& node) {
    const ev::Quorum quorum = cluster_[at.node].quorum();
    const std::string members = trace_.NamesOf(quorum.members);
    if (!node.cmap) {
      verdicts_.FindIn(AnyNode::kBlockedDaemon, at, "daemon.hang/no-answer",
                       "corosync does not answer a CMAP client");
    } else if (*node.cmap != quorum.members) {
      verdicts_.Find(at, "members.cmap",
                     "runtime.members lists " + trace_.NamesOf(*node.cmap) +
                         ", but the quorum service reports " + members);
    }
    if (node.answers && node.since < cluster_.looked_at()) JudgeAnswers(*node.answers, quorum);
    const int first = std::countr_zero(quorum.members);
    const bool most = 2 * std::popcount(quorum.members) > std::popcount(plan_.members());
    if (first < plan_.size() && cluster_[first].quorum().is_quorate != quorum.is_quorate) {
      // The known defect of wait_for_all: a node loses its quorum when its majority gets new
      // members.
      const NodeSet losers = plan_.Where([this](size_t i) { return nodes_[i].is_moved_out; });
      const bool waits_again =
          rules_.waits_for_all && rules_.options.empty() && most && (losers & quorum.members) != 0;
      return verdicts_.Find(
          at, waits_again ? "quorum.agreed/wait-for-all" : IdWithOptions("quorum.agreed"),
          "the members of a partition disagree about whether it is quorate: " + members,
          quorum.members);
    }
    const bool whole = quorum.members == plan_.members();
    if ((rules_.by_majority || whole) && quorum.is_quorate != most) {
      verdicts_.Find(at, IdWithOptions("quorum.majority"),
                     (quorum.is_quorate ? "is quorate with " : "is not quorate with ") + members);
    }
  }

  void JudgeAnswers(const ClusterEvent& event, ev::Quorum quorum) {
    const auto& answers = event.As<ev::Answers>();
    const auto differs = [&](const std::string& id, const std::string& text) {
      verdicts_.Find(
          event, "members.answers/" + id,
          fmt::format("{}, but the last quorum callback reported \"{}quorate: {}\"", text,
                      quorum.is_quorate ? "" : "not ", trace_.NamesOf(quorum.members)));
    };
    if ((answers.quorate != 0) != quorum.is_quorate) {
      differs("quorum_getquorate", fmt::format("quorum_getquorate returns {}", answers.quorate));
    }
    if (answers.has_quorate_flag != quorum.is_quorate) {
      differs("flag", quorum.is_quorate ? "votequorum_getinfo does not set the quorate flag"
                                        : "votequorum_getinfo sets the quorate flag");
    }
    if (const NodeSet voters = answers.voters; voters != quorum.members) {
      return differs("voters",
                     "votequorum_getinfo reports these members: " + trace_.NamesOf(voters));
    }
    if (rules_.by_majority && (answers.votes != std::popcount(quorum.members) ||
                               answers.expected_votes != std::popcount(plan_.members()))) {
      differs("votes", fmt::format("votequorum_getinfo counts {} of {} expected votes",
                                   answers.votes, answers.expected_votes));
    }
  }

  static constexpr char kOtherVotes[] =
      "quorum depends on a quorum device, or on votes that the plan sets";

  ClusterRules rules_ = case_.rules;
  std::optional<Nanos> votes_changed_at_;  // when a command first changed the votes
  std::vector<MemberNotes> nodes_ = std::vector<MemberNotes>(plan_.nodes.size());
  std::optional<Nanos> ended_at_;     // when a daemon last ended
  std::optional<Nanos> reloaded_at_;  // when a step last asked for a reload, or a daemon took one
  std::optional<Nanos> first_change_at_;  // of the membership of the formed cluster
};

}  // namespace

std::unique_ptr<EventJudge> MakeMembersJudge(ClusterJudgeState& all) {
  return std::make_unique<MembersJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
