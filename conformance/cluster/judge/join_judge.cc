#include <corosync/corotypes.h>
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/cluster/trace/corosync_log.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Process = int64_t;

// One process in one group.
struct Joiner {
  bool is_in = false;  // its last successful call was a join, and its daemon has not ended since
  bool is_calling = false;
  std::optional<Nanos> left_at = {};   // when it last asked to leave, or lost its daemon
  std::map<Process, Nanos> view = {};  // the members, and when each came in
  std::map<Process, int64_t> heard = {};
  int64_t sent = 0;  // the number of its last message
  Nanos sent_at = 0;
};
using JoinedGroup = std::map<Process, Joiner>;

// GroupJudge follows one process on each node, and tells the known defects of cpg apart. This judge
// follows any processes and groups, and does not judge what those defects can break.
class JoinJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    using enum EventKind;
    if (event.kind == kAsks || event.kind == kSees || event.kind == kSends) busy_at_ = event.at;
    if (event.kind == kStart) closed_ &= ~Only(event.node);
    // Treat a stop as the end, because a daemon closes its connections before it exits.
    if (event.kind == kStop || event.kind == kEnd || event.kind == kKill ||
        (event.kind == kSays && ClosesConnections(event.As<ev::Says>())))
      OnEnd(event);
    if (event.kind == kCalm && !groups_.empty()) JudgeEnd(event.at);
    if (const auto* asks = event.If<ev::Asks>()) OnCall(event, *asks);
    if (const auto* sees = event.If<ev::Sees>()) OnChange(event, *sees);
    if (const auto* hears = event.If<ev::Hears>()) OnMessage(event, *hears);
    if (const auto* sends = event.If<ev::Sends>()) {
      groups_[sends->group][sends->process].sent = sends->message;
      groups_[sends->group][sends->process].sent_at = event.at;
    }
  }

 private:
  [[nodiscard]] std::string NameOf(Process process) const {
    return fmt::format("process {} on {}", process % kProcessesOfNode,
                       trace_.NameOf(NodeOfProcess(process)));
  }
  // `text` has {} for the other process.
  void Find(Nanos at, const std::string& id, const std::string& group, Process process,
            std::string_view text, Process other) {
    verdicts_.Find(
        {at, NodeOfProcess(process)}, id,
        fmt::format("in the CPG group {}, process {} {}", group, process % kProcessesOfNode,
                    fmt::format(fmt::runtime(text), NameOf(other))),
        Only(NodeOfProcess(other)));
  }

  void OnCall(const ClusterEvent& event, const ev::Asks& asks) {
    Joiner& joiner = groups_[asks.group][asks.process];
    const auto result = static_cast<cs_error_t>(asks.result);
    joiner.is_calling = result != CS_OK;
    if (asks.result == 0) {
      joiner.is_in = asks.joins;
      asks.joins ? joiner.view.clear() : void(joiner.left_at = event.at);
    } else if (result == CS_ERR_EXIST ||
               (result == CS_ERR_NOT_EXIST && !Has(closed_, event.node))) {
      Find(event.at, "group.change/refused", asks.group, asks.process,
           fmt::format("cannot {}: {}", asks.joins ? "join" : "leave", CsErrorName(result)),
           asks.process);
    }
  }

  void OnEnd(const ClusterEvent& event) {
    closed_ |= Only(event.node);
    for (auto& [name, group] : groups_) {
      for (auto& [process, joiner] : group) {
        if (NodeOfProcess(process) != event.node) continue;
        if (std::exchange(joiner.is_in, false)) joiner.left_at = event.at;
        joiner.is_calling = false;
      }
    }
  }

  void OnChange(const ClusterEvent& event, const ev::Sees& sees) {
    JoinedGroup& group = groups_[sees.group];
    Joiner& joiner = group[sees.process];
    const auto find = [&](const std::string& id, std::string_view text, Process other) {
      Find(event.at, id, sees.group, sees.process, text, other);
    };
    const auto all = std::span(sees.processes);
    std::map<Process, Nanos> told = joiner.view;
    for (const Process gone : all.first(sees.left)) {
      told.erase(gone);
      if (!sees.lists_nodes && group.contains(gone) && !group[gone].left_at)
        find("group.leave/unasked",
             "is notified that {} left, although that process did not ask to leave", gone);
    }
    for (const Process come : all.subspan(sees.left, sees.joined)) told[come] = event.at;
    const bool is_first = std::exchange(joiner.view, {}).empty();
    for (const Process member : all.subspan(sees.left + sees.joined)) {
      if (!told.contains(member) && !is_first)
        find("group.change/several",
             "sees {} in `member_list`, although `joined_list` did not report it", member);
      joiner.view[member] = told.contains(member) ? told.at(member) : event.at;
    }
    for (const auto& [member, since] : told) {
      if (!joiner.view.contains(member))
        find("group.change/several",
             "no longer sees {} in `member_list`, although `left_list` did not report it", member);
    }
  }

  void OnMessage(const ClusterEvent& event, const ev::Hears& hears) {
    JoinedGroup& group = groups_[hears.group];
    // Ignore a message of another sender, because a `call` or a program may have joined too.
    if (hears.message == 0 && !HasJoined(hears.sender)) return;
    Joiner& joiner = group[hears.process];
    const auto find = [&](const std::string& id, std::string_view text) {
      Find(event.at, id, hears.group, hears.process, text, hears.sender);
    };
    if (hears.message == 0)
      return find("group.whole/several", "receives a message that {} did not send to this group");
    if (!joiner.view.contains(hears.process))
      find(joiner.left_at ? "group.leave/still-hears" : "group.whole/before-join",
           "is not a member, but receives a message from {}");
    if (hears.message <= std::exchange(joiner.heard[hears.sender], hears.message))
      find("group.once/several", "receives a message from {} twice or out of order");
  }

  [[nodiscard]] bool HasJoined(Process process) const {
    return std::ranges::any_of(groups_,
                               [&](auto& entry) { return entry.second.contains(process); });
  }

  void JudgeEnd(Nanos now) {
    const bool is_interrupted = recoveries_.interrupted_at() <= now;
    if (is_interrupted || busy_at_ + kLogDelay > cluster_.looked_at()) {
      return verdicts_.LeaveOut({now}, NotJudgedReason::kPartial,
                                "group.ghost,group.absent,group.flow",
                                "the membership of the CPG groups in `join` steps",
                                is_interrupted ? "a synchronisation was interrupted"
                                               : "it was still changing when the run ended");
    }
    for (const auto& [name, group] : groups_) {
      for (const auto& [process, joiner] : group) {
        if (!joiner.is_in || joiner.is_calling) continue;
        const NodeSet members = cluster_[NodeOfProcess(process)].last_quorum.members;
        const auto find = [&, &name = name, process = process](
                              const std::string& id, std::string_view text, Process other) {
          Find(now, id, name, process, text, other);
        };
        for (const auto& [member, since] : joiner.view) {
          const auto known = group.find(member);
          if (!Has(members, NodeOfProcess(member))) {
            find("group.ghost/node-left",
                 "sees {} as a member, but that node is not in the cluster", member);
          } else if (known == group.end()) {
            if (HasJoined(member))
              find("group.ghost/never-joined",
                   "sees {} as a member, but that process joined only other groups", member);
          } else if (!known->second.is_in && !known->second.is_calling) {
            // The known defect adds a process after it has left. One added earlier gets another id.
            find(since < known->second.left_at ? "group.ghost/never-left" : "group.ghost/ended",
                 "still sees {} as a member after that process left", member);
          }
        }
        for (const auto& [member, other] : group) {
          if (!other.is_in || other.is_calling || !Has(members, NodeOfProcess(member))) continue;
          if (!joiner.view.contains(member)) {
            find("group.absent/several", "does not see {} as a member", member);
          } else if (other.sent_at > joiner.view.at(member) &&
                     (!joiner.heard.contains(member) || joiner.heard.at(member) < other.sent)) {
            find("group.flow/several", "never receives the last message from {}", member);
          }
        }
      }
    }
  }

  std::map<std::string, JoinedGroup> groups_;
  NodeSet closed_ = 0;  // nodes whose daemons have ended, or are about to
  Nanos busy_at_ = 0;   // the time of the last call or change in any group
};

}  // namespace

std::unique_ptr<EventJudge> MakeJoinJudge(ClusterJudgeState& all) {
  return std::make_unique<JoinJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
