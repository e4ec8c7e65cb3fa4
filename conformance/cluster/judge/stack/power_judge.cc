#include <fmt/format.h>

#include <algorithm>
#include <bit>
#include <map>
#include <utility>

#include "conformance/cluster/judge/daemon_log.h"
#include "conformance/cluster/judge/verdicts.h"
#include "conformance/cluster/pacemaker/stack_story.h"

namespace cmapsim {
inline namespace cluster {
namespace {

class PowerJudge : public EventJudge {
 public:
  PowerJudge(const ClusterCase& judged, const ClusterTrace& trace, Verdicts& verdicts)
      : plan_(judged.plan), trace_(trace), verdicts_(verdicts) {}

  void Take(const ClusterEvent& event) override {
    if (std::exchange(now_, event.at) != event.at && std::exchange(has_changed_, false))
      MarkOutvoted();
    if (event.kind == EventKind::kFormed) has_changed_ = has_formed_ = true;
    if (event.kind == EventKind::kStep)
      OnStep(plan_.steps.at(static_cast<size_t>(event.number(0))));
    if (event.node == kNoNode) return;
    const NodeSet self = Only(event.node);
    switch (event.kind) {
      case EventKind::kReach:
        reach_.at(static_cast<size_t>(event.node)) = static_cast<NodeSet>(event.number(0));
        break;
      case EventKind::kStart:
        running_ |= self;
        off_ &= ~self;
        fenced_by_.erase(event.node);
        break;
      case EventKind::kKill:
        off_ |= self;
        [[fallthrough]];
      case EventKind::kEnd:
      case EventKind::kHeld:
        running_ &= ~self;
        troubled_ |= self;
        break;
      case EventKind::kShutdown:
      case EventKind::kCrash:
      case EventKind::kOperationFails:
        troubled_ |= self;
        return;
      case EventKind::kPower:
        return OnPowerOff(event);
      case EventKind::kFence:
        return OnFence(event);
      default:
        return;
    }
    has_changed_ = has_formed_;
  }

  void Finish(Nanos /*now*/, bool /*whole*/) override {}

 private:
  void OnStep(const ClusterStep& step) {
    resets_.clear();
    const NodeSet nodes = step.nodes != 0 ? step.nodes | step.others : plan_.all();
    const PlannedResource* const part = plan_.FindResource(step.part);
    if (step.verb == Verb::kRun &&
        HasAnyOf(step.text, {"fence", "stonith", "sbd", "terminate", "sysrq", "reboot", "poweroff",
                             "watchdog"})) {
      troubled_ = plan_.all();
      is_asked_ = !HasAnyOf(step.text, {"--history", "cibadmin", "create", "crm_attribute"});
    }
    if (step.one_way) troubled_ = plan_.all();
    // The reach of the nodes tells what these do.
    if (step.verb == Verb::kCut || step.verb == Verb::kHeal || step.verb == Verb::kRepair ||
        step.verb == Verb::kSay || step.verb == Verb::kRejoin || step.verb == Verb::kReload ||
        (part != nullptr && part->is_fence_device())) {
      return;
    }
    // A bad link has two ends.
    troubled_ |= step.verb <= Verb::kRate && step.others == 0 ? plan_.all() : nodes;
  }

  // A node stays healthy in a majority whose nodes all reach each other. Half of the nodes are
  // enough if no other one runs, and the quorum device is there.
  void MarkOutvoted() {
    const int all = std::popcount(plan_.members());
    for (int node = 0; node < plan_.size(); ++node) {
      const NodeSet reach = reach_[static_cast<size_t>(node)];
      const NodeSet part = reach & running_;
      bool is_whole = Has(running_, node);
      for (int other = 0; other < plan_.size(); ++other) {
        if (Has(part, other))
          is_whole = is_whole && (reach_[static_cast<size_t>(other)] & running_) == part;
      }
      const bool has_device = plan_.qnetd < 0 || Has(reach & ~troubled_, plan_.qnetd);
      const bool is_enough = 2 * std::popcount(part) > all ||
                             (2 * std::popcount(part) == all && part == running_ && has_device);
      if (Has(plan_.members(), node) && !(is_whole && is_enough)) troubled_ |= Only(node);
    }
  }

  void JudgeHealth(const ClusterEvent& event, int node, const std::string& how) {
    if (Has(troubled_ | ~running_, node)) return;
    verdicts_.Find({event.at, node}, "fencing.healthy",
                   "is " + how + ", though nothing has happened to it, and it reaches " +
                       (std::popcount(running_) == 1 ? "all that is left" : "a majority"));
  }

  void OnFence(const ClusterEvent& event) {
    if (static_cast<FenceEffect>(event.number(1)) != FenceEffect::kStorageOff) return;
    JudgeHealth(event, static_cast<int>(event.number(0)), "fenced by " + trace_.NameOf(event.node));
  }

  void OnPowerOff(const ClusterEvent& event) {
    const auto cause = static_cast<PowerCause>(event.number(0));
    if (cause == PowerCause::kStep || !Has(plan_.members(), event.node)) return;
    const std::string how = CauseOfPowerOff(trace_, event);
    JudgeHealth(event, event.node, how);
    if (++resets_[event.node] == kResetsOfLoop) {
      verdicts_.Find(event, "fencing.loop",
                     fmt::format("is off for the third time since the last step, now {}", how));
    }
    const auto by = static_cast<int>(event.number(1));
    if (cause == PowerCause::kFenced) fenced_by_[event.node] = by;
    if ((plan_.members() & ~off_ & ~Only(event.node)) != 0 || is_asked_) return;
    const auto first = fenced_by_.find(by);
    if (by != event.node && first != fenced_by_.end() && first->second == event.node) {
      return verdicts_.Find({event.at}, "fencing.all-off/race",
                            fmt::format("all nodes are off: {} and {} have fenced each other",
                                        trace_.NameOf(event.node), trace_.NameOf(by)),
                            Only(event.node) | Only(by));
    }
    verdicts_.Find({event.at}, "fencing.all-off",
                   "all nodes are off: the last one, " + trace_.NameOf(event.node) + ", is " + how,
                   Only(event.node));
  }

  const ClusterPlan& plan_;
  const ClusterTrace& trace_;
  Verdicts& verdicts_;
  std::vector<NodeSet> reach_ = std::vector<NodeSet>(plan_.nodes.size());
  NodeSet running_ = 0;  // their corosync runs, and has never stood still
  NodeSet off_ = plan_.members();
  NodeSet troubled_ = 0;  // at some time there was a reason to fence them
  std::map<int, int> resets_;
  std::map<int, int> fenced_by_;
  Nanos now_ = 0;
  bool has_formed_ = false;
  bool has_changed_ = false;  // who reaches whom, at this instant
  bool is_asked_ = false;     // a command may have switched nodes off
};

}  // namespace

std::unique_ptr<EventJudge> MakePowerJudge(const ClusterCase& judged, const ClusterTrace& trace,
                                           Verdicts& verdicts) {
  return std::make_unique<PowerJudge>(judged, trace, verdicts);
}

}  // namespace cluster
}  // namespace cmapsim
