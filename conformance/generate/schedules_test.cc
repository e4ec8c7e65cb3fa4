// Runs tasks under several hundred schedules. Each schedule gives always the same trace, and can be
// replaced by its switches.
#include <set>
#include <string>
#include <string_view>

#include "conformance/generate/explicit_schedule.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace {

constexpr int kSeeds = 20;

template <typename Fn>
void ForEverySchedule(Fn fn) {
  for (const std::string& file : PlanFiles()) {
    if (file.find("/tasks/") == std::string::npos) continue;
    Plan plan = ReadPlan(file);
    if (plan.tasks.empty()) continue;
    for (int i = 0; i < kSeeds; ++i) {
      plan.seed = static_cast<uint64_t>(i);
      plan.schedule = {1 + i % 5, {}};
      fn(plan, file + " seed " + std::to_string(i));
    }
  }
}

class SchedulesTest : public SimulatedTest {};

TEST_P(SchedulesTest, EveryScheduleGivesTheSameTraceInTwoProcesses) {
  auto other = OpenForTest(GetParam());
  std::set<std::string> digests;
  ForEverySchedule([&](const Plan& plan, const std::string& name) {
    const std::string trace = HostTraceOf(*target_, plan);
    digests.insert(TraceDigest(trace));
    EXPECT_TRUE(HostTraceOf(*other, plan) == trace) << name;
  });
  EXPECT_GT(digests.size(), 20U) << "schedules make no difference";
}

TEST_P(SchedulesTest, AGeneratedScheduleAndItsSwitchesGiveTheSameApiTrace) {
  size_t switches = 0;
  ForEverySchedule([&](const Plan& plan, const std::string& name) {
    const std::string trace = HostTraceOf(*target_, plan);
    const Plan same = ExplicitSchedule(plan, trace);
    EXPECT_EQ(same.schedule.one_in, 0);
    switches += same.schedule.switches.size();
    EXPECT_EQ(ApiTraceWithoutTime(HostTraceOf(*target_, same)), ApiTraceWithoutTime(trace)) << name;
  });
  EXPECT_GT(switches, 100U);
}

TEST_P(SchedulesTest, ADeadlockNamesEachTaskAndWhatItWaitsFor) {
  const std::string trace = HostTraceOf(*target_, ReadPlan("fixtures/plans/tasks/deadlock.yaml"));
  const auto ending = EndingOf(trace);
  ASSERT_TRUE(ending) << trace;
  EXPECT_EQ(ending->words, "deadlock task 0: join; task 1: poll");
}

TEST_P(SchedulesTest, ADeletedTrackerGetsNothingThoughAnotherTaskDispatches) {
  Plan plan = ReadPlan("fixtures/plans/tasks/blocking-track-delete.yaml");
  for (int i = 0; i < kSeeds; ++i) {
    plan.seed = static_cast<uint64_t>(i);
    plan.schedule = {1 + i % 5, {}};
    const std::string trace = ApiTraceWithoutTime(HostTraceOf(*target_, plan));
    const size_t ended = trace.find("- < 6 CS_OK\n");
    ASSERT_NE(ended, std::string::npos) << trace;
    EXPECT_LT(trace.find("- ! 1 "), ended) << trace;
    EXPECT_EQ(trace.find("- ! 1 ", ended), std::string::npos) << trace;
    EXPECT_NE(trace.find("- ! 2 ", ended), std::string::npos) << trace;
  }
}

// Returns what every call returned, by its step, without the names of iterators: they depend on
// which task is first.
std::set<std::string> ResultsOfCalls(std::string_view trace) {
  std::set<std::string> lines;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '<') lines.emplace(line.rest.substr(0, line.rest.find(" iter=")));
  }
  return lines;
}

TEST_P(SchedulesTest, OutputsOfTwoTasksAreTheirOwn) {
  Plan plan = ReadPlan("fixtures/plans/tasks/outputs-in-two-tasks.yaml");
  plan.schedule = {};
  const std::set<std::string> expected = ResultsOfCalls(HostTraceOf(*target_, plan));
  EXPECT_TRUE(expected.contains("3 CS_OK value=string:\"first\""));
  EXPECT_EQ(expected.size(), StepsById(plan).size());
  size_t switches = 0;
  for (int i = 0; i < 3 * kSeeds; ++i) {
    plan.seed = static_cast<uint64_t>(i);
    plan.schedule = {1 + i % 3, {}};
    const std::string trace = HostTraceOf(*target_, plan);
    switches += trace.find("| switch from=0 to=1 at=") != trace.npos ? 1 : 0;
    EXPECT_EQ(ResultsOfCalls(trace), expected) << "seed " << i;
  }
  EXPECT_GT(switches, 30U);
}

INSTANTIATE_TEST_SUITE_P(Transports, SchedulesTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace generate
}  // namespace cmapsim
