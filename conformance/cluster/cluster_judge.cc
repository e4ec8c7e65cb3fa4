#include "conformance/cluster/cluster_judge.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/verdicts.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/host_calls.h"

namespace cmapsim::inline cluster {
namespace {

struct NodeState {
  bool runs = false;
  bool stops = false;
  NodeSet reach = 0;
  Nanos held_until = 0;
  Phase phase = Phase::kNone;
  Nanos phase_at = 0;
  std::string assertion = {};
  // What it tells its clients. 0: nothing is known.
  NodeSet members = 0;
  bool quorate = false;
  Nanos since = 0;
  std::optional<NodeSet> cmap = {};
};

class NodesJudge {
 public:
  NodesJudge(const ClusterPlan& plan, const ClusterRules& rules, const ClusterTrace& trace,
             Verdicts& verdicts)
      : plan_(plan), rules_(rules), trace_(trace), verdicts_(verdicts) {}

  void Run() {
    for (const ClusterEvent& event : trace_.events) {
      if (event.kind == Happening::kGot) continue;
      LookForSplit(event.at);
      if (event.node == kNoNode) {
        OfCluster(event);
      } else {
        OfNode(event, At(event.node));
      }
      if (event.kind == Happening::kQuorum) LookForSplit(event.at);
    }
    for (const auto& [command, output] : awaited_) {
      const auto [node, source, index] = command;
      verdicts_.Find({trace_.events.back().at, node}, "command.expected/ends",
                     Quoted(CommandOf(source, index)) + " does not end");
    }
  }

 private:
  using Command = std::tuple<int, Source, size_t>;

  NodeState& At(int node) { return nodes_.at(static_cast<size_t>(node)); }
  [[nodiscard]] NodeSet Running() const {
    NodeSet running = 0;
    for (int i = 0; i < plan_.size(); ++i) {
      running |= nodes_[static_cast<size_t>(i)].runs ? Only(i) : 0;
    }
    return running;
  }
  [[nodiscard]] std::string WithOptions(const std::string& clause) const {
    return rules_.options.empty() ? clause : clause + "/" + rules_.options;
  }

  // A node that was cut off or stood still needs time to notice it. So a part counts when it is
  // just what its node reaches, or when it has lasted longer than noticing takes.
  void LookForSplit(Nanos now) {
    const NodeSet running = Running();
    for (int i = 0; i < plan_.size(); ++i) {
      for (int j = i + 1; j < plan_.size(); ++j) {
        const NodeState& one = At(i);
        const NodeState& other = At(j);
        if (!one.quorate || !other.quorate || (one.members & other.members) != 0) continue;
        const Nanos begin = std::max({one.since, other.since, one.held_until, other.held_until});
        const bool real =
            one.members == (one.reach & running) && other.members == (other.reach & running);
        if (now < begin + (real ? 0 : 2 * rules_.timing.detect)) continue;
        const std::string text = "two parts are quorate: " + trace_.NamesOf(one.members) + " | " +
                                 trace_.NamesOf(other.members);
        if (rules_.may_split.empty()) {
          verdicts_.Find({now}, WithOptions("quorum.split"), text, one.members | other.members);
        } else {
          verdicts_.Remark({now}, text + "; " + rules_.may_split);
        }
      }
    }
  }

  void OfCluster(const ClusterEvent& event) {
    switch (event.kind) {
      case Happening::kStep:
        return OnStep(static_cast<size_t>(event.number(0)));
      case Happening::kLook:
        for (NodeState& node : nodes_) node.cmap.reset();
        return;
      case Happening::kTwice: {
        const auto nodes = static_cast<NodeSet>(event.number(1));
        return verdicts_.Find(event, "resource.once",
                              plan_.once.at(static_cast<size_t>(event.number(0))) +
                                  " is on several nodes: " + trace_.NamesOf(nodes),
                              nodes);
      }
      case Happening::kStorm:
        awaited_.clear();
        return verdicts_.Find(event, "daemon.storm",
                              fmt::format("{} datagrams in one second", event.number(0)));
      case Happening::kUnjudged:
        return verdicts_.Remark(event, "the end is not judged: " + event.text);
      case Happening::kRestless:
        return JudgeUnrest(event);
      case Happening::kCalm:
        for (int i = 0; i < plan_.size(); ++i) {
          if (At(i).runs) JudgeCalm({event.at, i}, At(i));
        }
        return;
      default:
        return;
    }
  }

