#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <optional>

#include "conformance/cluster/judge/daemon_log.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/judge/votequorum/quorum_model.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Gives the events to the model, for as long as it knows what each daemon has read.
class VotesJudge : public EventJudge {
 public:
  VotesJudge(const ClusterCase& judged, const ClusterTrace& trace, Verdicts& verdicts)
      : case_(judged),
        plan_(judged.plan),
        trace_(trace),
        verdicts_(verdicts),
        files_(judged.files) {
    if (std::ssize(files_) < nodes_) return;
    files_.resize(static_cast<size_t>(nodes_));
    voting_ = VotingOf(files_.front());
    if (voting_) model_.emplace(*voting_, judged.rules.timing.detect);
    const auto is_file = [](const PlannedFile& file) { return NamesConfiguration(file.path); };
    const auto is_key = [](const PlannedKey& key) {
      return key.key.starts_with("quorum.") || key.key.starts_with("nodelist.");
    };
    is_by_hand_ =
        std::ranges::any_of(plan_.files, is_file) || std::ranges::any_of(plan_.keys, is_key);
    for (int i = 0; i < plan_.size(); ++i) {
      is_by_hand_ = is_by_hand_ ||
                    std::ranges::any_of(plan_.nodes[static_cast<size_t>(i)].files, is_file) ||
                    std::ranges::any_of(plan_.ProgramsOf(i),
                                        [&](const std::string& one) { return MayVote(one); });
    }
  }

  void Take(const ClusterEvent& event) override {
    if (!model_) return;
    if (is_by_hand_) return GiveUp(event, "the plan's files, keys or programs may change votes");
    // The page does not say what becomes of their settings when nodes come or go.
    if (unlisted_ != 0 && (voting_->features.tie_breaker || voting_->features.device)) {
      return GiveUp(event, "the nodelist changes with a tie breaker or a device");
    }
    model_->Pass(event.at);
    Report();
    if (event.kind == EventKind::kFormed) model_->Form();
    if (event.kind == EventKind::kCalm && case_.rules.device_poll != 0) model_->JudgeDevice(0);
    if (event.kind == EventKind::kStep) OnStep(event);
    if (event.kind == EventKind::kRuns) has_commands_ = true;
    if (model_ && event.node != kNoNode && event.node < nodes_) OfNode(event);
    if (model_) Report();
  }
  void Finish(Nanos /*now*/, bool /*whole*/) override {}

 private:
  std::string& FileOf(int node) { return files_.at(static_cast<size_t>(node)); }

  [[nodiscard]] std::optional<Voting> VotingOf(const std::string& file) const {
    std::optional<Voting> voting = VotingIn(file, nodes_);
    if (voting) voting->unlisted = unlisted_;
    return voting;
  }

  void GiveUp(const ClusterEvent& at, const std::string& why) {
    verdicts_.LeaveOut({at.at}, fmt::format("{}quorum.votes", kPartOfCommand), why);
    model_.reset();
  }

