#include "conformance/cluster/run/common_start.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <unistd.h>

#include <optional>
#include <stdexcept>
#include <string>

#include "conformance/cluster/generate/variations.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/cluster_run.h"
#include "sim/core/machine/memory_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using testing::HasSubstr;

constexpr char kPair[] =
    "nodes: [a, b]\njitter: 100us\nordered: true\n"
    "corosync: {totem.transport: udpu, totem.token: 1000, totem.token_coefficient: 0}\n";

ClusterPlan PlanOf(const std::string& text) {
  return ParseClusterPlan("cmapsim: 1\n" + text, "plan", {}).value();
}

int64_t SwitchesOfChildren() {
  rusage usage = {};
  getrusage(RUSAGE_CHILDREN, &usage);
  return usage.ru_nvcsw + usage.ru_nivcsw;
}

class CommonStartTest : public testing::Test {
 protected:
  struct Outcome {
    std::string trace;
    CheckpointUse start;
    int64_t switches;
  };

  Outcome Run(const ClusterPlan& plan, const CommonStart& start) {
    const int64_t before = SwitchesOfChildren();
    const auto run = RunCluster(plan, builds_, {.start = start});
    if (!run) throw std::runtime_error(run.error());
    return {FormatClusterTrace(run->trace), run->start, SwitchesOfChildren() - before};
  }

  // Runs the plan with the store and from nothing.
  Outcome ExpectTheSame(const ClusterPlan& plan, std::optional<int> saves = std::nullopt) {
    Outcome outcome = Run(plan, {&store_, saves});
    EXPECT_EQ(outcome.trace, Run(plan, {}).trace);
    return outcome;
  }

  const Builds builds_ = FindBuilds({}).value();
  CheckpointStore store_;
};

TEST(CommonCheckpointTest, IsTheLastCommonStepBeforeWhichTheClusterRests) {
  const auto place = [](const std::string& one, const std::string& other) {
    return CommonCheckpoint(PlanOf(kPair + one), PlanOf(kPair + other));
  };
  const std::string steps = "steps: [{after: 1s, cut: a}, {wait: 5s, heal: all}";
  EXPECT_EQ(place(steps + ", {kill: a}]", steps + ", {kill: b}]"), 2);
  EXPECT_EQ(place(steps + ", {when: sync, kill: a}]", steps + ", {when: sync, kill: a}]"), 2);
  EXPECT_EQ(place(steps + "]", "steps: [{after: 1s, cut: b}]"), 0);
  EXPECT_EQ(place(steps + "]", steps + "]\nseed: 1000000001"), 0);
  EXPECT_EQ(place(steps + "]", steps + "]\nseed: 2"), std::nullopt);
  EXPECT_EQ(place(steps + "]", steps + "]\nloss: 1%"), std::nullopt);
  EXPECT_EQ(place(steps + "]", "steps: [{cut: b}]"), std::nullopt);
}

TEST_F(CommonStartTest, RunsGoOnFromCommonStepsWithAFractionOfTheWork) {
  const std::string steps = std::string(kPair) + "steps: [{after: 60s, say: 2}";
  EXPECT_EQ(ExpectTheSame(PlanOf(steps + "]"), 1).start.place, 1);
  const ClusterPlan other = PlanOf(steps + ", {wait: 1s, kill: b}, {wait: 1s, start: b}]");
  const Outcome restored = Run(other, {&store_});
  const Outcome whole = Run(other, {});
  EXPECT_EQ(restored.start.place, 1);
  EXPECT_EQ(restored.trace, whole.trace);
  EXPECT_LT(restored.switches * 2, whole.switches);
}

TEST_F(CommonStartTest, AWorldThatWasRestoredCanBeSavedAgain) {
  const ClusterPlan plan = PlanOf(
      "nodes: 2\nsteps: [{after: 1s, stop: node2}, {wait: 1s, start: node2}, {wait: 3s, say: 1}]");
  for (const int place : {0, 2}) EXPECT_EQ(Run(plan, {&store_, place}).start.place, place);
  EXPECT_EQ(ExpectTheSame(plan, 3).start.place, 3);
}

TEST_F(CommonStartTest, SeedsThatFormAlikeHaveOtherDelaysAfterwards) {
  ClusterPlan plan = PlanOf(std::string(kPair) + "steps: [{after: 1s, cut: a}]");
  const Outcome first = Run(plan, {&store_, 0});
  plan.seed += kFormingSeeds;
  const Outcome second = ExpectTheSame(plan);
  EXPECT_EQ(second.start.place, 0);
  const auto events = [](const std::string& trace) { return trace.substr(trace.find(" formed")); };
  EXPECT_NE(events(first.trace), events(second.trace));
}