  void OfNode(const ClusterEvent& event, NodeState& node) {
    switch (event.kind) {
      case Happening::kStart:
        node = {.runs = true, .reach = node.reach, .held_until = node.held_until};
        return;
      case Happening::kStop:
        node.stops = true;
        return;
      case Happening::kKill:
        node = {.reach = node.reach};
        std::erase_if(awaited_,
                      [&](const auto& one) { return std::get<0>(one.first) == event.node; });
        return;
      case Happening::kEnd:
        JudgeEnding(event, node);
        node = {.reach = node.reach, .held_until = node.held_until};
        return;
      case Happening::kReach:
        node.reach = static_cast<NodeSet>(event.number(0));
        return;
      case Happening::kHeld:
        node.held_until = std::max(node.held_until, event.number(0));
        return;
      case Happening::kPhase:
        node.phase = static_cast<Phase>(event.number(0));
        node.phase_at = event.at;
        return;
      case Happening::kLog:
        if (event.text.find(": Assertion `") != std::string::npos) node.assertion = event.text;
        return;
      case Happening::kBlind:
      case Happening::kQuorum: {
        const std::pair view(event.number(0) != 0, static_cast<NodeSet>(event.number(1)));
        if (view != std::pair(node.quorate, node.members)) node.since = event.at;
        std::tie(node.quorate, node.members) = view;
        return;
      }
      case Happening::kCmap:
        node.cmap = static_cast<NodeSet>(event.number(0));
        return;
      case Happening::kSpins:
        return verdicts_.Find(event, "daemon.spin", "corosync never waits, though nothing happens");
      case Happening::kOutput:
      case Happening::kStatus:
        return OfCommand(event);
      default:
        return;
    }
  }

  void JudgeEnding(const ClusterEvent& event, const NodeState& node) {
    constexpr int kCrashes[] = {SIGSEGV, SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGTRAP};
    const auto status = static_cast<int>(event.number(0));
    if (!WIFSIGNALED(status) || std::ranges::count(kCrashes, WTERMSIG(status)) == 0) return;
    const std::string signal = SignalName(WTERMSIG(status));
    if (node.assertion.empty()) {
      return verdicts_.Find(event, "daemon.crash/" + signal + (node.stops ? "-at-stop" : ""),
                            "corosync crashes with " + signal);
    }
    // "corosync: FILE:LINE: FUNCTION: Assertion `...' failed." Builds differ in the line.
    const std::string before = node.assertion.substr(0, node.assertion.find(": Assertion `"));
    verdicts_.Find(event, "daemon.crash/" + before.substr(before.rfind(' ') + 1), node.assertion);
  }

  void JudgeUnrest(const ClusterEvent& event) {
    if (!rules_.must_merge) {
      return verdicts_.Remark(event, "the end is not judged: the nodes have different settings");
    }
    const NodeSet running = Running();
    const std::string late =
        FormatDuration(rules_.timing.patience / kSecond * kSecond) + " after the last trouble it ";
    // The first reason that any node has is the likely cause of the others.
    for (const std::string_view reason : {"stop", "forming", "sync", "apart"}) {
      for (int i = 0; i < plan_.size(); ++i) {
        const NodeState& node = At(i);
        const ClusterEvent at = {event.at, i};
        const bool moves = event.at - node.phase_at < 2 * rules_.timing.detect;
        if (!node.runs) continue;
        if (reason == "stop" && node.stops) {
          return verdicts_.Find(at, "daemon.hang/at-stop", late + "has not ended after SIGTERM");
        }
        if (reason == "forming" && (moves || node.phase < Phase::kMembership)) {
          const bool alone = (node.reach & running) == Only(i);
          return verdicts_.Find(at,
                                alone ? "members.return/forming-alone" : "members.return/forming",
                                late + "still forms memberships");
        }
        if (reason == "sync" && node.phase != Phase::kReady) {
          return verdicts_.Find(at, "members.return/synchronising", late + "still synchronises");
        }
        if (reason == "apart" && node.members != (node.reach & running)) {
          const bool more = (node.members & ~(node.reach & running)) != 0;
          return verdicts_.Find(at, more ? "members.return/stale" : "members.return/apart",
                                late + "has the members " + trace_.NamesOf(node.members) +
                                    ", but reaches " + trace_.NamesOf(node.reach & running));
        }
      }
    }
  }

