// A cluster whose events a test makes up. It has formed at 0 s, and nobody talks in its group.
//
//   MadeUpCluster(3, "quorum.two_node: 1").Ring(2, "ab", true).Ids("quorum.")
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/cluster_judge.h"
#include "conformance/cluster/judge/results/clause_results.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/plan/plan_text.h"

namespace cmapsim {
inline namespace cluster {

// Nodes are the letters from "a" on, and times are seconds.
class MadeUpCluster {
 public:
  // `settings`: as in the map of a plan's `corosync`. `more`: other fields of the plan, `talk`
  // first.
  MadeUpCluster(int nodes, const std::string& settings, const std::string& more = "") {
    std::string names;
    for (int i = 0; i < nodes; ++i) {
      all_ += static_cast<char>('a' + i);
      names.append(i == 0 ? "" : ", ").push_back(all_.back());
      file_ += "node {\nnodeid: " + std::to_string(i + 1) + "\n}\n";
    }
    plan_ = "cmapsim: 1\nnodes: [" + names + "]\n" +
            (more.starts_with("talk:") ? "" : "talk: none\n") + more +
            (settings.empty() ? "" : "\ncorosync: {" + settings + "}") + "\nsteps:\n";
    Reach(0, all_).Event(0, all_, ev::Start()).Ring(0, all_, true);
    Event(0, "a", ev::Coordinator{true}).OfAll(0, ev::Formed());
  }

  MadeUpCluster& Event(double at, std::string_view nodes, const auto& fields) {
    for (const char node : nodes) Add({{Instant(at), node - 'a'}, fields});
    return *this;
  }
  MadeUpCluster& OfAll(double at, const auto& fields) { return Add({{Instant(at)}, fields}); }
  MadeUpCluster& Step(double at, const std::string& step) {
    plan_ += "  - {" + step + "}\n";
    return OfAll(at, ev::Step{steps_++});
  }
  MadeUpCluster& Reach(double at, std::string_view part) {
    return Event(at, part, ev::Reach{SetOf(part)});
  }
  MadeUpCluster& Enter(double at, std::string_view nodes, Phase phase) {
    return Event(at, nodes, ev::Phase{phase});
  }
  // A whole change of membership.
  MadeUpCluster& Ring(double at, std::string_view members, bool quorate) {
    Enter(at, members, Phase::kGather).Enter(at, members, Phase::kMembership);
    Event(at, members, ev::Quorum{quorate, SetOf(members)});
    return Enter(at, members, Phase::kReady);
  }
  MadeUpCluster& Kill(double at, const std::string& node) {
    return Step(at, "kill: " + node).Event(at, node, ev::Kill());
  }

  // The judged trace of a run that ends at `end`.
  ClusterTrace Judged(double end) const {
    const auto plan = ParseClusterPlan(plan_ + "  - {heal: all}\n", "a.yaml", {});
    EXPECT_TRUE(plan) << plan.error();
    const std::string file =
        "nodelist {\n" + file_ + "}\nquorum {\nprovider: corosync_votequorum\n}\n" + plan->corosync;
    ClusterJudge judge({*plan, RulesOf(*plan, file), {}, std::vector(all_.size(), file)});
    judge.Read(events_ + FormatEvent({{Instant(end)}, ev::Unjudged()}));
    judge.Finish(RunEnding::Parse("exit 0"));
    ClusterTrace trace = judge.trace();
    std::ranges::stable_sort(trace.events, {}, &ClusterEvent::at);
    // Check that users can name each id that a judge makes.
    for (const ev::Finding& finding : trace.findings())
      EXPECT_TRUE(CheckIdGlob(finding.id, &*plan)) << finding.id << " is not in finding_ids.cc";
    return trace;
  }
  // The ids of the findings that start with `begin`, separated by spaces.
  std::string Ids(std::string_view begin, double end = 1000) const {
    std::string ids;
    for (const ev::Finding& finding : Judged(end).findings()) {
      if (finding.id.starts_with(begin)) ids += (ids.empty() ? "" : " ") + finding.id;
    }
    return ids;
  }
  // The result as `cluster --clause=CLAUSE` prints it, without the clause's id.
  std::string ResultOf(const std::string& clause) const {
    ClusterTrace trace = Judged(1000);
    // Drop the omission that is recorded because Judged ends each run with ev::Unjudged.
    std::erase_if(trace.events, [](const ClusterEvent& event) {
      return event.kind == EventKind::kLeftOut && event.As<ev::LeftOut>().why.empty();
    });
    return FormatClauseResults(ResultsOfClauses(trace, clause)).at(0).substr(clause.size() + 2);
  }

 private:
  static Nanos Instant(double seconds) { return static_cast<Nanos>(seconds * 1000) * kMillisecond; }
  static NodeSet SetOf(std::string_view nodes) {
    NodeSet set = 0;
    for (const char node : nodes) set |= Only(node - 'a');
    return set;
  }
  MadeUpCluster& Add(const ClusterEvent& event) {
    events_ += FormatEvent(event);
    return *this;
  }

  std::string all_;
  std::string plan_;
  std::string file_;
  std::string events_;
  size_t steps_ = 0;
};

}  // namespace cluster
}  // namespace cmapsim
