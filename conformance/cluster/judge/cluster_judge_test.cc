// Each rule of the judge, on a trace that breaks it and on a similar one that does not.
#include "conformance/cluster/judge/cluster_judge.h"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "conformance/cluster/plan/plan_text.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Ids = std::vector<std::string>;

struct Judged {
  Ids ids;
  std::string problem;
  Ids remarks;
};

// Events stand between semicolons, with their times in seconds. The nodes are a, b and c.
Judged JudgeEvents(const std::string& events, const std::string& more_plan = "",
                   const std::string& ending = "exit 0") {
  PlanSource source;
  const auto plan =
      ParseClusterPlan("cmapsim: 1\nnodes: [a, b, c]\n" + more_plan, "a.yaml", {}, &source);
  EXPECT_TRUE(plan) << plan.error();
  std::string text;
  for (std::string_view rest = events; !rest.empty();) {
    std::string_view line = TakeTo(rest, ";");
    text += std::string(TakeTo(line, " ")) + "000000000 ";
    text += std::string(line) + "\n";
    EXPECT_TRUE(ParseEvent("0 " + std::string(line))) << line;
  }
  ClusterJudge judge(
      {*plan, RulesOf(*plan, plan->corosync), source, std::vector(3, plan->corosync)});
  judge.Read(text);
  const auto has = [&](EventKind kind) { return judge.trace().First(kind) != nullptr; };
  if (!has(EventKind::kCalm) && !has(EventKind::kRestless) && !has(EventKind::kStorm)) {
    judge.Read(FormatEvent({{judge.trace().events.back().at}, ev::Unjudged()}));
  }
  judge.Finish(RunEnding::Parse(ending));
  Judged judged = {{}, judge.problem() ? judge.problem()->line : "", {}};
  for (const ClusterEvent& event : judge.trace().events) {
    if (!RemarkIn(event).empty()) judged.remarks.push_back(RemarkIn(event));
  }
  for (const ev::Finding& finding : judge.trace().findings()) judged.ids.push_back(finding.id);
  return judged;
}

// The nodes have formed a cluster, and the processes 1, 1000002 and 2000003 are in its group. With
// `ring`, they have seen a membership since they joined.
std::string EventsOfFormedCluster(bool ring = true) {
  std::string all;
  for (int i = 0; i < 3; ++i) {
    Ids events = {"start",
                  "reach 7",
                  "phase 3",
                  "phase 9",
                  "watch " + std::to_string(ProcessId(i, i + 1)),
                  "quorum 1 7"};
    for (int later = i; later < 3 && !ring; ++later) {
      events.push_back("joins " + std::to_string(ProcessId(later, later + 1)));
    }
    events.push_back("view 1 1000002 2000003");
    if (ring) events.push_back("ring 1 4 7");
    for (const std::string& event : events) all += "0 " + std::to_string(i) + " " + event + ";";
  }
  return all + "0 -1 formed;";
}

Ids Found(const std::string& events, const std::string& more_plan = "",
          const std::string& ending = "exit 0") {
  const Judged judged = JudgeEvents(EventsOfFormedCluster() + events, more_plan, ending);
  EXPECT_EQ(judged.problem, "") << events;
  return judged.ids;
}

std::string ProblemOf(const std::string& events, const std::string& more_plan = "") {
  const Judged judged = JudgeEvents(EventsOfFormedCluster() + events, more_plan);
  EXPECT_EQ(judged.ids, Ids{}) << events;
  return judged.problem;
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
  // While the links work, two quorate partitions are a finding only if they last.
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
  EXPECT_EQ(Found("1 0 phase 3;1 1 phase 3;" + split, "corosync: {quorum.auto_tie_breaker: 1}"),
            Ids{"quorum.split"});
  EXPECT_EQ(Found("1 0 phase 3;1 1 phase 3;" + split + ";9 0 phase 3",
                  "corosync: {quorum.auto_tie_breaker: 1}"),
            Ids{"quorum.split/tie-breaker"});
  EXPECT_EQ(with("two_node: 1"), Ids{"quorum.split/two-node"});  // there are three nodes
  EXPECT_EQ(Found(split, "allow: quorum.*"), Ids{});
}

