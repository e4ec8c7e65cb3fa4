#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/recovery_log.h"
#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Process = int64_t;
using Message = std::pair<Process, int64_t>;  // sender and number
using Ring = std::pair<int64_t, uint64_t>;

// What a process hears from one synchronisation of the group to the next. The first stretch of a
// process begins with its own join, and has no ring.
struct Stretch {
  std::optional<Ring> ring;
  const ClusterEvent* begin;
  std::vector<Message> got = {};
  // For each process that joins by its own call: how many messages of `got` came before that.
  std::map<Process, size_t> joins = {};
  std::set<Process> left = {};
};

// A message that somebody got.
struct Delivered {
  Nanos at;      // when the first process got it
  size_t index;  // its position in the order of first deliveries
  bool is_in_parts;
};

struct Receipt {
  const ClusterEvent* event;
  size_t message;  // Delivered::index
};

// One process of the group, from its start to its end.
struct GroupMember {
  Process self = 0;
  std::set<Process> view = {};
  std::set<Process> arriving = {};      // processes that join in the callback that is being read
  std::map<Process, Nanos> added = {};  // when each last came into the view
  Nanos synchronised_at = 0;            // when cpg last reported a ring to the process
  // For each member: the number of its last message, and when that was first delivered anywhere.
  // The number is 0 if the member has just joined.
  std::map<Process, std::pair<int64_t, Nanos>> last = {};
  std::map<Process, int64_t> highest = {};
  std::vector<Receipt> got = {};
  std::vector<Stretch> stretches = {};
  NodeSet nodes = 0;      // the membership of its node when the cluster had recovered
  int64_t last_said = 0;  // its last message at the last look; 0: it could send none
  // libcpg gave up its long message after that look, and the message has not come since.
  bool is_stuck_in_parts = false;
  bool listened = false;               // it was in the group at the last look
  const ClusterEvent* calm = nullptr;  // set if it still ran when the cluster had recovered
};

class GroupJudge {
 public:
  GroupJudge(const ClusterTrace& trace, const RecoveryLog& recoveries, Verdicts& verdicts)
      : trace_(trace), recoveries_(recoveries), verdicts_(verdicts) {
    std::map<int, Process> probes;
    for (const ClusterEvent& event : trace.events) {
      if (const auto* got = event.If<ev::Got>()) {
        delivered_.try_emplace({got->sender, got->message},
                               Delivered{event.at, delivered_.size(), got->size != 0});
      }
      if (event.kind == EventKind::kWatch) probes[event.node] = event.As<ev::Watch>().process;
      if (event.kind == EventKind::kBlind || event.kind == EventKind::kStop) {
        ended_.emplace(probes[event.node], event.at);
      }
      const auto* const says = event.If<ev::Says>();
      if (says != nullptr && says->meaning == LogMeaning::kNewRing)
        rings_[event.node].emplace(says->name, event.at);
    }
  }

  void Run() {
    for (const ClusterEvent& event : trace_.events) TakeEvent(event);
    if (verdicts_.HasClause("group.gap"))
      verdicts_.Suspend(
          0, "group.same",
          "the group.gap finding already shows that the processes received different messages");
    for (size_t i = 0; i < members_.size(); ++i) {
      const Positions places = PositionsAt(members_[i]);
      for (size_t j = i + 1; j < members_.size(); ++j) {
        CompareOrders(members_[i], places, members_[j]);
        if (!verdicts_.IsSuspended("group.same")) CompareStretches(members_[i], members_[j]);
      }
    }
  }

 private:
  // For each Delivered::index: the position, from 1, at which a process got that message. 0: it
  // never got it.
  using Positions = std::vector<size_t>;

  [[nodiscard]] std::string NameOf(Process process) const {
    return trace_.NameOf(NodeOfProcess(process));
  }
  void Find(TimeAndNode at, const std::string& id, const std::string& text, Process other) {
    verdicts_.Find(at, id, text, Only(NodeOfProcess(other)));
  }

