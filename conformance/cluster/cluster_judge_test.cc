// Each rule of the judge, on a trace that breaks it and on a similar one that does not.
#include "conformance/cluster/cluster_judge.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/cluster/plan_text.h"
#include "sim/core/text.h"

namespace cmapsim::inline cluster {
namespace {

using Ids = std::vector<std::string>;

// Events stand between semicolons, with their times in seconds. The nodes a, b and c have formed a
// cluster, and the processes 1, 1000002 and 2000003 are in its group.
Ids Found(const std::string& events, const std::string& more_plan = "",
          const std::string& ending = "exit 0") {
  const auto plan = ParseClusterPlan("cmapsim: 1\nnodes: [a, b, c]\n" + more_plan, "a.yaml", {});
  EXPECT_TRUE(plan) << plan.error();
  std::string all;
  for (int i = 0; i < 3; ++i) {
    for (const std::string& event :
         Ids{"start", "reach 7", "phase 9", "watch " + std::to_string(ProcessId(i, i + 1)),
             "quorum 1 7", "view 1 1000002 2000003", "ring 1 4 7"}) {
      all += "0 " + std::to_string(i) + " " + event + ";";
    }
  }
  all += "0 -1 formed;" + events;
  std::string text;
  for (std::string_view rest = all; !rest.empty();) {
    std::string_view line = TakeTo(rest, ";");
    text += std::string(TakeTo(line, " ")) + "000000000 ";
    text += std::string(line) + "\n";
    EXPECT_TRUE(ParseEvent("0 " + std::string(line))) << line;
  }
  ClusterTrace trace = ReadEvents(*plan, text);
  JudgeCluster(*plan, RulesOf(*plan, plan->corosync), ending, trace);
  Ids ids;
  for (const ClusterFinding& finding : trace.findings()) ids.push_back(finding.id);
  return ids;
}

// The look at a cluster that has come back, up to the answers of b and c.
const std::string kLook =
    "90 -1 look;90 0 last 1;90 1 last 1;90 2 last 1;90 1 cmap 7;90 2 cmap 7;"
    "90 1 got 1 1;90 1 got 1000002 1;90 1 got 2000003 1;"
    "90 2 got 1 1;90 2 got 1000002 1;90 2 got 2000003 1;90 0 got 1 1;90 0 got 1000002 1;";
const std::string kAnswer = "90 0 got 2000003 1;90 0 cmap 7;";
const std::string kCalm = "91 -1 calm";

TEST(ClusterJudge, FindsNothingInACalmCluster) { EXPECT_EQ(Found(kLook + kAnswer + kCalm), Ids{}); }

TEST(ClusterJudge, TellsTwoQuoratePartsUnlessOneCannotKnow) {
  const std::string cut = "1 0 reach 1;1 1 reach 6;1 2 reach 6;";
  const std::string both = "9 0 quorum 1 1;9 1 quorum 1 6;";
  EXPECT_EQ(Found(cut + both), Ids{"quorum.split"});
  EXPECT_EQ(Found(cut + "9 0 quorum 0 1;9 1 quorum 1 6"), Ids{});
  EXPECT_EQ(Found(cut + "8 0 held 20000000000;" + both + "19 0 quorum 0 1"), Ids{});
  // The links work again: that is only wrong if it lasts.
  EXPECT_EQ(Found(both + "12 0 quorum 1 7"), Ids{});
  EXPECT_EQ(Found(both + "40 0 quorum 1 7"), Ids{"quorum.split"});
}

TEST(ClusterJudge, KnowsWhichSettingsLetAClusterSplit) {
  const std::string split = "1 0 reach 1;1 1 reach 6;9 0 quorum 1 1;9 1 quorum 1 6";
  const auto with = [&](const std::string& lines) {
    return Found(split, R"(corosync: "quorum {\n)" + lines + R"(\n}")");
  };
  EXPECT_EQ(with("expected_votes: 1"), Ids{});
  EXPECT_EQ(with("last_man_standing: 1"), Ids{});
  EXPECT_EQ(with(R"(last_man_standing: 1\nwait_for_all: 1)"), Ids{"quorum.split/last-man"});
  EXPECT_EQ(with("auto_tie_breaker: 1"), Ids{"quorum.split/tie-breaker"});
  EXPECT_EQ(with("two_node: 1"), Ids{"quorum.split"});  // there are three
  EXPECT_EQ(Found(split, "allow: quorum.*"), Ids{});
}

TEST(ClusterJudge, JudgesTheEndOfACalmCluster) {
  EXPECT_EQ(Found(kLook + "90 0 got 2000003 1;90 0 cmap 3;" + kCalm), Ids{"members.cmap"});
  EXPECT_EQ(Found(kLook + "90 0 got 2000003 1;" + kCalm), Ids{"daemon.hang/no-answer"});
  EXPECT_EQ(Found(kLook + "90 0 cmap 7;" + kCalm), Ids{"group.flow/lost"});
  const std::string joins = "90 0 view 1 1000002 2000003;90 0 cmap 7;";
  EXPECT_EQ(Found("89 0 view;" + kLook + joins + kCalm), Ids{});
  EXPECT_EQ(Found(kLook + kAnswer + "90 1 quorum 0 7;" + kCalm), Ids{"quorum.agreed"});
  EXPECT_EQ(Found(kLook + kAnswer + "90 0 quorum 0 7;90 1 quorum 0 7;90 2 quorum 0 7;" + kCalm),
            Ids{"quorum.majority"});
  EXPECT_EQ(Found(kLook + kAnswer + "90 0 view 1 1000002;" + kCalm), Ids{"group.absent"});
  EXPECT_EQ(Found(kLook + kAnswer + "90 0 view 1 1000002 2000003 2000004;" + kCalm),
            Ids{"group.ghost/ended"});
}

TEST(ClusterJudge, SaysWhyAClusterHasNotComeBack) {
  EXPECT_EQ(Found("89 1 phase 0;90 -1 restless"), Ids{"members.return/forming"});
  EXPECT_EQ(Found("9 1 reach 2;9 1 phase 0;90 -1 restless"), Ids{"members.return/forming-alone"});
  EXPECT_EQ(Found("9 1 phase 5;90 -1 restless"), Ids{"members.return/synchronising"});
  EXPECT_EQ(Found("9 1 quorum 0 2;90 -1 restless"), Ids{"members.return/apart"});
  EXPECT_EQ(Found("9 1 kill;90 -1 restless"), Ids{"members.return/stale"});
  EXPECT_EQ(Found("9 1 stop;90 -1 restless"), Ids{"daemon.hang/at-stop"});
  EXPECT_EQ(Found("9 1 quorum 0 2;90 -1 restless",
                  R"(steps: [{start: b, corosync: "totem {\ncluster_name: x\n}"}])"),
            Ids{});
}

TEST(ClusterJudge, WantsEachMessageOnceAndInOrder) {
  EXPECT_EQ(Found("1 1 got 1 4;1 1 got 1 5"), Ids{});
  EXPECT_EQ(Found("1 1 got 1 4;1 1 got 1 4"), Ids{"group.once"});
  EXPECT_EQ(Found("1 1 broken 1"), Ids{"group.whole"});
  EXPECT_EQ(Found("1 1 got 1 1;1 1 got 2000003 1;1 2 got 2000003 1;1 2 got 1 1"),
            Ids{"group.order"});
}

TEST(ClusterJudge, TellsAGapUnlessTheSenderHadLeft) {
  EXPECT_EQ(Found("1 1 got 1 4;2 1 got 1 6"), Ids{"group.gap/nobody-got-it"});
  EXPECT_EQ(Found("1 1 joins 1;2 1 got 1 2"), Ids{"group.gap/nobody-got-it"});
  EXPECT_EQ(Found("1 1 got 1 4;2 0 got 1 5;3 1 got 1 6"), Ids{"group.gap/together"});
  EXPECT_EQ(
      Found("1 1 got 1 4;2 0 log : A new membership (1.8) was formed;2 0 got 1 5;3 1 got 1 6"),
      Ids{"group.gap/were-apart"});
  EXPECT_EQ(Found("1 1 got 1 4;2 1 left 1;3 1 view 1 1000002 2000003;4 1 got 1 6"), Ids{});
}

TEST(ClusterJudge, WantsTheSameMessagesBetweenTheSameRings) {
  const std::string both = "3 0 ring 1 8 7;3 1 ring 1 8 7";
  EXPECT_EQ(Found("1 0 got 1 1;" + both), Ids{"group.same/together"});
  EXPECT_EQ(Found("1 0 got 1 1;1 1 got 1 1;" + both), Ids{});
  EXPECT_EQ(Found("1 0 got 1 1;2 1 left 1;" + both), Ids{});
  EXPECT_EQ(Found("1 0 got 1 1;3 0 ring 1 8 7;3 1 ring 2 8 7"), Ids{});
}

TEST(ClusterJudge, FollowsWhoIsInTheGroup) {
  EXPECT_EQ(Found("1 0 left 2000003;1 0 view 1 1000002;1 0 ring 1 8 3"), Ids{});
  const std::string ring = "1 0 ring 1 26 3;1 0 log : A new membership (1.1a) was formed";
  EXPECT_EQ(Found("1 0 phase 5;1 0 phase 0;" + ring), Ids{"group.ghost/of-no-member"});
  EXPECT_EQ(Found("1 0 phase 3;1 0 phase 0;" + ring), Ids{"group.ghost/late-list"});
  EXPECT_EQ(Found("1 0 left 2000003;2 0 left 2000003"), Ids{"group.leave"});
}

TEST(ClusterJudge, TellsCrashesButNoOtherEnds) {
  EXPECT_EQ(Found("1 0 end 256;1 1 end 9"), Ids{});
  EXPECT_EQ(Found("1 0 end 11"), Ids{"daemon.crash/SIGSEGV"});
  EXPECT_EQ(Found("1 0 log : corosync: a.c:7: deliver: Assertion `x' failed.;1 0 end 6"),
            Ids{"daemon.crash/deliver"});
  EXPECT_EQ(Found("1 0 spins 9;2 -1 storm 9"), (Ids{"daemon.spin", "daemon.storm"}));
  EXPECT_EQ(Found("", "", "livelock calls"), Ids{"run.ends"});
}

TEST(ClusterJudge, HoldsCommandsToWhatTheyMustPrint) {
  const std::string plan = "steps: [{run: x, prints: 'Yes'}]";
  EXPECT_EQ(Found("1 -1 step 0;1 0 output 0 0 : Quorate: Yes;1 0 status 0 0 2", plan), Ids{});
  EXPECT_EQ(Found("1 -1 step 0;1 0 output 0 0 : No;1 0 status 0 0 0", plan),
            Ids{"command.expected/step"});
  EXPECT_EQ(Found("1 -1 step 0", plan), Ids{"command.expected/ends"});
  EXPECT_EQ(Found("1 -1 step 0;2 0 kill", plan), Ids{});
  EXPECT_EQ(Found("1 0 status 2 0 1", "oracles: x"), Ids{"command.expected/oracle"});
}

}  // namespace
}  // namespace cmapsim::inline cluster