TEST(ClusterJudge, KnowsTheNodeThatWaitsForAllWhenItsMajorityMoves) {
  const auto found = [](const std::string& before, int wait_for_all = 1) {
    const std::string end = "80 0 quorum 1 3;80 1 quorum 0 3;90 -1 look;90 0 cmap 3;90 1 cmap 3;";
    return Found(
        "1 2 kill;" + before + end + kCalm,
        "talk: none\ncorosync: {quorum.wait_for_all: " + std::to_string(wait_for_all) + "}");
  };
  const std::string with_third = "9 1 quorum 1 6;";
  EXPECT_EQ(found(with_third), Ids{"quorum.agreed/wait-for-all"});
  EXPECT_EQ(found(with_third, 0), Ids{"quorum.agreed"});
  EXPECT_EQ(found(""), Ids{"quorum.agreed"});
  EXPECT_EQ(found("9 1 quorum 0 2;"), Ids{"quorum.agreed"});
}

TEST(ClusterJudge, JudgesTheEndOfACalmCluster) {
  EXPECT_EQ(Found(kLook + "90 0 got 2000003 1;90 0 cmap 3;" + kCalm), Ids{"members.cmap"});
  EXPECT_EQ(Found(kLook + "90 0 got 2000003 1;" + kCalm), Ids{"daemon.hang/no-answer"});
  EXPECT_EQ(Found(kLook + "90 0 cmap 7;" + kCalm), Ids{"group.flow/lost"});
  const std::string joins =
      "90 0 meets 1;90 0 meets 1000002;90 0 meets 2000003;90 0 view 1 1000002 2000003;90 0 cmap 7;";
  EXPECT_EQ(
      Found("89 0 left 1;89 0 left 1000002;89 0 left 2000003;89 0 view;" + kLook + joins + kCalm),
      Ids{});
  EXPECT_EQ(Found(kLook + kAnswer + "90 1 quorum 0 7;" + kCalm), Ids{"quorum.agreed"});
  EXPECT_EQ(Found(kLook + kAnswer + "90 0 quorum 0 7;90 1 quorum 0 7;90 2 quorum 0 7;" + kCalm),
            Ids{"quorum.majority"});
  EXPECT_EQ(Found(kLook + kAnswer + "90 0 left 2000003;90 0 view 1 1000002;" + kCalm),
            Ids{"group.absent"});
  EXPECT_EQ(
      Found(kLook + kAnswer + "90 0 meets 2000004;90 0 view 1 1000002 2000003 2000004;" + kCalm),
      Ids{"group.ghost/ended"});
  EXPECT_EQ(Found("1 2 blind;1 2 watch 2000004;1 2 quorum 1 7;" + kLook + kAnswer + kCalm).at(0),
            "group.ghost/never-left");
}

TEST(ClusterJudge, SaysWhyAClusterHasNotComeBack) {
  EXPECT_EQ(Found("89 1 phase 0;90 -1 restless"), Ids{"members.return/forming"});
  EXPECT_EQ(Found("9 1 reach 2;9 1 phase 0;90 -1 restless"), Ids{"members.return/forming-alone"});
  const std::string down = "9 -1 step 0;9 1 reach 2;9 1 phase 0;";
  const std::string knet = "steps: [{down: b}]";
  const std::string udpu = "corosync: {totem.transport: udpu}\n" + knet;
  EXPECT_EQ(Found(down + "90 -1 restless", udpu), Ids{"members.return/interface-unchecked"});
  EXPECT_EQ(Found(down + "90 -1 restless", knet), Ids{"members.return/forming-alone"});
  EXPECT_EQ(Found(down + "9 1 log : A processor failed;90 -1 restless", udpu),
            Ids{"members.return/forming-alone"});
  EXPECT_EQ(Found("9 1 phase 5;90 -1 restless"), Ids{"members.return/synchronising"});
  EXPECT_EQ(Found("9 1 quorum 0 2;90 -1 restless"), Ids{"members.return/apart"});
  EXPECT_EQ(Found("9 1 kill;90 -1 restless"), Ids{"members.return/stale"});
  EXPECT_EQ(Found("9 1 stop;9 1 end 0;90 -1 restless"), Ids{"members.return/stale"});
  EXPECT_EQ(Found("9 1 stop;89 1 end 0;90 -1 restless"), Ids{});
  EXPECT_EQ(Found("9 1 stop;90 -1 restless"), Ids{"daemon.hang/at-stop"});
  const std::string renames =
      "steps: [{start: b, corosync: {totem.cluster_name: x}}, {start: b, corosync: "
      "{totem.cluster_name: null}}]";
  const auto restart = [](const std::string& step) {
    return "8 1 kill;8 -1 step " + step + ";8 1 start;8 1 phase 9;";
  };
  const std::string alone = "9 1 quorum 0 2;90 -1 restless";
  EXPECT_EQ(Found(restart("0") + alone, renames), Ids{});
  EXPECT_EQ(Found(restart("0") + restart("1") + alone, renames), Ids{"members.return/apart"});
}

