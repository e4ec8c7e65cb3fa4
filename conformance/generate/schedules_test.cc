// Runs tasks under several hundred schedules. Each schedule gives always the same trace, and can be
// replaced by its switches.
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/explicit_schedule.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace {

constexpr int kSeeds = 20;

std::vector<std::string> TaskPlans() {
  std::vector<std::string> files;
  for (const std::string& file : PlanFiles()) {
    if (file.find("/tasks/") != std::string::npos) files.push_back(file);
  }
  return files;
}

std::string RunOnce(Target& target, const Plan& plan) {
  auto trace = target.Run(plan, TraceLevel::kHost);
  if (!trace) {
    ADD_FAILURE() << trace.error();
    return {};
  }
  return std::string(*trace);
}

template <typename Fn>
void ForEverySchedule(Fn fn) {
  for (const std::string& file : TaskPlans()) {
    Plan plan = ReadPlan(file);
    if (plan.tasks.empty()) continue;
    for (int i = 0; i < kSeeds; ++i) {
      plan.seed = static_cast<uint64_t>(i);
      plan.schedule = {1 + i % 5, {}};
      fn(plan, file + " seed " + std::to_string(i));
    }
  }
}

class SchedulesTest : public testing::TestWithParam<Transport> {};

TEST_P(SchedulesTest, EveryScheduleGivesTheSameTraceInTwoProcesses) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto one = OpenForTest(GetParam());
  auto other = OpenForTest(GetParam());
  std::set<std::string> digests;
  ForEverySchedule([&](const Plan& plan, const std::string& name) {
    const std::string trace = RunOnce(*one, plan);
    digests.insert(TraceDigest(trace));
    EXPECT_TRUE(RunOnce(*other, plan) == trace) << name;
  });
  EXPECT_GT(digests.size(), 20U) << "schedules make no difference";
}

TEST_P(SchedulesTest, AGeneratedScheduleAndItsSwitchesGiveTheSameApiTrace) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(GetParam());
  size_t switches = 0;
  ForEverySchedule([&](const Plan& plan, const std::string& name) {
    const std::string trace = RunOnce(*target, plan);
    const Plan same = ExplicitSchedule(plan, trace);
    EXPECT_EQ(same.schedule.one_in, 0);
    switches += same.schedule.switches.size();
    EXPECT_EQ(ApiTraceWithoutTime(RunOnce(*target, same)), ApiTraceWithoutTime(trace)) << name;
  });
  EXPECT_GT(switches, 100U);
}

TEST_P(SchedulesTest, ADeadlockNamesEachTaskAndWhatItWaitsFor) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(GetParam());
  const std::string trace = RunOnce(*target, ReadPlan("fixtures/plans/tasks/deadlock.yaml"));
  const auto ending = EndingOf(trace);
  ASSERT_TRUE(ending) << trace;
  EXPECT_EQ(ending->words, "deadlock task 0: join; task 1: poll");
}

TEST_P(SchedulesTest, ADeletedTrackerGetsNothingThoughAnotherTaskDispatches) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(GetParam());
  Plan plan = ReadPlan("fixtures/plans/tasks/blocking-track-delete.yaml");
  for (int i = 0; i < kSeeds; ++i) {
    plan.seed = static_cast<uint64_t>(i);
    plan.schedule = {1 + i % 5, {}};
    const std::string trace = ApiTraceWithoutTime(RunOnce(*target, plan));
    const size_t ended = trace.find("- < 6 CS_OK\n");
    ASSERT_NE(ended, std::string::npos) << trace;
    EXPECT_LT(trace.find("- ! 1 "), ended) << trace;
    EXPECT_EQ(trace.find("- ! 1 ", ended), std::string::npos) << trace;
    EXPECT_NE(trace.find("- ! 2 ", ended), std::string::npos) << trace;
  }
}

// Returns what every call returned, by its step, without the names of iterators: they depend on
// which task is first.
std::set<std::string> Returned(std::string_view trace) {
  std::set<std::string> lines;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '<') lines.emplace(line.rest.substr(0, line.rest.find(" iter=")));
  }
  return lines;
}

TEST_P(SchedulesTest, OutputsOfTwoTasksAreTheirOwn) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(GetParam());
  Plan plan = ReadPlan("fixtures/plans/tasks/outputs-in-two-tasks.yaml");
  plan.schedule = {};
  const std::set<std::string> expected = Returned(RunOnce(*target, plan));
  EXPECT_TRUE(expected.contains("3 CS_OK value=string:\"first\""));
  EXPECT_EQ(expected.size(), StepsById(plan).size());
  size_t switches = 0;
  for (int i = 0; i < 3 * kSeeds; ++i) {
    plan.seed = static_cast<uint64_t>(i);
    plan.schedule = {1 + i % 3, {}};
    const std::string trace = RunOnce(*target, plan);
    switches += trace.find("| switch from=0 to=1 at=") != trace.npos ? 1 : 0;
    EXPECT_EQ(Returned(trace), expected) << "seed " << i;
  }
  EXPECT_GT(switches, 30U);
}

INSTANTIATE_TEST_SUITE_P(Transports, SchedulesTest,
                         testing::Values(Transport::kShm, Transport::kSocket),
                         [](const auto& info) {
                           return info.param == Transport::kShm ? "Shm" : "Socket";
                         });

}  // namespace
}  // namespace generate
}  // namespace cmapsim
