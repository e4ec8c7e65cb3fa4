#include "testing/fuzz/inputs/peer_steps.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "testing/fuzz/inputs/key_changes.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

class PeerTranslation {
 public:
  void Take(Step step) {
    switch (step.op) {
      case Op::kJoinGroup:
        return Join(step);
      case Op::kSay:
      case Op::kLeaveGroup:
        return ActAsPeer(std::move(step));
      case Op::kReset:
        std::erase_if(peers_, [&step](const auto& each) { return each.first.first == step.node; });
        if (!cut_off_.contains(step.node)) return;
        break;
      case Op::kMember:
        if (step.joined ? cut_off_.contains(step.node) : HasPeers(step.node))
          return SetReachable(step, step.joined);
        break;
      default:
        break;
    }
    steps_.push_back(std::move(step));
  }

  [[nodiscard]] std::vector<Step> steps() && { return std::move(steps_); }

 private:
  [[nodiscard]] bool HasPeers(uint32_t node) const {
    return std::ranges::any_of(peers_, [=](const auto& each) { return each.first.first == node; });
  }

  void SetReachable(const Step& cause, bool is_reachable) {
    if (is_reachable) {
      cut_off_.erase(cause.node);
    } else if (!cut_off_.insert(cause.node).second) {
      return;
    }
    // Nodes that leave or return together need only one step.
    const bool follows_one =
        !steps_.empty() && steps_.back().op == Op::kCut && steps_.back().after_ns == cause.after_ns;
    if (std::exchange(was_reachable_, is_reachable) == is_reachable && follows_one)
      steps_.pop_back();
    Step& step = AppendStep(cut_off_.empty() ? Op::kHeal : Op::kCut, *cause.after_ns, steps_);
    if (!cut_off_.empty()) step.partitions = {{cut_off_.begin(), cut_off_.end()}};
  }

  void Join(const Step& record) {
    if (record.optional) return;
    // A node that is no member may not be running, so start it behind the cut.
    if (!record.joined && !cut_off_.contains(record.node)) {
      SetReachable(record, false);
      AppendStep(Op::kMember, *record.after_ns, steps_).node = record.node;
    }
    Step& step = AppendStep(Op::kJoinGroup, *record.after_ns, steps_);
    step.node = record.node;
    step.bytes = record.bytes;
    step.peer = peers_[{record.node, record.context}] = joins_++;
  }

  void ActAsPeer(Step record) {
    const auto peer = peers_.find({record.node, record.context});
    if (peer == peers_.end()) return;
    Step& step = AppendStep(record.op, *record.after_ns, steps_);
    step.peer = peer->second;
    step.bytes = std::move(record.bytes);
    if (step.op == Op::kLeaveGroup) peers_.erase(peer);
  }

  std::vector<Step> steps_;
  std::map<std::pair<uint32_t, uint64_t>, int32_t> peers_;  // their numbers in the plan
  std::set<uint32_t> cut_off_;
  int32_t joins_ = 0;
  bool was_reachable_ = false;  // of the last change of `cut_off_`
};

}  // namespace

std::vector<Step> WithStepsOfPeers(std::vector<Step> recorded) {
  PeerTranslation translation;
  for (Step& step : recorded) translation.Take(std::move(step));
  return std::move(translation).steps();
}

}  // namespace fuzz
}  // namespace cmapsim