  void JudgeCalm(const ClusterEvent& at, const NodeState& node) {
    const std::string members = trace_.NamesOf(node.members);
    if (!node.cmap) {
      verdicts_.Find(at, "daemon.hang/no-answer", "corosync does not answer a client of CMAP");
    } else if (*node.cmap != node.members) {
      verdicts_.Find(
          at, "members.cmap",
          "runtime.members has " + trace_.NamesOf(*node.cmap) + ", quorum has " + members);
    }
    const int first = std::countr_zero(node.members);
    if (rules_.one_verdict && first < plan_.size() && At(first).quorate != node.quorate) {
      return verdicts_.Find(at, WithOptions("quorum.agreed"),
                            "only some members of one part are quorate: " + members, node.members);
    }
    const bool most = 2 * std::popcount(node.members) > std::popcount(plan_.members());
    const bool whole = rules_.whole_quorate && node.members == plan_.members();
    if ((rules_.by_majority || whole) && node.quorate != most) {
      verdicts_.Find(at, WithOptions("quorum.majority"),
                     (node.quorate ? "is quorate with " : "is not quorate with ") + members);
    }
  }

  [[nodiscard]] const std::string& CommandOf(Source source, size_t index) const {
    return source == Source::kOracle ? plan_.oracles.at(index) : plan_.steps.at(index).text;
  }

  void OnStep(size_t index) {
    const ClusterStep& step = plan_.steps.at(index);
    if (step.prints.empty() && step.status < 0) return;
    for (int i = 0; i < plan_.size(); ++i) {
      if (Has(step.nodes, i)) awaited_[{i, Source::kStep, index}];
    }
  }

  void OfCommand(const ClusterEvent& event) {
    const auto source = static_cast<Source>(event.number(0));
    const auto index = static_cast<size_t>(event.number(1));
    if (source == Source::kOracle) awaited_[{event.node, source, index}];
    const auto found = awaited_.find({event.node, source, index});
    if (found == awaited_.end()) return;
    if (event.kind == Happening::kOutput) {
      found->second += event.text + "\n";
      return;
    }
    const ClusterStep wanted =
        source == Source::kStep ? plan_.steps[index] : ClusterStep{.status = 0};
    const std::string command = Quoted(CommandOf(source, index));
    const std::string id =
        source == Source::kStep ? "command.expected/step" : "command.expected/oracle";
    if (found->second.find(wanted.prints) == std::string::npos) {
      verdicts_.Find(event, id, command + " does not print " + Quoted(wanted.prints));
    } else if (wanted.status >= 0 && event.number(2) != wanted.status) {
      verdicts_.Find(
          event, id,
          fmt::format("{} ends with status {}, not {}", command, event.number(2), wanted.status));
    }
    awaited_.erase(found);
  }

  const ClusterPlan& plan_;
  const ClusterRules& rules_;
  const ClusterTrace& trace_;
  Verdicts& verdicts_;
  std::vector<NodeState> nodes_ = std::vector<NodeState>(plan_.nodes.size());
  std::map<Command, std::string> awaited_;  // with their output so far
};

}  // namespace

void JudgeCluster(const ClusterPlan& plan, const ClusterRules& rules, const std::string& ending,
                  ClusterTrace& trace) {
  Verdicts verdicts;
  NodesJudge(plan, rules, trace, verdicts).Run();
  if (plan.talk != Talk::kNone) JudgeGroup(trace, verdicts);
  if (ending != "exit 0") {
    verdicts.Find({trace.events.empty() ? 0 : trace.events.back().at}, "run.ends",
                  "the world ends with " + ending);
  }
  for (ClusterEvent& event : verdicts.Take()) {
    const std::string id = event.text.substr(0, event.text.find(' '));
    const auto allows = [&](const std::string& glob) { return MatchesId(glob, id); };
    if (event.kind == Happening::kFinding && std::ranges::any_of(plan.allow, allows)) {
      event = {event.at, event.node, Happening::kRemark, {}, "allowed: " + event.text};
    }
    trace.events.push_back(std::move(event));
  }
  std::ranges::stable_sort(trace.events, {}, &ClusterEvent::at);
}

}  // namespace cmapsim::inline cluster
