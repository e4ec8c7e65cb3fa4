#include "conformance/cluster/judge/verdicts.h"

#include <signal.h>

#include "conformance/cluster/judge/spec/clauses.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace cluster {

void Verdicts::Find(TimeAndNode at, const std::string& id, const std::string& text, NodeSet nodes,
                    const std::vector<std::string>& report) {
  if (IsSuspended(ClauseOfId(id)) || !ids_.insert(id).second) return;
  if (std::ranges::any_of(allowed_, [&](auto& glob) { return MatchesId(glob.text, id); })) {
    events_.emplace_back(at, ev::Allowed{id, "allowed: " + id + " " + text});
  } else if (const auto doubt = doubts_.find(ClauseOfId(id)); doubt != doubts_.end()) {
    return LeaveOut(at, NotJudgedReason::kAsked, std::string(doubt->first), id + " (" + text + ")",
                    doubt->second);
  } else {
    events_.emplace_back(at,
                         ev::Finding{at.node == kNoNode ? nodes : nodes | Only(at.node), id, text});
  }
  for (const std::string& line : report) events_.emplace_back(at, ev::Report{.line = line});
}

void Verdicts::FindIn(const StackOwner& owner, TimeAndNode at, std::string id, std::string text,
                      bool names_function, const std::vector<std::string>& report) {
  constexpr size_t kLongestFunction = 80;
  const int node = stacks_.contains({at.node, owner}) ? at.node : kNoNode;
  const auto [stack, is_cause, process, who] = std::exchange(stacks_[{node, owner}], {});
  if (const std::string function = stack.Function();
      names_function && is_cause && !function.empty())
    id += "/" + WordForId(function).substr(0, kLongestFunction);
  if (IsSuspended(ClauseOfId(id)) || ids_.contains(id)) return;
  if (const std::string place = PlaceOf(stack); !place.empty())
    text += (node == kNoNode       ? "; " + who + " is in "
             : stack.has_left_main ? ", returned by "
                                   : ", in ") +
            place;
  Find(at, id, text, 0, report);
  if (process != 0)
    events_.emplace_back(at,
                         ev::Report{true, process, who + ", process " + std::to_string(process)});
  for (const std::string& line : LinesOf(stack))
    events_.emplace_back(at, ev::Report{true, 0, line});
}

void Verdicts::AddOnce(const ClusterEvent& event) {
  ClusterEvent anywhere = event;
  static_cast<TimeAndNode&>(anywhere) = {};
  if (noted_.insert(FormatEvent(anywhere)).second) events_.push_back(event);
}

void Verdicts::Suspend(Nanos at, const std::string& clauses, const std::string& why,
                       const std::string& what) {
  const size_t before = suspended_.size();
  for (const ClusterClause& clause : ClusterClauses()) {
    if (NamesClause(clauses, clause.id)) suspended_.insert(clause.id);
  }
  if (suspended_.size() == before) return;
  LeaveOut({at}, what.empty() ? NotJudgedReason::kInapplicable : NotJudgedReason::kPartial, clauses,
           what, why);
}

void Verdicts::Doubt(std::string_view clauses, const std::string& why) {
  for (const ClusterClause& clause : ClusterClauses()) {
    if (NamesClause(clauses, clause.id)) doubts_.emplace(clause.id, why);
  }
}

bool AffectsLog(const ev::Effect& done) {
  return done.key.starts_with("logging.") &&
         (done.key.ends_with(".to_stderr") || done.key.ends_with(".logfile_priority") ||
          done.key.starts_with("logging.logger_subsys."));
}

bool AffectsVotes(const ev::Effect& done) {
  const std::string_view name = done.key.starts_with("nodelist.") ? NameOfSetting(done.key) : "";
  return done.effect == CommandEffect::kSetsVotes || done.effect == CommandEffect::kUsesSockets ||
         done.key.starts_with("quorum.") || name == "quorum_votes" || name == "nodeid" ||
         name == "ring0_addr";
}

bool EditsQuorumOption(const ev::Effect& done) {
  return done.effect == CommandEffect::kEditsSetting && SectionOfSetting(done.key) == "quorum";
}

bool AsksDaemonToEnd(const ev::Effect& done) {
  return done.effect == CommandEffect::kEndsDaemon || done.signal == SIGTERM ||
         done.signal == SIGINT || done.signal == SIGQUIT || done.signal == SIGKILL;
}

std::string SentenceOfEffect(const ev::Effect& done) {
  using enum CommandEffect;
  if (done.effect == kUsesSockets)
    return "cmapsim cannot observe the requests that a command sends over the socket transport";
  if (done.effect == kSignalsDaemon)
    return "a command sent " + SignalName(done.signal) + " to corosync";
  if (done.effect == kWritesDisk) return "a command wrote to a shared disk";
  if (done.effect == kStartsDaemon) return "a command started corosync";
  return "the plan changed " + (done.effect == kSetsVotes ? "the votes" : done.key);
}

}  // namespace cluster
}  // namespace cmapsim
