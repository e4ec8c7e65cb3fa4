// Tests every ending of a run. After each one, the worker must still run another plan.
#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

struct Case {
  const char* name;
  const char* library;  // null: the genuine one
  const char* plan;
  const char* ending;  // how the trace's last line must begin, after the time
};

std::string Ending(std::string_view trace) {
  const auto ending = EndingOf(trace);
  return ending ? std::string(ending->words) : std::string();
}

class EndingsTest : public testing::TestWithParam<std::tuple<Case, Transport>> {};

TEST_P(EndingsTest, IsToldAndStopsNothing) {
  CMAPSIM_NEEDS_LIBCMAP();
  const auto& [c, transport] = GetParam();
  auto target =
      OpenForTest(transport, c.library != nullptr ? std::string("fixtures/wrong/") + c.library
                                                  : std::string(kLibraryForTest));
  ASSERT_NE(target, nullptr);
  const Plan plan = ReadPlan(std::string("fixtures/plans/endings/") + c.plan);
  const auto trace = target->Run(plan, TraceLevel::kApi);
  ASSERT_TRUE(trace.has_value()) << trace.error();
  EXPECT_TRUE(Ending(*trace).starts_with(c.ending)) << Ending(*trace);
  EXPECT_TRUE(ParseTrace(*trace).has_value()) << *trace;
  EXPECT_NE(trace->find("> 0 initialize"), std::string_view::npos)
      << "what was recorded before the end is lost";

  // A plan that none of these libraries breaks.
  const Plan harmless = PlanOf("steps: [{op: initialize}, {op: finalize}]");
  EXPECT_EQ(Ending(TraceOf(*target, harmless)), "finished");
}

constexpr Case kCases[] = {
    {"Finished", nullptr, "finished.yaml", "finished"},
    {"Deadlock", nullptr, "deadlock.yaml", "deadlock poll"},
    {"Stall", nullptr, "stall.yaml", "stall"},
    {"Livelock", nullptr, "livelock.yaml", "livelock"},
    {"LivelockOfTheLibrary", "livelocks.so", "finished.yaml", "livelock"},
    {"Hang", "hangs.so", "finished.yaml", "hang"},
    {"Exit", "exits.so", "finished.yaml", "exit 3"},
    {"Crash", "crashes.so", "finished.yaml", "crash SIGSEGV"},
    {"Abort", "aborts.so", "finished.yaml", "crash SIGABRT"},
};

INSTANTIATE_TEST_SUITE_P(All, EndingsTest,
                         testing::Combine(testing::ValuesIn(kCases), BothTransports()),
                         [](const auto& info) {
                           return std::string(std::get<0>(info.param).name) +
                                  (std::get<1>(info.param) == Transport::kShm ? "Shm" : "Socket");
                         });

// Otherwise the bound of processor time would end the run, at another virtual time in each.
TEST(Endings, OfAWaitBesideATrackedStatisticIsADeadlock) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(Transport::kShm, std::string(kLibraryForTest));
  ASSERT_NE(target, nullptr);
  EXPECT_EQ(Ending(TraceOf(*target, PlanOf(R"(clock: {reading: 1ns}
steps:
  - {op: initialize_map, map: STATS}
  - {op: track_add, key: stats.srp.orf_token_rx, track: [modify]}
  - {op: initialize, connection: 1}
  - {op: dispatch, connection: 1, mode: ONE})"))),
            "deadlock poll");
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
