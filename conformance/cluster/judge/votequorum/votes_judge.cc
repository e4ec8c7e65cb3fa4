#include <bit>
#include <optional>

#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/judge/votequorum/quorum_model.h"
#include "sim/cluster/trace/corosync_log.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Gives the events to the model, for as long as it knows what each daemon has read.
class VotesJudge : public EventJudge {
 public:
  explicit VotesJudge(ClusterJudgeState& all) : EventJudge(all) {
    voting_ = VotingOf(0);
    if (voting_) model_.emplace(*voting_, case_.rules.timing.detect);
    if (!voting_) verdicts_.Suspend(0, kClause, kUncovered);
  }

  void TakeEvent(const ClusterEvent& event) override {
    if (verdicts_.IsSuspended(kClause)) return;
    // votequorum(5) does not say how a tie breaker or a device follows a change of the nodelist.
    if (unlisted_ != 0 && (voting_->features.tie_breaker || voting_->features.device)) {
      return Suspend(event,
                     "the nodelist changed in a cluster with a tie breaker or a quorum device");
    }
    // Stop judging, because nodes with different settings now adopt each other's expected votes.
    if (differs_since_ && event.kind == EventKind::kPhase)
      return Suspend({*differs_since_}, kDiffer);
    if (event.kind == EventKind::kLook) SuspendIfVotingDiffers();
    model_->AdvanceTo(event.at);
    ReportBreaches();
    if (event.kind == EventKind::kCalm) model_->MarkRecovered();
    if (event.kind == EventKind::kFormed) model_->MarkFormed();
    if (event.kind == EventKind::kCalm && case_.rules.device_poll != 0) model_->JudgeDevice(0);
    if (event.kind == EventKind::kStep) OnStep(event);
    if (event.node != kNoNode && event.node < nodes_) OnNodeEvent(event);
    ReportBreaches();
  }

  void Finish(Nanos /*now*/, bool /*whole*/) override { SuspendIfVotingDiffers(); }

 private:
  void SuspendIfVotingDiffers() {
    if (differs_since_) Suspend({*differs_since_}, kDiffer);
    if (model_ && model_->awaits_reload())
      Suspend({changed_at_}, "a daemon missed the last reload");
  }

  [[nodiscard]] std::optional<Voting> VotingOf(int node) const {
    std::optional<Voting> voting = VotingIn(cluster_.FileOf(node), nodes_);
    if (voting) voting->unlisted = unlisted_;
    return voting;
  }

  void Suspend(TimeAndNode at, const std::string& why) {
    verdicts_.Suspend(at.at, kClause, why, "part of quorum.votes");
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = StepOf(event);
    unlisted_ = step.Unlisted(unlisted_);
    if (!step.reloads()) return;
    unread_ = cluster_.running();
    UpdateVotingFromFiles(event);
  }

  // A node without a daemon is compared when it starts one.
  void UpdateVotingFromFiles(const ClusterEvent& event) {
    const NodeSet nodes = cluster_.running() != 0 ? cluster_.running() : plan_.members();
    const auto voting = VotingOf(std::countr_zero(nodes));
    if (!voting) return Suspend(event, kUncovered);
    if (plan_.Where([&](int i) { return Has(nodes, i) && VotingOf(i) != voting; }) != 0) {
      differs_since_ = differs_since_.value_or(event.at);
      return;
    }
    differs_since_.reset();
    if (!model_->awaits_reload()) changed_at_ = event.at;
    // A reload leaves the features unchanged: only a daemon that starts later gets the new ones.
    const VotingFeatures features = voting_->features;
    voting_ = voting;
    voting_->features = features;
    model_->Reload(*voting_);
    for (int i = 0; i < nodes_; ++i) {
      if (!Has(unread_, i)) model_->MarkReloaded(i);
    }
  }

  void OnNodeEvent(const ClusterEvent& event) {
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
        return model_->SetReach(node, observed.reach);
      case EventKind::kPhase:
        return model_->EnterPhase(node, observed.phase);
      case EventKind::kBlind:
      case EventKind::kQuorum:
        model_->ReportQuorum(node, observed.quorum().members, observed.quorum().is_quorate);
        // Discard the breaches, because a client can see a new quorum before the log shows the
        // reload and a command's edits. The membership is judged again when it has settled.
        if (Has(unread_, node) && observed.may_have_edits)
          static_cast<void>(model_->TakeBreaches());
        return;
      case EventKind::kSays:
        return OnLog(event, event.As<ev::Says>());
      case EventKind::kEffect:
        return OnEffect(event, event.As<ev::Effect>());
      default:
        return;
    }
  }

  void OnEffect(const ClusterEvent& event, const ev::Effect& done) {
    if (done.effect == CommandEffect::kReloads) unread_ = cluster_.running();
    if (done.effect == CommandEffect::kReloads || EditsQuorumOption(done))
      return UpdateVotingFromFiles(event);
    // A change of the nodelist counts too, because votequorum then recomputes its expected votes.
    if (AffectsVotes(done) || AffectsLog(done) || done.key.starts_with("nodelist.") ||
        done.effect == CommandEffect::kStartsDaemon)
      Suspend(event, SentenceOfEffect(done));
  }

  void OnLog(const ClusterEvent& event, const ev::Says& says) {
    if (ClosesConnections(says)) model_->Leave(event.node);
    if (says.meaning == LogMeaning::kRefusesReload)
      Suspend(event, "a daemon rejected its configuration file");
    if (says.meaning != LogMeaning::kReloads) return;
    unread_ &= ~Only(event.node);
    model_->MarkReloaded(event.node);
  }

  void ReportBreaches() {
    for (const QuorumViolation& breach : model_->TakeBreaches()) {
      if (differs_since_) continue;
      verdicts_.Find({breach.at, breach.node}, "quorum.votes/" + breach.demand.rule,
                     (breach.demand.quorate ? "is not quorate with " : "is quorate with ") +
                         trace_.NamesOf(breach.members) + ", although " + breach.demand.why,
                     breach.members);
    }
  }

  static constexpr char kClause[] = "quorum.votes";
  static constexpr char kUncovered[] =
      "votequorum(5) does not specify the behaviour for this corosync.conf";
  static constexpr char kDiffer[] = "the nodes have different votequorum settings";

  const int nodes_ = std::popcount(plan_.members());
  NodeSet unlisted_ = plan_.unlisted();
  NodeSet unread_ = 0;                  // daemons that have not taken the last request to reload
  std::optional<Nanos> differs_since_;  // since when the daemons' files have differed
  Nanos changed_at_ = 0;                // when the settings that await a reload changed
  std::optional<Voting> voting_;
  std::optional<QuorumModel> model_;
};

}  // namespace

std::unique_ptr<EventJudge> MakeVotesJudge(ClusterJudgeState& all) {
  return std::make_unique<VotesJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