  void TakeEvent(const ClusterEvent& event) {
    cluster_.TakeEvent(event);
    if (event.kind == EventKind::kWatch) {
      living_[event.node] = &members_.emplace_back(GroupMember{event.As<ev::Watch>().process});
      members_.back().synchronised_at = event.at;
    }
    if (event.kind == EventKind::kBlind) living_.erase(event.node);
    if (event.kind == EventKind::kCalm) JudgeEnd(event);
    if (event.kind == EventKind::kLook) {
      for (const auto& [node, member] : living_) {
        member->last_said = 0;
        member->is_stuck_in_parts = false;
        member->listened = member->view.contains(member->self);
      }
    }
    const auto found = living_.find(event.node);
    if (found == living_.end()) return;
    GroupMember& member = *found->second;
    switch (event.kind) {
      case EventKind::kLast:
        member.last_said = event.As<ev::Last>().message;
        return;
      case EventKind::kUnsent:
        member.is_stuck_in_parts = true;
        return;
      case EventKind::kRing:
        return OnRing(member, event);
      case EventKind::kJoins:
        return OnJoin(member, event);
      case EventKind::kMeets:
        member.arriving.insert(event.As<ev::Meets>().process);
        return;
      case EventKind::kView:
        return OnView(member, event);
      case EventKind::kLeft:
        return OnLeave(member, event);
      case EventKind::kGot:
        return OnMessage(member, event);
      case EventKind::kBroken: {
        const Process sender = event.As<ev::Broken>().sender;
        member.last.erase(sender);
        return Find(event, "group.whole", "receives a corrupted message from " + NameOf(sender),
                    sender);
      }
      default:
        return;
    }
  }

  static void OnJoin(GroupMember& member, const ClusterEvent& event) {
    const Process process = event.As<ev::Joins>().process;
    member.last[process] = {0, event.at};
    member.arriving.insert(process);
    if (process == member.self) member.stretches.push_back({std::nullopt, &event});
    if (member.stretches.empty()) return;
    member.stretches.back().joins[process] = member.stretches.back().got.size();
  }

  void OnView(GroupMember& member, const ClusterEvent& event) {
    std::set<Process> told = std::exchange(member.arriving, {});
    told.insert(member.view.begin(), member.view.end());
    const bool is_first = member.added.empty();
    const std::vector<Process>& view = event.As<ev::View>().processes;
    for (const Process process : view) {
      if (!member.view.contains(process)) member.added[process] = event.at;
    }
    member.view = {view.begin(), view.end()};
    std::vector<Process> odd;
    std::ranges::set_symmetric_difference(told, member.view, std::back_inserter(odd));
    if (is_first || odd.empty()) return;
    Find(event, "group.change",
         fmt::format("receives a CPG `member_list` that {} a process on {}, but `joined_list` and "
                     "`left_list` report no such change",
                     member.view.contains(odd.front()) ? "includes" : "omits", NameOf(odd.front())),
         odd.front());
  }

  void OnRing(GroupMember& member, const ClusterEvent& event) {
    member.synchronised_at = event.at;
    // Ignore the rings of which a process is notified before it has joined.
    if (!member.view.contains(member.self)) return;
    const auto& ring = event.As<ev::Ring>();
    member.stretches.push_back({Ring(ring.leader, ring.sequence), &event});
    ReportProcessesOfAbsentNodes(event, member, ring.members);
  }

  void ReportProcessesOfAbsentNodes(TimeAndNode at, const GroupMember& member, NodeSet members) {
    const Ring ring =
        member.stretches.empty() ? Ring() : member.stretches.back().ring.value_or(Ring());
    // Two known defects leave the process of a departed node in the group, both after an
    // interrupted synchronisation. "of-no-member" needs the interruption to be in cpg's part.
    const bool aborted =
        recoveries_.HasAbortedCpg(at.node, fmt::format("{:x}.{:x}", ring.first, ring.second));
    const std::string how = aborted                 ? "of-no-member"
                            : WasInterrupted(at.at) ? "late-list"
                                                    : "node-left";
    for (const Process process : member.view) {
      if (Has(members, NodeOfProcess(process))) continue;
      Find(at, "group.ghost/" + how,
           "lists a process on " + NameOf(process) +
               " as a member of the CPG group, although that node is not in the cluster",
           process);
    }
  }

