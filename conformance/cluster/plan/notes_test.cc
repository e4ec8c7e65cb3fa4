// Settings and cuts as people write them: their effect, and the notes on them.
#include "conformance/cluster/plan/notes.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/cluster/plan/plan_text.h"
#include "sim/world/corosync/configuration.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Lines = std::vector<std::string>;

ClusterPlan PlanOf(const std::string& text, PlanSource* source = nullptr) {
  const auto plan = ParseClusterPlan("cmapsim: 1\nnodes: [a, b, c, d]\n" + text, "p", {}, source);
  EXPECT_TRUE(plan) << plan.error() << "\n" << text;
  return plan.value_or(ClusterPlan());
}

// All notes on the plan, one on each line.
std::string NotesOn(const std::string& text) {
  PlanSource source;
  const ClusterPlan plan = PlanOf(text, &source);
  const std::string first = ClusterConfigurationOf({"a", "b", "c", "d"}, plan.rings, "");
  std::string all;
  const auto is_new = [](const std::string& key) { return key == "totem.newer"; };
  for (const Lines& notes :
       {NotesOnSettings(source, is_new), NotesOnCuts(plan, source),
        NotesOnNodelist(plan, source, first), NotesOnFields(plan, source, /*gets_steps=*/false)}) {
    for (const std::string& note : notes) all += note + "\n";
  }
  return all;
}

TEST(ClusterNotes, NameStepsThatMistakeTheNodelist) {
  EXPECT_EQ(NotesOn("steps:\n- remove: b\n- start: all\n- add: b\n- start: b"), "");
  EXPECT_EQ(NotesOn("steps:\n- add: b"),
            "p:4: b is already in the nodelist; declare it with `listed: false` to omit it from "
            "the initial nodelist\n");
  EXPECT_EQ(NotesOn("steps:\n- remove: b\n- start: [a, b]"),
            "p:5: b is not in the nodelist, so it does not start; use the `add` step\n");
}

TEST(ClusterNotes, NameSettingsThatAreOverridden) {
  const std::string given = "logging {\nto_syslog: yes\nto_stderr: yes\n}\n";
  EXPECT_EQ(NotesOnOverridden(given, given + "logging {\nto_stderr: yes\n}\n"), Lines());
  EXPECT_EQ(NotesOnOverridden(given, given + ContainmentSections("/a")),
            Lines{"some settings are overridden: cmapsim sets logging.to_syslog to no"});
}

TEST(ClusterNotes, NameAReloadThatReplacesANode) {
  const auto reload = [](const std::string& node) {
    return NotesOn("steps:\n- reload: {nodelist: {node: {" + node + "}}}");
  };
  EXPECT_TRUE(reload("name: new, nodeid: 9").starts_with("p:4: a is overwritten by this `node`"));
  EXPECT_NE(reload("ring0_addr: 10.0.0.9").find("the `add` step"), std::string::npos);
  EXPECT_NE(reload("nodeid: 9"), "");
  EXPECT_EQ(reload("nodeid: 1, ring0_addr: 10.0.0.1, quorum_votes: 2"), "");
  EXPECT_EQ(reload("ring0_addr: 10.0.0.1, ring1_addr: 10.0.1.1"), "");
  EXPECT_TRUE(NotesOn("steps:\n- reload: {nodelist.node.3.nodeid: 9}").starts_with("p:4: d is"));
  EXPECT_EQ(reload("name: a, quorum_votes: 2"), "");
  EXPECT_EQ(reload("quorum_votes: 2"), "");
}

