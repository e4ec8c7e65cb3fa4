#include <bit>
#include <optional>

#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/judge/votequorum/quorum_model.h"
#include "sim/trace/cluster/corosync_log.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Gives the events to the model, for as long as it knows what each daemon has read.
class VotesJudge : public EventJudge {
 public:
  explicit VotesJudge(Judging& all) : EventJudge(all) {
    voting_ = VotingOf(0);
    if (voting_) model_.emplace(*voting_, case_.rules.timing.detect);
    if (!voting_) verdicts_.Suspend(0, kClause, "votequorum(5) does not cover this corosync.conf");
  }

  void Take(const ClusterEvent& event) override {
    if (verdicts_.IsSuspended(kClause)) return;
    // votequorum(5) does not say how a tie breaker or a device follows a change of the nodelist.
    if (unlisted_ != 0 && (voting_->features.tie_breaker || voting_->features.device)) {
      return Suspend(event, "the nodelist changes with a tie breaker or a device");
    }
    model_->Pass(event.at);
    Report();
    if (event.kind == EventKind::kFormed) model_->Form();
    if (event.kind == EventKind::kCalm && case_.rules.device_poll != 0) model_->JudgeDevice(0);
    if (event.kind == EventKind::kStep) OnStep(event);
    if (event.node != kNoNode && event.node < nodes_) OfNode(event);
    Report();
  }

 private:
  [[nodiscard]] std::optional<Voting> VotingOf(int node) const {
    std::optional<Voting> voting = VotingIn(cluster_.FileOf(node), nodes_);
    if (voting) voting->unlisted = unlisted_;
    return voting;
  }

  void Suspend(TimeAndNode at, const std::string& why) {
    verdicts_.Suspend(at.at, kClause, why, "a part of quorum.votes");
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = StepOf(event);
    unlisted_ = step.Unlisted(unlisted_);
    if (step.reloads()) Reload(event);
  }

  void Reload(const ClusterEvent& event) {
    const auto voting = VotingOf(0);
    if (!voting || plan_.Where([&](int i) { return i < nodes_ && VotingOf(i) != voting; }) != 0)
      return Suspend(event, kDiffer);
    // A reload leaves the features unchanged: only a daemon that starts later gets the new ones.
    const VotingFeatures features = voting_->features;
    voting_ = voting;
    voting_->features = features;
    model_->Reload(*voting_);
  }

  void OfNode(const ClusterEvent& event) {
    const int node = event.node;
    const ObservedNode& observed = cluster_[node];
    switch (event.kind) {
      case EventKind::kStart:
        if (VotingOf(node) != voting_) return Suspend(event, kDiffer);
        return model_->Start(node);
      case EventKind::kStop:
        return model_->Leave(node);
      case EventKind::kEnd:
      case EventKind::kKill:
        return model_->End(node);
      case EventKind::kReach:
        return model_->Reach(node, observed.reach);
      case EventKind::kPhase:
        return model_->Enter(node, observed.phase);
      case EventKind::kBlind:
      case EventKind::kQuorum:
        return model_->Tell(node, observed.quorum().members, observed.quorum().is_quorate);
      case EventKind::kSays:
        return OnLog(event, event.As<ev::Says>());
      case EventKind::kEffect:
        return OnEffect(event, event.As<ev::Effect>());
      default:
        return;
    }
  }

  void OnEffect(const ClusterEvent& event, const ev::Effect& done) {
    if (done.effect == CommandEffect::kReloads) Reload(event);
    // At any change of the nodelist, votequorum computes its expected votes again.
    if (AffectsVotes(done) || AffectsLog(done) || done.key.starts_with("nodelist.") ||
        done.effect == CommandEffect::kStartsDaemon)
      Suspend(event, SentenceOfEffect(done));
  }

  void OnLog(const ClusterEvent& event, const ev::Says& says) {
    if (ClosesConnections(says)) model_->Leave(event.node);
    if (says.meaning == LogMeaning::kRefusesReload) Suspend(event, "a daemon refuses its file");
    if (says.meaning == LogMeaning::kReloads) model_->Reread(event.node);
  }

  void Report() {
    for (const Breach& breach : model_->TakeBreaches()) {
      verdicts_.Find({breach.at, breach.node}, "quorum.votes/" + breach.demand.rule,
                     (breach.demand.quorate ? "is not quorate with " : "is quorate with ") +
                         trace_.NamesOf(breach.members) + ", though " + breach.demand.why,
                     breach.members);
    }
  }

  static constexpr char kClause[] = "quorum.votes";
  static constexpr char kDiffer[] = "the nodes have different settings of votequorum";

  const int nodes_ = std::popcount(plan_.members());
  NodeSet unlisted_ = plan_.unlisted();
  std::optional<Voting> voting_;
  std::optional<QuorumModel> model_;
};

}  // namespace

std::unique_ptr<EventJudge> MakeVotesJudge(Judging& all) {
  return std::make_unique<VotesJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