  void OnLeave(GroupMember& member, const ClusterEvent& event) {
    const Process gone = event.As<ev::Left>().process;
    member.last.erase(gone);
    if (!member.stretches.empty()) member.stretches.back().left.insert(gone);
    if (member.view.erase(gone) != 0) return;
    const bool synchronises = std::ranges::any_of(rings_[event.node], [&](const auto& ring) {
      return ring.second >= member.synchronised_at && ring.second <= event.at + kLogDelay;
    });
    const bool is_settled = !synchronises && cluster_[event.node].synchronised == Phase::kReady;
    Find(event, is_settled ? "group.leave/settled" : "group.leave",
         "is notified that a process on " + NameOf(gone) +
             " left the CPG group, although that process was not in the group",
         gone);
  }

  [[nodiscard]] bool WasInterrupted(Nanos until) const {
    return recoveries_.interrupted_at() <= until + kLogDelay;
  }

  // Whether one of the two nodes was in a membership without the other. What `one` gets at `from`
  // can be as old as its ring, so the time counts from when that ring began.
  bool WereApart(int one, int other, Nanos from, Nanos to) {
    std::optional<Nanos> began;
    for (const auto& [ring, at] : rings_[one]) {
      if (at <= from) began = std::max(began.value_or(at), at);
    }
    from = began.value_or(from);
    const auto alone = [&](int node, int without) {
      return std::ranges::any_of(rings_[node], [&](const auto& ring) {
        return ring.second > from && ring.second <= to && !rings_[without].contains(ring.first);
      });
    };
    return alone(one, other) || alone(other, one);
  }

  // The end of the id for a message that `node` has missed, though `with` has sent or got it. Each
  // known defect that loses messages has its own signs (findings.md, "What an id needs").
  std::string CauseOfLoss(Message message, int node, int with, Nanos from, Nanos to) {
    // A living sender gets its own messages, so some process must have got each of them.
    const bool is_unheard = !delivered_.contains(message);
    const auto end = ended_.find(message.first);
    const int sender = NodeOfProcess(message.first);
    // A recovery that ended early is a certain sign, so "old-count" replaces ids of unknown causes.
    const bool has_ended_early = recoveries_.HasEndedEarly(Only(node) | Only(with) | Only(sender),
                                                           from - kLogDelay, to + kLogDelay);
    if (is_unheard && (end == ended_.end() || end->second > to))
      return has_ended_early ? "old-count" : "nobody-got-it";
    if (WereApart(node, with, from, to)) {
      if (WasInterrupted(to)) return "were-apart";
      return has_ended_early ? "old-count" : "not-told";
    }
    // Search from the start of the run, because a daemon logs only the first fragment that it
    // drops, and can go on dropping in later memberships.
    bool drops_fragments = false;
    bool drops_unknown = false;
    for (const ClusterEvent& event : trace_.events) {
      if (event.at > to) continue;
      const auto* const got = event.If<ev::Got>();
      const bool is_over =
          got != nullptr
              ? event.node == node && NodeOfProcess(got->sender) == sender
              : event.kind == EventKind::kStart && (event.node == node || event.node == sender);
      if (is_over && event.at < from) drops_fragments = false;
      const auto* const says = event.If<ev::Says>();
      if (says == nullptr || event.node != node) continue;
      drops_fragments |= says->meaning == LogMeaning::kDropsFragment;
      drops_unknown |= says->meaning == LogMeaning::kDropsUnknownSender && event.at >= from;
    }
    if (drops_fragments) return "fragments";
    // "released-early" needs a sender that has left, because a member retransmits its messages.
    if (!is_unheard && WereApart(node, sender, from, to + kLogDelay) &&
        recoveries_.HasMissed(node, from, to + kLogDelay)) {
      return "released-early";
    }
    if (has_ended_early) return "old-count";
    // This sign comes last because it is weak: the log line names no sender, and is also correct
    // for a sender that has left.
    if (drops_unknown) return "unknown-sender";
    return is_unheard ? "nobody-got-it" : "together";
  }