TEST(ClusterJudge, TellsAGapUnlessTheSenderHadLeft) {
  EXPECT_EQ(Found("1 1 got 1 4;2 1 got 1 6"), Ids{"group.gap/nobody-got-it"});
  EXPECT_EQ(Found("1 1 joins 1;2 1 got 1 2"), Ids{"group.gap/nobody-got-it"});
  EXPECT_EQ(Found("1 1 got 1 4;2 0 got 1 5;3 1 got 1 6"), Ids{"group.gap/together"});
  const std::string apart =
      "1 1 got 1 4;2 0 log : A new membership (1.8) was formed;2 0 got 1 5;3 1 got 1 6";
  EXPECT_EQ(Found(apart), Ids{"group.gap/not-told"});
  EXPECT_EQ(Found("1 0 phase 3;" + apart), Ids{"group.gap/were-apart"});
  const std::string ended_early =
      "1 1 phase 2;1 1 log : entering GATHER state from 5(;"
      "1 1 log : retrans flag count 7 token aru 0 install seq 0 aru b 17;";
  EXPECT_EQ(Found(ended_early + apart), Ids{"group.gap/old-count"});
  EXPECT_EQ(
      Found("2 0 log : A new membership (1.8) was formed;2 1 got 1 4;2 0 got 1 5;3 1 got 1 6"),
      Ids{"group.gap/not-told"});
  EXPECT_EQ(Found("1 0 log : A new membership (1.4);1 1 log : A new membership (1.4);"
                  "2 0 log : A new membership (1.8);4 1 got 1 4;4 0 got 1 5;5 1 got 1 6"),
            Ids{"group.gap/not-told"});
  EXPECT_EQ(Found("1 1 got 1 4;2 1 left 1;3 1 meets 1;3 1 view 1 1000002 2000003;4 1 got 1 6"),
            Ids{});
  const std::string dropped = "1 1 got 1 4;2 1 log : fragmented continuation 3;3 1 got 1 6";
  EXPECT_EQ(Found(dropped), Ids{"group.gap/nobody-got-it"});
  EXPECT_EQ(Found("1 0 blind;" + dropped), Ids{"group.gap/fragments"});
  const std::string unknown = "1 0 blind;1 1 got 1 4;2 1 log : Unknown node;";
  EXPECT_EQ(Found(unknown + "3 1 got 1 6"), Ids{"group.gap/unknown-sender"});
  EXPECT_EQ(Found(unknown + "2 1 log : fragmented continuation 3;3 1 got 1 6"),
            Ids{"group.gap/fragments"});
}

TEST(ClusterJudge, WantsTheSameMessagesBetweenTheSameRings) {
  const std::string both = "3 0 ring 1 8 7;3 1 ring 1 8 7";
  EXPECT_EQ(Found("1 0 got 1 1;" + both), Ids{"group.same/together"});
  EXPECT_EQ(Found("1 0 got 1 1 1200000;" + both), Ids{"group.same/in-parts"});
  EXPECT_EQ(Found("1 0 got 1 1;1 1 got 1 1;1 0 got 1 2 1200000;" + both),
            Ids{"group.same/together"});
  EXPECT_EQ(Found("1 0 got 1 1;1 1 got 1 1;" + both), Ids{});
  EXPECT_EQ(Found("1 0 got 1 1;2 1 left 1;" + both), Ids{});
  EXPECT_EQ(Found("1 0 got 1 1;3 0 ring 1 8 7;3 1 ring 2 8 7"), Ids{});
}