  // Also by a script that it names.
  [[nodiscard]] bool MayVote(std::string_view command) const {
    const auto votes = [](std::string_view text) {
      return ChangesVotes(text) || NamesConfiguration(text) ||
             HasAnyOf(text, {"pcs quorum", "pcs cluster", "crm corosync", "crm cluster"});
    };
    if (votes(command)) return true;
    while (!command.empty()) {
      const std::string word(TakeTo(command, " \t\n;&|()'\""));
      const bool is_path = word.find('/') != word.npos || word.ends_with(".sh");
      const std::string script = is_path ? case_.read_script(word).value_or("") : "";
      if (script.find('\0') == script.npos && votes(script)) return true;
    }
    return false;
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = plan_.steps.at(static_cast<size_t>(event.number(0)));
    if (step.verb == Verb::kCall && CallsChangeVotes(step.text)) {
      return GiveUp(event, "a call may change votes");
    }
    if (step.verb == Verb::kRun) {
      has_commands_ = true;
      if (MayVote(step.text)) GiveUp(event, "a command may change votes");
      return;
    }
    if (step.verb != Verb::kStart && step.verb != Verb::kReload && !step.changes_nodelist()) return;
    unlisted_ = step.Unlisted(unlisted_);
    for (int i = 0; i < nodes_; ++i) {
      // A daemon that runs does not start, and keeps its file.
      if (step.is_on(i) && (step.verb == Verb::kReload || !Has(stays_, i))) FileOf(i) += step.text;
    }
    if (step.verb == Verb::kStart) return;
    asked_ = plan_.members();
    asks_again_ = asks_again_ || step.changes_nodelist();
    const auto voting = VotingOf(files_.front());
    const auto differs = [&](const std::string& file) { return VotingOf(file) != voting; };
    if (!voting || std::ranges::any_of(files_, differs)) return GiveUp(event, kDiffer);
    // The features stay as they are. If a daemon starts with the new ones, the nodes differ.
    const VotingFeatures features = voting_->features;
    voting_ = voting;
    voting_->features = features;
    model_->Reload(*voting_);
  }

  void OfNode(const ClusterEvent& event) {
    const int node = event.node;
    switch (event.kind) {
      case EventKind::kStart:
        if (VotingOf(FileOf(node)) != voting_) return GiveUp(event, kDiffer);
        stays_ |= Only(node);
        return model_->Start(node);
      case EventKind::kStop:
        stays_ &= ~Only(node);
        return model_->Leave(node);
      case EventKind::kEnd:
      case EventKind::kKill:
        stays_ &= ~Only(node);
        return model_->End(node);
      case EventKind::kReach:
        return model_->Reach(node, static_cast<NodeSet>(event.number(0)));
      case EventKind::kPhase:
        return model_->Enter(node, static_cast<Phase>(event.number(0)));
      case EventKind::kBlind:
      case EventKind::kQuorum:
        return model_->Tell(node, static_cast<NodeSet>(event.number(1)), event.number(0) != 0);
      case EventKind::kLog:
        return OnLog(event);
      default:
        return;
    }
  }

  void OnLog(const ClusterEvent& event) {
    if (TellsShutdown(event.text)) model_->Leave(event.node);
    if (TellsRefusedReload(event.text)) return GiveUp(event, "a daemon refuses its file");
    if (!TellsReload(event.text)) return;
    if (has_commands_ && !Has(asked_, event.node)) return GiveUp(event, "a command has reloaded");
    if (!asks_again_) asked_ &= ~Only(event.node);
    model_->Reread(event.node);
  }

  void Report() {
    for (const Breach& breach : model_->TakeBreaches()) {
      verdicts_.Find({breach.at, breach.node}, "quorum.votes/" + breach.demand.rule,
                     (breach.demand.quorate ? "is not quorate with " : "is quorate with ") +
                         trace_.NamesOf(breach.members) + ", though " + breach.demand.why,
                     breach.members);
    }
  }

  static constexpr char kDiffer[] = "the nodes have different settings of votequorum";

  const ClusterCase& case_;
  const ClusterPlan& plan_;
  const ClusterTrace& trace_;
  Verdicts& verdicts_;
  const int nodes_ = std::popcount(plan_.members());
  std::vector<std::string> files_;
  NodeSet unlisted_ = plan_.unlisted();
  std::optional<Voting> voting_;
  std::optional<QuorumModel> model_;
  NodeSet stays_ = 0;        // their daemons run, and have not been told to stop
  NodeSet asked_ = 0;        // by a step, to reload
  bool asks_again_ = false;  // a new nodelist can cause several reloads of a node
  bool is_by_hand_ = false;
  bool has_commands_ = false;
};

}  // namespace

std::unique_ptr<EventJudge> MakeVotesJudge(const ClusterCase& judged, const ClusterTrace& trace,
                                           Verdicts& verdicts) {
  return std::make_unique<VotesJudge>(judged, trace, verdicts);
}

}  // namespace cluster
}  // namespace cmapsim