  void OnMessage(GroupMember& member, const ClusterEvent& event) {
    const auto [sender, number, size] = event.As<ev::Got>();
    if (sender == member.self && size != 0) member.is_stuck_in_parts = false;
    int64_t& highest = member.highest[sender];
    if (number <= highest) {
      return Find(event, "group.once",
                  fmt::format("receives message {} from {} after message {}", number,
                              NameOf(sender), highest),
                  sender);
    }
    highest = number;
    const Delivered& delivered = delivered_.at({sender, number});
    member.got.push_back({&event, delivered.index});
    if (!member.stretches.empty()) member.stretches.back().got.emplace_back(sender, number);
    if (!member.view.contains(sender)) return;
    const auto last = member.last.find(sender);
    if (last != member.last.end() && number != last->second.first + 1) {
      const int64_t missing = last->second.first + 1;
      // Search from a little earlier, because a process can get the last message of a ring after
      // the daemon has logged the next ring.
      const Nanos from = last->second.second - kLogDelay;
      Find(
          event,
          "group.gap/" +
              CauseOfLoss({sender, missing}, event.node, NodeOfProcess(sender), from, event.at),
          fmt::format("does not receive {} from {}, and was not notified that the sender had left",
                      missing == number - 1 ? fmt::format("message {}", missing)
                                            : fmt::format("messages {} to {}", missing, number - 1),
                      NameOf(sender)),
          sender);
    }
    member.last[sender] = {number, delivered.at};
  }

  [[nodiscard]] Positions PositionsAt(const GroupMember& member) const {
    Positions places(delivered_.size());
    for (size_t i = 0; i < member.got.size(); ++i) places[member.got[i].message] = i + 1;
    return places;
  }

  void CompareOrders(const GroupMember& one, const Positions& places, const GroupMember& other) {
    size_t reached = 0;
    for (const auto& [event, message] : other.got) {
      const size_t place = places[message];
      if (place != 0 && place < std::exchange(reached, place)) {
        return Find(*event, "group.order",
                    "receives messages in a different order than " + NameOf(one.self), one.self);
      }
    }
  }

  // How many messages of each stretch came before the two processes were together in it. Nothing:
  // they did not begin it together.
  static std::optional<std::pair<size_t, size_t>> OffsetsOfCommonStart(const Stretch& mine,
                                                                       Process me,
                                                                       const Stretch& theirs,
                                                                       Process they) {
    if (mine.ring && theirs.ring) {
      return mine.ring == theirs.ring ? std::optional(std::pair<size_t, size_t>()) : std::nullopt;
    }
    for (const Process later : {me, they}) {
      if (mine.joins.contains(later) && theirs.joins.contains(later)) {
        return std::pair(mine.joins.at(later), theirs.joins.at(later));
      }
    }
    return std::nullopt;
  }

  // The event with which two stretches end in the same way: the same next ring, or the end of the
  // run. Null: they do not.
  static const ClusterEvent* CommonEndEvent(const GroupMember& one, size_t i,
                                            const GroupMember& other, size_t j) {
    const bool is_last = i + 1 == one.stretches.size();
    if (is_last != (j + 1 == other.stretches.size())) return nullptr;
    if (is_last) return one.nodes == other.nodes && other.calm != nullptr ? one.calm : nullptr;
    const Stretch& next = one.stretches[i + 1];
    return next.ring && next.ring == other.stretches[j + 1].ring ? next.begin : nullptr;
  }

  // Whether the process certainly came into the member's group after its end, which is a known
  // defect. The opposite is not certain if the end is unknown, or came at the same instant.
  [[nodiscard]] bool WasAddedAfterItsEnd(const GroupMember& member, Process process) const {
    return ended_.contains(process) && member.added.contains(process) &&
           member.added.at(process) > ended_.at(process);
  }