TEST(ClusterJudge, KnowsThatAHalfSentMessageOutlastsAMembership) {
  const std::string drops = "1 1 log : fragmented continuation 3;";
  const std::string next =
      "3 0 ring 1 8 7;3 1 ring 1 8 7;4 0 got 1 2;5 0 ring 1 9 7;5 1 ring 1 9 7";
  const std::string both_get = "1 0 got 1 1;1 1 got 1 1;";
  EXPECT_EQ(Found(both_get + drops + next), Ids{"group.same/fragments"});
  EXPECT_EQ(Found(drops + both_get + next), Ids{"group.same/together"});
  EXPECT_EQ(Found(both_get + drops + "2 0 got 2 1;2 1 got 2 1;" + next),
            Ids{"group.same/together"});
}

TEST(ClusterJudge, KnowsTheMessagesOfAProcessThatJoinsAfterItsEnd) {
  const std::string gone = "1 2 blind;2 0 left 2000003;2 0 view 1 1000002;";
  const std::string back = "3 0 meets 2000003;3 0 view 1 1000002 2000003;";
  const std::string heard = "4 0 got 2000003 1;5 0 ring 1 8 7;5 1 ring 1 8 7";
  EXPECT_EQ(Found(gone + back + heard), Ids{"group.same/ended"});
  EXPECT_EQ(Found("1 2 blind;" + heard), Ids{"group.same/together"});
}

TEST(ClusterJudge, KnowsASenderThatIsStuckInALongMessage) {
  std::string look = kLook;
  look.erase(look.find("90 2 last 1;"), 12);
  const auto found = [&](const std::string& before, const std::string& after) {
    return Found(before + look + after + kAnswer + kCalm);
  };
  EXPECT_EQ(found("", "90 2 unsent 1200000;"), Ids{"group.flow/in-parts"});
  EXPECT_EQ(found("", "90 0 unsent 1200000;"), Ids{"group.flow/refused"});
  EXPECT_EQ(found("1 2 unsent 1200000;", ""), Ids{"group.flow/refused"});
  EXPECT_EQ(found("", "90 2 unsent 1200000;90 2 got 2000003 2 1200000;"),
            Ids{"group.flow/refused"});
}

TEST(ClusterJudge, WantsAChangeOfTheGroupToAgreeWithItsLists) {
  EXPECT_EQ(Found("1 0 view 1 1000002"), Ids{"group.change"});
  EXPECT_EQ(Found("1 0 view 1 1000002 2000003 2000004"), Ids{"group.change"});
  EXPECT_EQ(Found("1 0 meets 2000004;1 0 view 1 1000002 2000003"), Ids{"group.change"});
  EXPECT_EQ(Found("1 0 meets 2000004;1 0 view 1 1000002 2000003 2000004"), Ids{});
}

TEST(ClusterJudge, FollowsWhoIsInTheGroup) {
  EXPECT_EQ(Found("1 0 left 2000003;1 0 view 1 1000002;1 0 ring 1 8 3"), Ids{});
  const std::string ring = "1 0 ring 1 26 3;1 0 log : A new membership (1.1a) was formed";
  EXPECT_EQ(Found("1 0 phase 5;1 0 phase 0;" + ring), Ids{"group.ghost/of-no-member"});
  EXPECT_EQ(Found("1 0 phase 3;1 0 phase 0;" + ring), Ids{"group.ghost/late-list"});
  EXPECT_EQ(Found(ring), Ids{"group.ghost/node-left"});
  const std::string twice = "1 0 left 2000003;2 0 left 2000003";
  EXPECT_EQ(Found(twice), Ids{"group.leave/settled"});
  EXPECT_EQ(Found("1 0 phase : cpg;" + twice), Ids{"group.leave"});
  EXPECT_EQ(Found("1 0 phase : cpg;1 0 phase : ready;" + twice), Ids{"group.leave/settled"});
  EXPECT_EQ(Found("1 0 log : A new membership (1.8) was formed;" + twice), Ids{"group.leave"});
}