TEST_F(CommonStartTest, GeneratedStepsFollowOneStart) {
  const GeneratorOptions options = {
      .base = PlanOf(std::string(kPair) + "steps: [{after: 2s, say: 1}]"),
      .timing = {kSecond, 2 * kSecond, 60 * kSecond}};
  EXPECT_EQ(CommonCheckpoint(GenerateClusterPlan(1, options), GenerateClusterPlan(3, options)), 1);
  for (uint64_t seed = 1; seed <= 4; ++seed) {
    EXPECT_EQ(ExpectTheSame(GenerateClusterPlan(seed, options), 1).start.place, 1);
  }
}

TEST_F(CommonStartTest, ProgramsKeepWhatTheyHold) {
  const Outcome outcome = ExpectTheSame(
      PlanOf(std::string(kPair) + "until: 5s\nsteps:\n"
                                  "  - {run: python3 conformance/cluster/run/holds_state.py}\n"
                                  "  - {after: 2s, say: 1}\n"),
      2);
  EXPECT_EQ(outcome.start.place, 2) << outcome.start.obstacle;
  for (const char* const line :
       {"threads ([14, 5], 1, b'state.py\\x00')",
        ("sockets ([], [True], b'over tcp', True, (b'echo', '/run/held.socket', 0), "
         "[True, True, False])"),
        "locks 6", "files ([b'23', b'45', b'01'], b'still here', ('0o100640', 2, 2.0, 23), True)",
        "memory (1792, b'abc', b'x\\x00', 3145728)", "users 47"}) {
    EXPECT_THAT(outcome.trace, HasSubstr(line));
  }
}

TEST_F(CommonStartTest, DescriptorsOfTheUserStayAsTheyAre) {
  const MemoryFile log("log");
  ASSERT_EQ(write(log.fd(), "text", 4), 4);
  ASSERT_EQ(fcntl(log.fd(), F_SETFD, 0), 0);
  const ClusterPlan plan = PlanOf(std::string(kPair) + "steps: [{after: 1s, say: 1}]");
  for (const int place : {0, 1}) EXPECT_EQ(Run(plan, {&store_, place}).start.place, place);
  EXPECT_EQ(lseek(log.fd(), 0, SEEK_CUR), 4);
}

TEST_F(CommonStartTest, AnInheritedEventfdIsNoObstacleAndReachesNoNode) {
  const int counter = eventfd(0, 0);
  const Outcome outcome = ExpectTheSame(
      PlanOf(std::string(kPair) +
             "steps: [{after: 1s, run: 'echo has $(ls -l /proc/self/fd | grep -c eventfd)'}]"),
      0);
  close(counter);
  EXPECT_EQ(outcome.start.place, 0) << outcome.start.obstacle;
  EXPECT_THAT(outcome.trace, HasSubstr("has 0"));
}

TEST_F(CommonStartTest, ALaterChangeOfTheTokenHasItsOwnCheckpoint) {
  const std::string steps = std::string(kPair) + "steps: [{after: 1s, say: 1}";
  EXPECT_EQ(Run(PlanOf(steps + "]"), {&store_, 1}).start.place, 1);
  ExpectTheSame(PlanOf(steps + ", {wait: 1s, reload: {totem.token: 2000}}]"));
}

TEST_F(CommonStartTest, AnObstacleCostsOneTryAndChangesNoTrace) {
  for (const std::string command : {"echo unread | (sleep 2; cat)", "exec 3<>/dev/ptmx; sleep 2",
                                    "exec 3>/run/gone; rm /run/gone; sleep 2",
                                    "python3 -c \"import socket, time; "
                                    "socket.socket(1).setsockopt(1, 18, 2); time.sleep(2)\""}) {
    const ClusterPlan plan = PlanOf(std::string(kPair) + "steps: [{status: 0, run: '" + command +
                                    "'}, {after: 1s, say: 1}]");
    const Outcome first = ExpectTheSame(plan, 2);
    EXPECT_EQ(first.start.place, std::nullopt) << command;
    EXPECT_NE(first.start.obstacle, "");
    EXPECT_EQ(Run(plan, {&store_, 2}).start.obstacle, "");
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
