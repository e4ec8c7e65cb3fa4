#include <fmt/format.h>

#include <bit>
#include <map>
#include <utility>

#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/pacemaker/fencings.h"
#include "conformance/cluster/pacemaker/pacemaker_story.h"
#include "conformance/cluster/plan/settings.h"
#include "sim/cluster/plan/part_faults.h"

namespace cmapsim {
inline namespace cluster {
namespace {

class PowerJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void BeforeEvent(const ClusterEvent& event) override {
    if (std::exchange(now_, event.at) != event.at && std::exchange(has_changed_, false))
      MarkOutvoted();
  }

  void TakeEvent(const ClusterEvent& event) override {
    if (event.kind == EventKind::kFormed) has_changed_ = true;
    if (event.kind == EventKind::kQuorum || event.kind == EventKind::kAwaitsWatchdog)
      follows_rejoin_ |= cluster_.With(&ObservedNode::has_rejoined) != 0;
    if (event.kind == EventKind::kStep) OnStep(event);
    if (const auto* end = event.If<ev::Rest>();
        end && end->rest == Rest::kAtRest && has_only_watchdog())
      JudgeLastingSplit(event.at, "the watchdog");
    // A step `run` restarts the count of resets only if its command may have caused a failure.
    if (has_new_command_ && MayBeCausedByCommand(event)) resets_.clear();
    if (event.node == kNoNode) return;
    const NodeSet self = Only(event.node);
    switch (event.kind) {
      case EventKind::kReach:
        break;
      case EventKind::kStart:
        stood_still_ &= ~self;
        fenced_by_.erase(event.node);
        break;
      case EventKind::kHeld:
        stood_still_ |= self;
        [[fallthrough]];
      case EventKind::kKill:
      case EventKind::kEnd:
        suspects_ |= self;
        break;
      case EventKind::kShutdown:
      case EventKind::kCrash:
      case EventKind::kOperationFails:
        suspects_ |= self;
        return;
      case EventKind::kSignal:
        if (event.As<ev::Signal>().source != Source::kStep) suspects_ |= self;
        return;
      case EventKind::kFenceWanted:
        if (const auto& wanted = event.As<ev::FenceWanted>();
            wanted.reason == FenceReason::kOfResource)
          suspects_ |= Only(wanted.target);
        return;
      case EventKind::kEffect:
        return OnEffect(self, event.As<ev::Effect>());
      case EventKind::kPower:
        return OnPowerOff(event, event.As<ev::Power>());
      case EventKind::kFence:
        return OnFence(event, event.As<ev::Fence>());
      default:
        return;
    }
    has_changed_ = cluster_.formed().has_value();
  }

 private:
  [[nodiscard]] bool has_only_watchdog() const {
    return plan_.watchdog != 0 || (plan_.cib.empty() && HasDisklessSbd(plan_));
  }
  [[nodiscard]] NodeSet working() const { return cluster_.running() & ~stood_still_; }

  void OnEffect(NodeSet self, const ev::Effect& done) {
    if (done.effect == CommandEffect::kSignalsDaemon) suspects_ |= self;
    const bool may_hit_sbd = done.effect == CommandEffect::kWritesDisk && !plan_.sbd.empty();
    if (AffectsVotes(done) || may_hit_sbd) doubt_ = SentenceOfEffect(done);
  }

  // Whether a command may have made something fail that had worked since the last boot.
  [[nodiscard]] bool MayBeCausedByCommand(const ClusterEvent& event) const {
    if (const auto* failed = event.If<ev::OperationFails>()) {
      const auto& [operation, instance, result, id] = *failed;
      const PartFault injected =
          FaultAfter(plan_, cluster_.steps_taken(), id, operation, event.node);
      return (operation == "monitor" && injected == PartFault()) || operation == "asyncmon";
    }
    const auto* const done = event.If<ev::Effect>();
    return done ? AsksDaemonToEnd(*done) || done->signal != 0 : event.kind == EventKind::kSignal;
  }

  void OnStep(const ClusterEvent& event) {
    const ClusterStep& step = StepOf(event);
    follows_rejoin_ = false;
    has_new_command_ = step.has(StepRow::kIsCommand);
    if (!has_new_command_) resets_.clear();
    const NodeSet nodes = step.nodes != 0 ? step.nodes | step.others : plan_.all();
    const PlannedResource* const part = plan_.FindResource(step.part);
    if (step.one_way) suspects_ = plan_.all();
    if (!step.has(StepRow::kJustifiesFencing) || (part != nullptr && part->is_fence_device()))
      return;
    // Either end of a bad link may be fenced, and without `others` each node is such an end.
    suspects_ |= step.changes_links() && step.others == 0 ? plan_.all() : nodes;
  }

  // A node stays healthy in a majority whose nodes all reach each other. Half of the nodes are
  // enough if no other one runs, and the quorum device is there.
  void MarkOutvoted() {
    const int all = std::popcount(plan_.members());
    for (int node = 0; node < plan_.size(); ++node) {
      const NodeSet reach = cluster_[node].reach;
      const NodeSet part = reach & working();
      const NodeSet others =
          plan_.Where([&](int i) { return (cluster_[i].reach & working()) != part; });
      const bool is_whole = Has(working(), node) && (part & others) == 0;
      const bool has_device = plan_.qnetd < 0 || Has(reach & ~suspects_, plan_.qnetd);
      const bool is_enough = 2 * std::popcount(part) > all ||
                             (2 * std::popcount(part) == all && part == working() && has_device);
      if (Has(plan_.members(), node) && !(is_whole && is_enough)) suspects_ |= Only(node);
    }
  }

  // A DC that waits for a watchdog stalls if that node rejoins, so sbd may reset the other nodes.
  [[nodiscard]] std::string IdOfReset(const ClusterEvent& event, const std::string& clause) const {
    return IfRejoined(follows_rejoin_ && IsOwnReset(event), clause);
  }

  void ReportIfNodeWasHealthy(const ClusterEvent& event, int node, const std::string& how) {
    if (Has(suspects_ | ~working(), node)) return;
    if (!doubt_.empty())
      verdicts_.Suspend(event.at, "fencing.healthy", doubt_, "part of fencing.healthy");
    verdicts_.Find({event.at, node}, IdOfReset(event, "fencing.healthy"),
                   "is " + how + ", although it is healthy and can reach " +
                       (std::popcount(working()) == 1 ? "all remaining nodes" : "a majority"));
  }

  void OnFence(const ClusterEvent& event, const ev::Fence& fence) {
    if (fence.effect != FenceEffect::kStorageOff || fence.is_asked) return;
    ReportIfNodeWasHealthy(event, fence.target, "fenced by " + trace_.NameOf(event.node));
  }

  void OnPowerOff(const ClusterEvent& event, const ev::Power& power) {
    has_new_command_ = false;
    // A reset that the plan asks for restarts the count of resets, as a step does.
    if (power.is_asked) return resets_.clear();
    if (power.cause == PowerCause::kStep || !Has(plan_.members(), event.node)) return;
    const std::string how = CauseOfPowerOff(trace_, power);
    ReportIfNodeWasHealthy(event, event.node, how);
    if (++resets_[event.node] == kResetsOfLoop) {
      verdicts_.Find(
          event, "fencing.loop",
          fmt::format("is {}, and has now gone down three times since the plan's last step", how));
    }
    const int by = power.by;
    if (power.cause == PowerCause::kFenced) fenced_by_[event.node] = by;
    if ((plan_.members() & cluster_.With(&ObservedNode::has_power) & ~Only(event.node)) != 0)
      return;
    const auto first = fenced_by_.find(by);
    if (by != event.node && first != fenced_by_.end() && first->second == event.node) {
      return verdicts_.Find({event.at}, "fencing.all-off/race",
                            fmt::format("all nodes are off: {} and {} have fenced each other",
                                        trace_.NameOf(event.node), trace_.NameOf(by)),
                            Only(event.node) | Only(by));
    }
    verdicts_.Find({event.at}, IdOfReset(event, "fencing.all-off"),
                   "all nodes are off: the last one, " + trace_.NameOf(event.node) + ", is " + how,
                   Only(event.node));
  }

  NodeSet stood_still_ = 0;  // nodes that have paused or frozen since their daemon started
  NodeSet suspects_ = 0;     // nodes that there has ever been a reason to fence
  std::map<int, int> resets_;
  std::map<int, int> fenced_by_;
  std::string doubt_;  // why any node may have to reset itself; empty: there is no such effect
  bool has_new_command_ = false;  // the last step was a command, and no node was reset since
  bool follows_rejoin_ = false;   // since the last step, some node has had `has_rejoined`
  Nanos now_ = 0;
  bool has_changed_ = false;  // who runs or who reaches whom has changed at this instant
};

}  // namespace

std::unique_ptr<EventJudge> MakePowerJudge(ClusterJudgeState& all) {
  return std::make_unique<PowerJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
