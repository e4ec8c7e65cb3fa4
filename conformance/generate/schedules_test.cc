// Runs tasks under several hundred schedules. Each schedule can be replaced by its switches.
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

class SchedulesTest : public SimulatedTest {};

TEST_P(SchedulesTest, AGeneratedScheduleAndItsSwitchesGiveTheSameApiTrace) {
  size_t switches = 0;
  for (const std::string& file : PlanFiles()) {
    if (file.find("/tasks/") == std::string::npos) continue;
    Plan plan = ReadPlan(file);
    if (plan.tasks.empty()) continue;
    for (int i = 0; i < kSeeds; ++i) {
      plan.seed = static_cast<uint64_t>(i);
      plan.schedule = {1 + i % 5, {}};
      const std::string trace = HostTraceOf(*target_, plan);
      const Plan same = ExplicitSchedule(plan, trace);
      EXPECT_EQ(same.schedule.one_in, 0);
      switches += same.schedule.switches.size();
      EXPECT_EQ(ApiTraceWithoutTime(HostTraceOf(*target_, same)), ApiTraceWithoutTime(trace))
          << file << " seed " << i;
    }
  }
  EXPECT_GT(switches, 100U);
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
