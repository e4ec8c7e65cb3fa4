// What the judges of a cluster share. A judge checks some clauses: it takes the events of a run one
// by one, and adds its findings to the Verdicts. An *effect* (ev::Effect) is something that a
// command of the plan has done to corosync or its files.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "conformance/cluster/judge/missing_program.h"
#include "conformance/cluster/judge/observed_cluster.h"
#include "conformance/cluster/judge/recovery_log.h"
#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/plan/plan_source.h"
#include "conformance/cluster/plan/settings.h"
#include "conformance/search/findings/call_frames.h"

namespace cmapsim {
inline namespace cluster {

// Why the rest of a run cannot be judged: a mistake in the plan, or a missing piece.
struct ClusterProblem {
  std::string line;
  std::string details = {};  // whole lines, such as those of a daemon's log
};

// The name of the program of each node's daemon, whatever its file is called.
inline constexpr char kDaemonProgram[] = "corosync";

// A command that has failed: its source, its index and its exit status.
using FailedCommand = std::tuple<Source, int, int>;
// A process whose node is not given: the one that has ended the simulation, or a blocked daemon.
enum class AnyNode : uint8_t { kEndsWorld, kBlockedDaemon };
// Whose call stack it is: that of the program with this name, of a failed command, or of AnyNode.
using StackOwner = std::variant<std::string, FailedCommand, AnyNode>;

// The call stack of a process, kept until the finding that it belongs to is made.
struct KeptStack {
  CallStack stack;
  bool is_cause = false;  // its function has caused a crash, and no other process sent the signal
  int process = 0;        // 0: the finding identifies the process
  std::string who = {};   // "client on alpha"
};

// Collects what the judges find in one trace: each id once.
class Verdicts {
 public:
  // `allowed`: globs of the ids that are no findings.
  explicit Verdicts(std::vector<ClusterGlob> allowed) : allowed_(std::move(allowed)) {}

  // `report`: lines of the daemon that belong to the finding.
  void Find(TimeAndNode at, const std::string& id, const std::string& text, NodeSet nodes = 0,
            const std::vector<std::string>& report = {});
  // The next FindIn for this owner and node is about this stack.
  void KeepStack(int node, const StackOwner& owner, KeptStack stack) {
    stacks_[{node, owner}] = std::move(stack);
  }
  void DropStack(int node, const StackOwner& owner) { stacks_.erase({node, owner}); }
  // As Find, with the place in the source. `names_function`: a crash's id gets the function's name.
  void FindIn(const StackOwner& owner, TimeAndNode at, std::string id, std::string text,
              bool names_function = false, const std::vector<std::string>& report = {});
  // Adds an event, unless one that differs at most in time and node was added before.
  void AddOnce(const ClusterEvent& event);
  void Remark(TimeAndNode at, const std::string& text) { AddOnce({at, ev::Remark{text}}); }

  // Something is not judged, but the clauses (a list for NamesClause) can still be broken.
  void LeaveOut(TimeAndNode at, NotJudgedReason omission, const std::string& clauses,
                const std::string& what, const std::string& why) {
    AddOnce({at, ev::LeftOut{omission, clauses, what, why}});
  }
  // The only way in which a judge stops: these clauses get no more findings, and their results say
  // why. Without `what` they are inapplicable, and the last line does not mention them.
  void Suspend(Nanos at, const std::string& clauses, const std::string& why,
               const std::string& what = {});
  // From now on a finding of these clauses may have another cause. It is then left out, with its
  // text, and the run is not judged.
  void Doubt(std::string_view clauses, const std::string& why);
  void EndDoubt(std::string_view clauses) {
    std::erase_if(doubts_, [&](const auto& doubt) { return NamesClause(clauses, doubt.first); });
  }
  [[nodiscard]] bool IsSuspended(std::string_view clause) const {
    return suspended_.contains(clause);
  }
  // The run ends here.
  void GiveUp(ClusterProblem problem) {
    if (!problem_) problem_ = std::move(problem);
  }

  [[nodiscard]] bool HasClause(const std::string& clause) const {
    const auto found = ids_.lower_bound(clause);
    return found != ids_.end() && found->starts_with(clause);
  }
  [[nodiscard]] const std::optional<ClusterProblem>& problem() const { return problem_; }
  // Returns the verdicts that were added since the last call.
  [[nodiscard]] std::vector<ClusterEvent> TakeNew() { return std::exchange(events_, {}); }

 private:
  const std::vector<ClusterGlob> allowed_;
  std::map<std::pair<int, StackOwner>, KeptStack> stacks_;
  std::set<std::string> ids_;
  std::set<std::string> noted_;
  std::set<std::string_view> suspended_;
  std::map<std::string_view, std::string> doubts_;  // by clause
  std::vector<ClusterEvent> events_;
  std::optional<ClusterProblem> problem_;
};

// The input of the judges beside the events: the plan, its rules and the nodes' files.
struct ClusterCase {
  ClusterPlan plan;
  ClusterRules rules;
  PlanSource source = {};
  std::vector<std::string> files = {};  // the corosync.conf with which each node begins
  // How many lines of each file come from the plan's `configuration`.
  int own_lines = 0;
  std::vector<std::string> secrets = {};  // of the CIB
  ScriptReader read_script = [](const std::string&) { return std::nullopt; };
  // For a run in real time, where no kernel records what commands do: the effects and signals of
  // a simulated run, by the number of steps before them.
  std::multimap<size_t, ClusterEvent> simulated_effects = {};
};

// What all judges of one run share.
struct ClusterJudgeState {
  const ClusterCase given;
  ClusterTrace trace = {};
  RecoveryLog recoveries = {};
  ObservedCluster cluster{given.plan, given.files};
  Verdicts verdicts{given.plan.allow};
};

class EventJudge {
 public:
  explicit EventJudge(ClusterJudgeState& all)
      : case_(all.given),
        trace_(all.trace),
        recoveries_(all.recoveries),
        cluster_(all.cluster),
        verdicts_(all.verdicts) {}
  virtual ~EventJudge() = default;
  // The clock has reached the event, but `cluster_` has not taken it. Deadlines are judged here.
  virtual void BeforeEvent(const ClusterEvent& /*event*/) {}
  // `cluster_` has taken the event.
  virtual void TakeEvent(const ClusterEvent& /*event*/) {}
  // No more events come. `whole`: the first process has come to the end of the plan.
  virtual void Finish(Nanos /*now*/, bool /*whole*/) {}

 protected:
  [[nodiscard]] const ClusterStep& StepOf(const ClusterEvent& event) const {
    return plan_.steps.at(event.As<ev::Step>().index);
  }
  // The id of the known defect that explains why one of `nodes` has no working membership. A defect
  // still counts shortly after its stall, which may have ended just before the verdict.
  [[nodiscard]] std::optional<std::string> IdOfStall(const std::string& clause, NodeSet nodes,
                                                     Nanos now) const {
    return recoveries_.IdOfStall(clause, nodes, now - 2 * case_.rules.timing.detect);
  }
  // For a cluster at rest that has `fencing`. Its settings may allow a split brain until that acts.
  void JudgeLastingSplit(Nanos now, const std::string& fencing) {
    const NodeSet nodes = cluster_.InSplitBrain();
    if (nodes == 0 || verdicts_.HasClause("quorum.split")) return;
    verdicts_.Find({now}, "quorum.split/unfenced",
                   "split brain: " + trace_.NamesOf(nodes) +
                       " stay quorate in different partitions, and " + fencing +
                       " fences none of them",
                   nodes);
  }

  const ClusterCase& case_;
  const ClusterPlan& plan_ = case_.plan;
  const ClusterTrace& trace_;
  const RecoveryLog& recoveries_;
  const ObservedCluster& cluster_;
  Verdicts& verdicts_;
};

// A factory of a judge. The remark behind each one below says what its judge checks.
using JudgeMaker = std::unique_ptr<EventJudge>(ClusterJudgeState& all);
JudgeMaker MakeRealTimeJudge;  // which findings of a real run may have another cause
JudgeMaker MakeMembersJudge;   // quorum and members
JudgeMaker MakeVotesJudge;     // each membership by the model of votequorum(5)
JudgeMaker MakeTimeJudge;      // when memberships change, and how soon
JudgeMaker MakeDaemonJudge;    // what the daemons log and refuse, and how they end
JudgeMaker MakeGrowthJudge;    // whether the daemons leak
JudgeMaker MakeCommandJudge;   // programs, oracles and `run`
JudgeMaker MakeCallJudge;      // the answers that a step `call` expects
JudgeMaker MakeReloadJudge;    // the keys after a reload
JudgeMaker MakeLinkJudge;      // which links of knet carry the data
JudgeMaker MakeStatusJudge;    // what a daemon says about its peers and their links
JudgeMaker MakeJoinJudge;      // the CPG groups of the steps `join` and `leave`
JudgeMaker MakePowerJudge;     // who is fenced or reset, and how often
JudgeMaker MakeResourceJudge;  // where the resources run, and whether fencing succeeds
// Checks what corosync-quorumtool shows.
JudgeMaker MakeQuorumtoolJudge;
// Checks the messages and members that the probes have seen in their CPG group, in a whole trace.
void JudgeGroup(const ClusterTrace& trace, const RecoveryLog& recoveries, Verdicts& verdicts);

// Whether the effect can change which partitions are quorate.
[[nodiscard]] bool AffectsVotes(const ev::Effect& done);
// Whether the effect edits an option of `quorum` in corosync.conf. ev::QuorumOption has the value.
[[nodiscard]] bool EditsQuorumOption(const ev::Effect& done);
// Whether the effect can keep lines from the log that the judges read.
[[nodiscard]] bool AffectsLog(const ev::Effect& done);
[[nodiscard]] bool AsksDaemonToEnd(const ev::Effect& done);
// The effect as a reason for Suspend: "the plan has changed totem.token".
[[nodiscard]] std::string SentenceOfEffect(const ev::Effect& done);

// A client can notice what a daemon does before the first process has read it in the log. So the
// verdict on the client waits this long.
inline constexpr Nanos kLogDelay = 100 * kMillisecond;

}  // namespace cluster
}  // namespace cmapsim