TEST(ClusterJudge, JudgesTheGroupInItsFirstAMiddleAndItsLastMembership) {
  const auto ring = [](int number) {
    std::string events;
    for (const char* node : {"0", "1", "2"}) {
      events += std::string("1 ") + node + " ring 1 " + std::to_string(number) + " 7;";
    }
    return events;
  };
  std::string end = kLook + kAnswer + kCalm;
  for (size_t at = 0; (at = end.find(" 1;", at)) != end.npos;) end.replace(at, 3, " 9;");
  // Process 7 is unknown to the others, so the loss of its first messages shows no gap.
  const std::string all = "1 0 got 7 1;1 0 got 7 2;1 2 got 7 1;1 2 got 7 2;";
  const std::pair<std::string, Ids> cases[] = {
      {all + "1 1 got 7 1;1 1 got 7 2;", {}},
      {all + "1 1 got 7 2;", {"group.same/together"}},
      {all + "1 1 got 7 1;1 1 got 7 2;1 1 got 7 2;", {"group.once"}},
      {"1 1 broken 1;", {"group.whole"}},
      {"1 1 left 8;", {"group.leave/settled"}},
      {"1 0 got 7 1;1 0 got 8 1;1 1 got 8 1;1 1 got 7 1;1 2 got 7 1;1 2 got 8 1;", {"group.order"}},
      {"1 1 joins 7;1 1 view 1 7 1000002 2000003;1 1 got 7 2;1 1 left 7;",
       {"group.gap/nobody-got-it"}}};
  // Each node gets the messages of each sender up to the last one, so that no gap is left.
  std::string rest;
  for (const std::string node : {"0", "1", "2"}) {
    for (const std::string sender : {"1", "1000002", "2000003"}) {
      for (const char n : std::string_view("12345678")) {
        rest.append("2 ").append(node).append(" got ").append(sender).append({' ', n, ';'});
      }
    }
  }
  rest += end;
  for (const auto& [events, ids] : cases) {
    const std::string in_ring = ring(8) + events;
    for (std::string whole : {events, events + ring(8), in_ring + ring(12), in_ring}) {
      whole += rest;
      EXPECT_EQ(JudgeEvents(EventsOfFormedCluster(/*ring=*/false) + whole).ids, ids) << whole;
    }
  }
}

TEST(ClusterJudge, WantsNoMessageFromBeforeAJoin) {
  const std::string joins = "2 0 joins 9;2 1 watch 9;2 1 joins 9;2 1 view 1 9;";
  const std::string rings = "4 0 ring 1 8 7;4 1 ring 1 8 7";
  EXPECT_EQ(Found("1 0 got 7 1;" + joins + "3 0 got 7 2;3 1 got 7 2;" + rings), Ids{});
  EXPECT_EQ(Found(joins + "3 0 got 7 1;3 0 got 7 2;3 1 got 7 2;" + rings),
            Ids{"group.same/together"});
}

TEST(ClusterJudge, TellsExitsOfDaemonsWithoutAReasonInThePlan) {
  EXPECT_EQ(Found("1 0 end 256"), Ids{"daemon.exit/status-1"});
  EXPECT_EQ(Found("1 0 end 0"), Ids{"daemon.exit/status-0"});
  EXPECT_EQ(Found("1 0 end 13"), Ids{"daemon.exit/SIGPIPE"});
  EXPECT_EQ(Found("1 0 stop;1 0 end 256"), Ids{"daemon.exit/status-1-at-stop"});
  EXPECT_EQ(Found("1 0 stop;1 0 end 0"), Ids{});
  EXPECT_EQ(Found("1 0 log : Killed by node 2: x;1 0 end 65280"), Ids{});
  EXPECT_EQ(Found("1 0 effect 7 9;1 0 end 9"), Ids{});
  EXPECT_EQ(Found("1 0 effect 7 15;1 0 end 0"), Ids{});
  EXPECT_EQ(Found("1 1 effect 7 9;1 0 end 9"), Ids{"daemon.exit/SIGKILL"});
  EXPECT_EQ(Found("1 -1 step 0;1 0 end 0", "steps: [{run: date}]"), Ids{"daemon.exit/status-0"});
  EXPECT_EQ(Found("1 -1 step 0;1 0 end 13", "steps: [{run: date}]"), Ids{"daemon.exit/SIGPIPE"});
  EXPECT_EQ(Found("1 -1 step 0;1 0 end 256", "steps: [{run: date}]"), Ids{"daemon.exit/status-1"});
  const std::string again = "2 0 kill;2 0 start;2 0 end 3840";
  EXPECT_EQ(Found("1 -1 step 0;" + again, "steps: [{down: a}]"), Ids{});
  EXPECT_EQ(Found("1 -1 step 0;" + again, "steps: [{down: b}]"), Ids{"daemon.exit/status-15"});
}