  void CompareStretches(const GroupMember& one, const GroupMember& other) {
    for (size_t i = 0; i < one.stretches.size(); ++i) {
      for (size_t j = 0; j < other.stretches.size(); ++j) {
        const Stretch& mine = one.stretches[i];
        const Stretch& theirs = other.stretches[j];
        const auto begin = OffsetsOfCommonStart(mine, one.self, theirs, other.self);
        const ClusterEvent* const end = CommonEndEvent(one, i, other, j);
        if (!begin || end == nullptr || mine.left.contains(other.self) ||
            theirs.left.contains(one.self)) {
          continue;
        }
        const auto my_part = std::span(mine.got).subspan(begin->first);
        const auto their_part = std::span(theirs.got).subspan(begin->second);
        if (std::ranges::equal(my_part, their_part)) continue;
        const std::set<Message> my_messages(my_part.begin(), my_part.end());
        const std::set<Message> their_messages(their_part.begin(), their_part.end());
        std::vector<Message> odd;
        std::ranges::set_symmetric_difference(my_messages, their_messages, std::back_inserter(odd));
        for (const Message& message : odd) {
          const GroupMember& with = my_messages.contains(message) ? one : other;
          const GroupMember& without = my_messages.contains(message) ? other : one;
          // Skip a sender's newest messages, which may be in transit. group.flow judges those.
          const auto newest = without.highest.find(message.first);
          const bool overtaken = newest != without.highest.end() && newest->second > message.second;
          if (end == one.calm && !overtaken) continue;
          // Only a sender's first message can have begun before the two processes were together.
          const auto shown = my_messages.contains(message) ? my_part : their_part;
          const bool is_first =
              *std::ranges::find(shown, message.first, &Message::first) == message;
          const std::string how =
              is_first && delivered_.at(message).is_in_parts ? "in-parts"
              : WasAddedAfterItsEnd(with, message.first)
                  ? "ended"
                  : CauseOfLoss(message, NodeOfProcess(without.self), NodeOfProcess(with.self),
                                std::min(mine.begin->at, theirs.begin->at), end->at);
          Find({end->at, NodeOfProcess(one.self)}, "group.same/" + how,
               fmt::format("went through the same memberships as {}, but only {} received message "
                           "{} from {}",
                           NameOf(other.self), NameOf(with.self), message.second,
                           NameOf(message.first)),
               other.self);
          break;
        }
      }
    }
  }

  void JudgeEnd(const ClusterEvent& calm) {
    for (const auto& [node, member] : living_) {
      const TimeAndNode at = {calm.at, node};
      member->calm = &calm;
      member->nodes = cluster_[node].quorum().members;
      ReportProcessesOfAbsentNodes(at, *member, member->nodes);
      for (const Process process : member->view) {
        const int home = NodeOfProcess(process);
        if (Has(member->nodes, home) &&
            (!living_.contains(home) || living_[home]->self != process)) {
          // The known defect adds a process after its end. One added earlier gets another id.
          const bool stayed = ended_.contains(process) && member->added[process] < ended_[process];
          Find(at, stayed ? "group.ghost/never-left" : "group.ghost/ended",
               "still lists a process on " + NameOf(process) +
                   " in the CPG group after that process exited",
               process);
        }
      }
      for (const auto& [home, other] : living_) {
        if (Has(member->nodes, home)) JudgeMember(at, *member, *other);
      }
    }
  }

  void JudgeMember(TimeAndNode at, GroupMember& member, const GroupMember& other) {
    const std::string name = NameOf(other.self);
    if (!member.view.contains(other.self)) {
      Find(at, "group.absent",
           "does not list the test process on " + name +
               " in the CPG group, although that node is in the cluster",
           other.self);
    } else if (other.last_said == 0 && other.view.contains(other.self)) {
      Find(at, other.is_stuck_in_parts ? "group.flow/in-parts" : "group.flow/refused",
           "corosync on " + name + " no longer accepts CPG messages", other.self);
    } else if (member.listened && member.highest[other.self] < other.last_said) {
      Find(at, "group.flow/lost", "never receives the last message from " + name, other.self);
    }
  }

  const ClusterTrace& trace_;
  const RecoveryLog& recoveries_;
  Verdicts& verdicts_;
  ObservedCluster cluster_;  // not shared, because this judge rereads the trace after the run
  std::map<Message, Delivered> delivered_;
  std::map<int, std::map<std::string, Nanos>> rings_;  // when each daemon has logged each ring
  std::map<Process, Nanos> ended_;
  std::deque<GroupMember> members_;
  std::map<int, GroupMember*> living_;
};

}  // namespace

void JudgeGroup(const ClusterTrace& trace, const RecoveryLog& recoveries, Verdicts& verdicts) {
  GroupJudge(trace, recoveries, verdicts).Run();
}

}  // namespace cluster
}  // namespace cmapsim