TEST(ClusterSettings, MayBeTextsMapsOrDotted) {
  for (const std::string form :
       {R"("totem {\ntoken: 9\n}")", "{totem: {token: 9}}", "{totem.token: 9}", "'totem.token: 9'",
        "[totem.token: 9]", "\n  totem:\n    token: 9"}) {
    EXPECT_EQ(PlanOf("corosync: " + form).corosync, "totem {\ntoken: 9\n}\n") << form;
    EXPECT_EQ(NotesOn("corosync: " + form), "");
  }
  const auto text = [](const std::string& form) { return PlanOf("corosync: " + form).corosync; };
  EXPECT_EQ(text("{quorum: {two_node: true, auto_tie_breaker_node: [1, 2]}}"),
            "quorum {\ntwo_node: 1\nauto_tie_breaker_node: 1 2\n}\n");
  const std::string link = "totem {\ninterface {\nlinknumber: 1\nttl: 2\n}\n}\n";
  EXPECT_EQ(text("{totem.interface.1.ttl: 2}"), link);
  EXPECT_EQ(text("{totem: {interface: [{linknumber: 1, ttl: 2}]}}"), link);
  EXPECT_EQ(text("{nodelist.node.1.quorum_votes: 2}"),
            "nodelist {\nnode {\n}\nnode {\nquorum_votes: 2\n}\n}\n");
}

TEST(ClusterSettings, GetANoteIfCorosyncWillIgnoreThem) {
  EXPECT_EQ(
      NotesOn("corosync: |\n  totem {\n    newer: 1\n    tokn: 1\n    two_node: 1\n  }"),
      "p:6: unknown corosync setting totem.tokn; did you mean totem.token?\np:7: totem.two_node "
      "has no effect, because it is in the wrong section; use quorum.two_node\n");
  EXPECT_EQ(NotesOn("steps:\n  - reload: {totm.token: 1}"),
            "p:4: totm.token has no effect, because it is in the wrong section; use totem.token\n");
}

TEST(ClusterCuts, AListOfListsIsAPartition) {
  const auto cut_links = [](const std::string& parts) {
    const ClusterStep step = PlanOf("steps: [{cut: " + parts + "}]").steps.at(0);
    std::string links;
    for (int from = 0; from < 4; ++from) {
      for (int to = from + 1; to < 4; ++to) {
        EXPECT_EQ(step.Concerns(from, to), step.Concerns(to, from));
        if (step.Concerns(from, to)) links += {"abcd"[from], "abcd"[to], ' '};
      }
    }
    return links;
  };
  EXPECT_EQ(cut_links("[[a], [b]]"), "ab ac ad bc bd ");
  EXPECT_EQ(cut_links("[[a, b], [c, d]]"), "ac ad bc bd ");
  EXPECT_EQ(cut_links("[[a, b], c, d]"), "ac ad bc bd cd ");
  EXPECT_EQ(cut_links("[[a, b], [b, c, d]]"), "ac ad ");
  EXPECT_EQ(cut_links("[[a, b]]"), cut_links("[a, b]"));
}

TEST(ClusterCuts, GetANoteIfTheyLastNoTime) {
  const std::pair<std::string, std::string> cases[] = {
      {"{after: 2s, cut: a}, {after: 2s, heal: all}", "is undone immediately"},
      {"{wait: 2s, cut: a}, {kill: b}, {after: 2s, heal: a}", "is undone immediately"},
      {"{cut: a}, {cut: b}", "is replaced immediately"}};
  for (const auto& [steps, note] : cases) {
    const std::string notes = NotesOn("steps: [" + steps + "]");
    EXPECT_TRUE(notes.starts_with("p:3: this cut " + note)) << steps << "\n" << notes;
  }
  for (const std::string steps :
       {"{cut: a}, {wait: 1ms, heal: all}", "{cut: a}, {when: gather, heal: all}",
        "{cut: all}, {heal: a}", "{cut: a}, {cut: b, and: c}", "{cut: a}, {wait: 1s, cut: b}",
        "{cut: a}, {settled: true, heal: all}", "{cut: a}, {measure: b}, {heal: all}"}) {
    EXPECT_EQ(NotesOn("steps: [" + steps + "]"), "") << steps;
  }
}

