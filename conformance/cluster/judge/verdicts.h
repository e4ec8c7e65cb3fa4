// What the judges of a cluster share. Each takes the events one by one, and adds to the verdicts.
#pragma once

#include <algorithm>
#include <cctype>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/cluster/cluster_trace.h"
#include "conformance/cluster/judge/missing_program.h"
#include "conformance/cluster/judge/recovery_log.h"
#include "conformance/cluster/plan_source.h"
#include "conformance/cluster/settings.h"
#include "conformance/search/findings/call_frames.h"

namespace cmapsim {
inline namespace cluster {

// Why the rest of a run cannot be judged: a mistake in the plan, or a missing piece.
struct ClusterTrouble {
  std::string line;
  std::string details = {};  // whole lines, such as those of a daemon's log
};

// The name of the program of each node's daemon, whatever its file is called.
inline constexpr char kDaemonProgram[] = "corosync";

// In place of a program's name: the process of a command that has exited with this status.
[[nodiscard]] inline std::string FailureOfCommand(int64_t source, int64_t index, int64_t status) {
  return std::to_string(source) + "/" + std::to_string(index) + "/" + std::to_string(status);
}
// Likewise, with kNoNode: the process that has made the world end, and a daemon that is blocked.
inline constexpr char kEndOfWorld[] = "/end";
inline constexpr char kBlockedDaemon[] = "/blocked";

struct KeptStack {
  CallStack stack;
  bool is_cause = false;  // its function has caused a crash, and no other process sent the signal
  int process = 0;        // 0: the finding says which it is
  std::string who = {};   // "client on alpha"
};

// Collects what the judges find in one trace: each id once.
class Verdicts {
 public:
  // `at`: the event that shows it. `report`: lines of the daemon that belong to it.
  void Find(const ClusterEvent& at, const std::string& id, const std::string& text,
            NodeSet nodes = 0, const std::vector<std::string>& report = {}) {
    if (!ids_.insert(id).second) return;
    if (at.node != kNoNode) nodes |= Only(at.node);
    events_.push_back({at.at, at.node, EventKind::kFinding, {AsNumber(nodes)}, id + " " + text});
    for (const std::string& line : report) {
      events_.push_back({at.at, at.node, EventKind::kReport, {}, line});
    }
  }
  // The next FindIn for this program and node is about this stack.
  void KeepStack(int node, const std::string& program, KeptStack stack) {
    stacks_[{node, program}] = std::move(stack);
  }
  void DropStack(int node, const std::string& program) { stacks_.erase({node, program}); }
  // As Find, with the place in the program's source. `names_function`: the id gets that of a crash.
  void FindIn(const std::string& program, const ClusterEvent& at, std::string id, std::string text,
              bool names_function = false, const std::vector<std::string>& report = {});
  void Remark(const ClusterEvent& at, const std::string& text) {
    if (ids_.insert(text).second) events_.push_back({at.at, at.node, EventKind::kRemark, {}, text});
  }
  void LeaveOut(const ClusterEvent& at, std::string_view what, const std::string& why) {
    Remark(at, std::string(what).append(kNotJudged).append(why));
  }
  // The run ends here.
  void GiveUp(ClusterTrouble trouble) {
    if (!trouble_) trouble_ = std::move(trouble);
  }

  [[nodiscard]] bool HasClause(const std::string& clause) const {
    const auto found = ids_.lower_bound(clause);
    return found != ids_.end() && found->starts_with(clause);
  }
  [[nodiscard]] const std::optional<ClusterTrouble>& trouble() const { return trouble_; }
  // Those since the last call.
  [[nodiscard]] std::vector<ClusterEvent> Take() { return std::exchange(events_, {}); }

 private:
  std::map<std::pair<int, std::string>, KeptStack> stacks_;
  std::set<std::string> ids_;
  std::vector<ClusterEvent> events_;
  std::optional<ClusterTrouble> trouble_;
};

// What a run is judged by.
struct ClusterCase {
  ClusterPlan plan;
  ClusterRules rules;
  PlanSource source = {};
  std::vector<std::string> files = {};    // the corosync.conf with which each node begins
  int own_lines = 0;                      // of those, how many are from the plan's `configuration`
  std::vector<std::string> secrets = {};  // of the CIB
  std::map<std::string, std::string> constraints = {};  // ConstraintsByResource
  ScriptReader read_script = [](const std::string&) { return std::nullopt; };
};

class EventJudge {
 public:
  virtual ~EventJudge() = default;
  virtual void Take(const ClusterEvent& event) = 0;
  // No more events come. `whole`: the first process has come to the end of the plan.
  virtual void Finish(Nanos now, bool whole) = 0;
};

// Quorum and members (members_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeMembersJudge(const ClusterCase& judged,
                                                           const ClusterTrace& trace,
                                                           const RecoveryLog& recoveries,
                                                           Verdicts& verdicts);
// Each membership by the model of votequorum(5) (votequorum/votes_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeVotesJudge(const ClusterCase& judged,
                                                         const ClusterTrace& trace,
                                                         Verdicts& verdicts);
// When memberships change, and how soon (time/time_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeTimeJudge(const ClusterCase& judged,
                                                        const ClusterTrace& trace,
                                                        const RecoveryLog& recoveries,
                                                        Verdicts& verdicts);
// What the daemons log and refuse, and how they end (daemon_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeDaemonJudge(const ClusterCase& judged,
                                                          Verdicts& verdicts);
// Programs, oracles and `run` (command_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeCommandJudge(const ClusterCase& judged,
                                                           Verdicts& verdicts);
// The answers that a step `call` expects (call_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeCallJudge(const ClusterCase& judged,
                                                        Verdicts& verdicts);
// The keys after a reload (reload_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeReloadJudge(const ClusterCase& judged,
                                                          Verdicts& verdicts);
// Who is fenced or reset, and how often (stack/power_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakePowerJudge(const ClusterCase& judged,
                                                         const ClusterTrace& trace,
                                                         Verdicts& verdicts);
// Where the resources run, and whether pacemaker gets its fencing done (stack/resource_judge.cc).
[[nodiscard]] std::unique_ptr<EventJudge> MakeResourceJudge(const ClusterCase& judged,
                                                            const ClusterTrace& trace,
                                                            Verdicts& verdicts);
// What the processes of the group have heard (group_judge.cc). It needs the whole trace.
void JudgeGroup(const ClusterTrace& trace, const RecoveryLog& recoveries, Verdicts& verdicts);

// A client can notice what a daemon does before the first process has read it in the log. So the
// verdict on the client waits this long.
inline constexpr Nanos kLogDelay = 100 * kMillisecond;

// The text as a part of an id, which also names files.
[[nodiscard]] inline std::string WordForId(std::string_view text) {
  std::string word(text);
  std::ranges::replace_if(
      word, [](unsigned char c) { return std::isalnum(c) == 0 && c != '_' && c != '.'; }, '-');
  return word;
}

}  // namespace cluster
}  // namespace cmapsim