TEST(ClusterJudge, TellsReportsOfSanitizers) {
  const std::string report =
      "1 0 log : ==7==ERROR: AddressSanitizer: heap-use-after-free on address 0x1;"
      "1 0 log :     #0 0x2 in __interceptor_memcpy ../libsanitizer/a.inc:1;"
      "1 0 log :     #1 0x3 in deliver exec/cpg.c:7;";
  const Ids ids = {"daemon.sanitizer/heap-use-after-free-in-deliver"};
  EXPECT_EQ(Found(report + "1 0 log : SUMMARY: AddressSanitizer: x;1 0 end 256"), ids);
  EXPECT_EQ(Found(report + "1 0 kill"), ids);
  EXPECT_EQ(Found("1 0 log : exec/a.c:7:3: runtime error: signed integer overflow"),
            Ids{"daemon.sanitizer/undefined-in-a.c"});
  EXPECT_EQ(Found("1 0 log : (/sbin/corosync+0x12ab): runtime error: signed integer overflow"),
            Ids{"daemon.sanitizer/undefined-in-corosync"});
  EXPECT_EQ(Found("1 0 log : 12:00:05: runtime error: cannot connect"), Ids{});
  EXPECT_EQ(Found("1 0 runs 1 0;1 0 output 1 0 : ==7==ERROR: LeakSanitizer: detected memory leaks;"
                  "1 0 status 1 0 23",
                  "programs: x"),
            Ids{"program.sanitizer/leak"});
  EXPECT_EQ(Found("1 0 log : ERROR: no word of a Sanitizer: here"), Ids{});
}

TEST(ClusterJudge, GivesUpOnAMissingLinkUnlessTheInterfaceIsDown) {
  const std::string line = "2 0 log : error   [TOTEM ] knet_link_set_config failed: No (92)";
  EXPECT_EQ(ProblemOf(line + ";3 1 end 11"),
            "corosync on a could not create a link: knet_link_set_config failed: No (92)");
  EXPECT_EQ(ProblemOf("1 -1 step 0;" + line, "steps: [{down: a}]"), "");
}

TEST(ClusterJudge, BlamesAProgramOnlyForItsOwnErrors) {
  const auto found = [](const std::string& events) {
    return Found("0 0 runs 1 0;" + events, "programs: X=1 ./app -f");
  };
  EXPECT_EQ(found("1 0 status 1 0 0"), Ids{});
  EXPECT_EQ(found("1 0 status 1 0 3"), Ids{"program.exit/app"});
  EXPECT_EQ(found("1 0 status 1 0 3;1 0 stop"), Ids{"program.exit/app"});
  EXPECT_EQ(found("1 0 stop;1 0 status 1 0 3"), Ids{});
  EXPECT_EQ(found("1 0 status 1 0 3;1 0 end 11"), Ids{"daemon.crash/SIGSEGV"});
  EXPECT_EQ(found("1 1 stop;1 0 status 1 0 3"), Ids{"program.exit/app"});
  EXPECT_EQ(found("1 0 signal 1 0 15;1 0 status 1 0 3"), Ids{});
  EXPECT_EQ(found("1 0 runs 1 0;1 0 status 1 0 3"), Ids{});
  EXPECT_EQ(found("1 0 kill;2 0 runs 1 0;3 0 status 1 0 3"), Ids{"program.exit/app"});
  EXPECT_EQ(found("1 0 stop;1 0 crash 1 0 11 : app;1 0 status 1 0 139"), Ids{"program.crash/app"});
}