TEST(ClusterNotes, NameOtherFaultsOfLinksThatLastNoTime) {
  EXPECT_TRUE(NotesOn("steps: [{loss: 5%}, {heal: all}]").starts_with("p:3: this loss is undone"));
  EXPECT_TRUE(NotesOn("steps: [{down: a}, {heal: a}]").starts_with("p:3: this down is undone"));
  EXPECT_EQ(NotesOn("steps: [{loss: 5%}, {heal: a}]"), "");
  EXPECT_EQ(NotesOn("steps: [{down: a}, {heal: b}]"), "");
  EXPECT_EQ(NotesOn("steps: [{loss: 5%}, {wait: 1s, heal: all}]"), "");
}

TEST(ClusterNotes, NameFieldsThatNothingUses) {
  EXPECT_EQ(NotesOn("first: all"),
            "p: `first` has no effect: it lists every node that starts with the cluster\n");
  EXPECT_TRUE(NotesOn("boot: 5s\nsteps: [{kill: a}]").starts_with("p: `boot` has no effect"));
  EXPECT_EQ(NotesOn("hosts: [{name: h, later: true, programs: x}]"),
            "p: the fields of h have no effect: no step starts that node\n");
  for (const std::string right :
       {"first: a", "boot: 5s\nsteps: [{reset: a}]", "boot: 5s\nwatchdog: 9s",
        "hosts: [{name: h, later: true, programs: x}]\nsteps: [{start: h}]"}) {
    EXPECT_EQ(NotesOn(right), "") << right;
  }
}

TEST(ClusterNotes, NameSettingsThatSbdIgnores) {
  EXPECT_EQ(NotesOn("sbd:\n  SBD_DELAY_START: 1\n  SBD_WATCHDOG_TIMOUT: 30"),
            "p:5: unknown sbd variable SBD_WATCHDOG_TIMOUT; did you mean SBD_WATCHDOG_TIMEOUT?\n");
  EXPECT_TRUE(NotesOn("sbd: {msgwait: 40}").starts_with("p:3: `msgwait` and `watchdog` have no"));
  EXPECT_EQ(NotesOn("sbd: {msgwait: 40, SBD_DEVICE: /dev/sdb}"), "");
}

TEST(ClusterNotes, NameTheUsersStepsThatARunShowsToBeIdle) {
  PlanSource source;
  const ClusterPlan plan =
      PlanOf("steps:\n- heal: all\n- cut: a\n- {measure: a, rounds: 2}", &source);
  const auto notes = [&](std::initializer_list<int> steps) {
    ClusterTrace trace;
    for (const int step : steps) trace.events.push_back({{}, ev::NoEffect{step, false, "why"}});
    return NotesOnRun(plan, source, trace);
  };
  EXPECT_EQ(notes({0, 3}), Lines{"p:4: this heal step has no effect: why"});
  EXPECT_EQ(notes({0}), Lines()) << "it acts in the second round";
  EXPECT_EQ(notes({6}), Lines()) << "a search has added it";
}

TEST(ClusterNotes, NameTheLinesOfStepsThatHadToHappen) {
  const auto lines = [](const std::string& text, const std::vector<ClusterEvent>& events) {
    PlanSource source;
    const ClusterPlan plan = PlanOf(text, &source);
    ClusterTrace trace;
    trace.events = events;
    return LinesOfMissedSteps(plan, source, trace);
  };
  const ClusterEvent idle = {{}, ev::NoEffect{0, false, "why"}};
  const std::set<int> first = {4};
  const std::set<int> none;
  EXPECT_EQ(lines("steps:\n- kill: a", {}), none);
  EXPECT_EQ(lines("steps:\n- kill: a", {idle}), first);
  EXPECT_EQ(lines("steps:\n- {when: commit, kill: a}", {{{}, ev::Missed{0}}}), first);
  EXPECT_EQ(lines("steps:\n- cut: a\n- heal: all", {}), first);
  EXPECT_EQ(lines("steps:\n- kill: a", {{{}, ev::NoEffect{0, true, "why"}}}), none);
  EXPECT_EQ(lines("steps:\n- {kill: a, optional: true}", {idle}), none);
  EXPECT_EQ(lines("generated: true\nsteps:\n- kill: a", {idle}), none);
  EXPECT_EQ(lines("steps:\n- kill: a\n- {measure: b, rounds: 2}", {idle}), none);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
