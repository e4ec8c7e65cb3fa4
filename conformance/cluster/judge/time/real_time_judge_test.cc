#include <gtest/gtest.h>
#include <signal.h>

#include "conformance/cluster/judge/cluster_for_test.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// The token timeout is 3 s.
MadeUpCluster Delayed(Nanos duration) {
  return MadeUpCluster(2, "").OfAll(0, ev::RealTime()).OfAll(1, ev::Delayed{duration});
}

MadeUpCluster WithSpin(MadeUpCluster cluster) {
  return cluster.Event(5, "a", ev::Spins{kSecond, Spin::kNoClient});
}

TEST(RealTimeJudge, LeavesAFindingOnTimeOutAfterADelay) {
  EXPECT_EQ(WithSpin(MadeUpCluster(2, "")).Ids("daemon."), "daemon.spin/no-client");
  const MadeUpCluster late = WithSpin(Delayed(kNotableDelay));
  EXPECT_EQ(late.Ids("daemon."), "");
  EXPECT_EQ(VerdictOfRun(ResultsOfClauses(late.Judged(9), "*")), Verdict::kSkipped);
  EXPECT_EQ(late.ResultOf("daemon.spin"),
            "not judged after 5.0 s: a process was delayed by 100 ms because this machine is busy");
}

TEST(RealTimeJudge, JudgesAClauseThatHoldsDespiteADelay) {
  EXPECT_EQ(Delayed(kHour).ResultOf("daemon.spin"), "held");
}

TEST(RealTimeJudge, ForgetsAShortDelayBeforeTheClusterHasFormed) {
  EXPECT_EQ(WithSpin(Delayed(kNotableDelay).OfAll(2, ev::Formed())).Ids("daemon."),
            "daemon.spin/no-client");
  EXPECT_EQ(WithSpin(Delayed(kSecond).OfAll(2, ev::Formed())).Ids("daemon."), "");
}

TEST(RealTimeJudge, KeepsOnlyACrashAfterADelayThatCanLoseTheToken) {
  const auto fenced = [](MadeUpCluster cluster) {
    return cluster.Event(5, "b", ev::Power{PowerCause::kFenced, 0}).Ids("fencing.");
  };
  EXPECT_EQ(fenced(Delayed(599 * kMillisecond)), "fencing.healthy");
  EXPECT_EQ(fenced(Delayed(600 * kMillisecond)), "");
  EXPECT_EQ(Delayed(kHour).Event(5, "a", ev::End{SIGSEGV}).Ids("daemon."), "daemon.crash/SIGSEGV");
}

TEST(RealTimeJudge, BlamesNoDaemonThatACommandMayHaveEnded) {
  const auto killed = [](MadeUpCluster cluster) {
    return cluster.Event(5, "a", ev::End{SIGKILL}).Ids("daemon.");
  };
  const MadeUpCluster real = MadeUpCluster(2, "").OfAll(0, ev::RealTime());
  EXPECT_EQ(killed(real), "daemon.exit/SIGKILL");
  EXPECT_EQ(killed(MadeUpCluster(real).Step(1, "run: ./script")), "");
  EXPECT_EQ(killed(MadeUpCluster(2, "").Step(1, "run: ./script")), "daemon.exit/SIGKILL");
}

TEST(RealTimeJudge, BlamesNoCommandForTheReadOnlyFilesOfTheMachine) {
  const auto failed = [](const std::string& line) {
    return MadeUpCluster(2, "")
        .OfAll(0, ev::RealTime())
        .Step(1, "run: touch a/b, status: 0")
        .Event(1, "a", ev::Output{Source::kStep, 0, line})
        .Event(1, "a", ev::Status{Source::kStep, 0, 1})
        .Ids("command.");
  };
  EXPECT_EQ(failed("touch: a/b: No such file or directory"), "command.expected/step");
  EXPECT_EQ(failed("touch: a/b: Read-only file system"), "");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