TEST(ClusterJudge, GivesUpOnACommandThatIsMissing) {
  const std::string missing = "1 -1 step 0;1 0 output 0 0 : sh: 1: crm_mon: not found;";
  EXPECT_EQ(ProblemOf(missing + "1 0 status 0 0 1", "steps: [{run: crm_mon | grep x, prints: x}]"),
            "\"crm_mon\" was not found on a; install the package pacemaker-cli-utils");
  EXPECT_EQ(ProblemOf(missing + "1 0 status 0 0 127", "steps: [{run: crm_mon, status: 127}]"), "");
  EXPECT_EQ(ProblemOf(missing + "1 0 status 0 0 0", "steps: [{run: crm_mon || true}]"), "");
  EXPECT_EQ(ProblemOf("1 -1 step 0;1 0 status 0 0 126", "steps: [{run: x}]"),
            "\"x\" could not be executed on a");
}

TEST(ClusterJudge, CountsWhatADaemonRefuses) {
  const std::string reload = "steps: [{reload: {totem.token: 9}}]";
  const std::string refused = "1 -1 step 0;1 0 refused 0 0 : CS_ERR_LIBRARY";
  EXPECT_EQ(Found(refused, reload), Ids{"command.expected/reload"});
  EXPECT_EQ(Found(refused + ";1 0 kill", reload), Ids{});
  EXPECT_EQ(Found("1 -1 step 0;1 2 log : Configuration is not valid: x", reload),
            Ids{"command.expected/reload"});
  const std::string key = "keys: [{key: a.b, value: 'uint8:1'}]";
  EXPECT_EQ(Found("1 0 refused 3 0 : CS_ERR_NO_MEMORY", key), Ids{"command.expected/key"});
  EXPECT_TRUE(ProblemOf("1 0 refused 3 0 : CS_ERR_ACCESS", key).starts_with("a.yaml:3: "));
}

TEST(ClusterJudge, TellsCrashesAndBounds) {
  EXPECT_EQ(Found("1 0 end 11"), Ids{"daemon.crash/SIGSEGV"});
  EXPECT_EQ(Found("1 0 log : corosync: a.c:7: deliver: Assertion `x' failed.;1 0 end 6"),
            Ids{"daemon.crash/deliver"});
  EXPECT_EQ(Found("1 0 spins 9;2 -1 storm 9"), (Ids{"daemon.spin", "daemon.storm/settled"}));
  EXPECT_EQ(Found("1 0 spins 9 1;2 1 spins 9 2"),
            (Ids{"daemon.spin/client-waits", "daemon.spin/no-client"}));
  EXPECT_EQ(Found("1 0 phase 0;2 -1 storm 9"), Ids{"daemon.storm"});
  EXPECT_EQ(Found("", "", "livelock calls"), Ids{"run.ends"});
}

TEST(ClusterJudge, HoldsCommandsToWhatTheyMustPrint) {
  const std::string plan = "steps: [{run: x, prints: 'Yes'}]";
  EXPECT_EQ(Found("1 -1 step 0;1 0 output 0 0 : Quorate: Yes;1 0 status 0 0 2", plan), Ids{});
  EXPECT_EQ(Found("1 -1 step 0;1 0 output 0 0 : No;1 0 status 0 0 0", plan),
            Ids{"command.expected/step"});
  EXPECT_EQ(Found("1 -1 step 0", plan), Ids{"command.expected/ends"});
  EXPECT_EQ(Found("1 -1 step 0;2 0 kill", plan), Ids{});
  EXPECT_EQ(JudgeEvents(EventsOfFormedCluster() + "1 -1 step 0;2 0 kill", plan).remarks.at(0),
            "\"x\" is not judged: its node was killed before the command finished");
  EXPECT_EQ(Found("1 0 runs 2 0", "oracles: x"), Ids{"command.expected/ends"});
  EXPECT_EQ(Found("1 0 runs 2 0;1 0 status 2 0 1", "oracles: x"), Ids{"command.expected/oracle"});
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
