// Beside a real corosync in a world, the trace of a plan depends on the plan alone, and is what the
// machine's clock gives.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generate/cases.h"
#include "conformance/generate/suite.h"
#include "conformance/properties/properties.h"
#include "conformance/targets/live/live_test_support.h"

namespace cmapsim {
inline namespace targets {
namespace {

class WorldTargetTest : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    auto world = OpenLiveForTest(GetParam());
    if (!world) GTEST_SKIP() << world.error();
    world_ = std::move(*world);
  }

  std::unique_ptr<LiveTarget> world_;
};

// One plan of every `each`-th property, by its name.
std::vector<std::pair<std::string, Plan>> GeneratePlans(const GenerateOptions& options,
                                                        uint64_t each) {
  std::vector<std::pair<std::string, Plan>> plans;
  uint64_t number = SeedOfTest();
  for (const Property& property : AllProperties()) {
    if (!property.RunsWith(options) || ++number % each != 0) continue;
    plans.emplace_back(property.name, GenerateCase(property, options, SeedOfTest(), 1, 4));
  }
  return plans;
}

TEST_P(WorldTargetTest, TracesDoNotDependOnEarlierCases) {
  auto backward = OpenLiveForTest(GetParam());
  ASSERT_TRUE(backward) << backward.error();
  const auto plans = GeneratePlans({.transport = GetParam(), .live = true, .in_world = true}, 2);
  std::vector<std::string> traces;
  for (const auto& [name, plan] : plans) {
    traces.push_back(TraceOf(*world_, plan));
    ASSERT_TRUE(EndingOf(traces.back())) << name << ": " << traces.back();
  }
  for (size_t i = plans.size(); i-- > 0;) {
    const auto& [name, plan] = plans[i];
    const std::string again = TraceOf(**backward, plan);
    // Compare these traces without times: corosync sends queued events at its next timer wakeup.
    if (name.starts_with("full-ring/") || name.ends_with("/large-values") ||
        name.ends_with("/backlog") || name.ends_with("/after-backlog")) {
      EXPECT_EQ(Comparable(again), Comparable(traces[i])) << name;
    } else {
      EXPECT_EQ(again, traces[i]) << name;
    }
  }
}

// The tracker splits the node that the iterator points to. Then one deletion leaves the key.
TEST_P(WorldTargetTest, AKeyThatOutlivesItsDeletionDoesNotReachTheNextCase) {
  const Plan plan = PlanOf(R"(
steps:
  - {op: initialize}
  - {op: get, key: other.abc}
  - {op: set, key: other.abc, value: uint8:1}
  - {op: iter_init, key: other}
  - {op: iter_next}
  - {op: track_add, key: other., track: [add, prefix]}
  - {op: iter_next}
  - {op: iter_finalize}
)");
  for (const bool real_time : {false, true}) {
    auto target = OpenLiveForTest(GetParam(), real_time);
    if (!target) GTEST_SKIP() << target.error();
    for (int run = 0; run < 2; ++run) {
      const std::string trace = TraceOf(**target, plan);
      EXPECT_NE(trace.find("< 1 CS_ERR_NOT_EXIST"), trace.npos) << trace;
    }
  }
}

// Plans in which the kernel decides who is first are left out, and so are statistics.
TEST_P(WorldTargetTest, TheMachinesClockGivesTheSameTraces) {
  auto real = OpenLiveForTest(GetParam(), /*real_time=*/true);
  ASSERT_TRUE(real) << real.error();
  int compared = 0;
  for (const auto& [name, plan] : GeneratePlans({.transport = GetParam(), .live = true}, 8)) {
    const auto is_open = [](const Step* step) {
      return step->after_ns || step->op == Op::kInitializeMap;
    };
    if (!plan.faults.empty() || std::ranges::any_of(StepsById(plan), is_open)) continue;
    EXPECT_EQ(Comparable(TraceOf(*world_, plan)), Comparable(TraceOf(**real, plan))) << name;
    ++compared;
  }
  EXPECT_GT(compared, 5);
}

TEST_P(WorldTargetTest, DaysPassAtOnceAndEndInTime) {
  const Plan plan = PlanOf(R"(
faults:
  - {fault: service.reply.delay, nth: 2, delay: 2d}
steps:
  - {op: initialize}
  - {op: track_add, key: test.a, track: [add]}
  - {op: set, by: peer, after: 3d, key: test.a, value: uint8:1}
  - {op: dispatch, mode: ONE}
  - {op: get, key: test.a}
  - {op: sleep, duration: 1d}
)");
  const std::string trace = TraceOf(*world_, plan);
  EXPECT_NE(trace.find(std::to_string(3 * kDay) + " < 3 CS_OK"), trace.npos) << trace;
  const auto ending = EndingOf(trace);
  ASSERT_TRUE(ending) << trace;
  EXPECT_EQ(ending->kind, EndingKind::kFinished) << trace;
  EXPECT_EQ(ending->at_ns / kSecond, 6 * kDay / kSecond) << trace;
}

TEST_P(WorldTargetTest, ASignalReachesAWaitingDispatch) {
  const std::string trace = TraceOf(*world_, PlanOf(R"(
steps:
  - {op: sigaction, signal: SIGUSR1}
  - {op: initialize}
  - {op: track_add, key: test.a, track: [add]}
  - {op: signal, signal: SIGUSR1, after: 1s}
  - {op: set, by: peer, after: 2s, key: test.a, value: uint8:1}
  - {op: dispatch, mode: ONE}
)"));
  const size_t handler = trace.find(" ! 0 signal=SIGUSR1");
  EXPECT_GT(handler, trace.find(" > 5 dispatch")) << trace;
  EXPECT_LT(handler, trace.find(" < 5 CS_OK")) << trace;
  EXPECT_EQ(trace.find("CS_ERR_"), trace.npos) << trace;
}

// In a plan with a fault, cmapsim queues the events in place of the daemon.
TEST_P(WorldTargetTest, EventsThatFindNoSpaceComeLaterInAPlanWithAFault) {
  std::string text = R"(
faults: [{fault: service.reply.delay, nth: 1000, delay: 1s}]
steps:
  - {op: initialize}
  - {op: track_add, key: test.a, track: [add, modify]}
)";
  constexpr int kEvents = 90;
  for (int i = 0; i < kEvents; ++i) {
    text += "  - {op: set, by: peer, key: test.a, value: binary:" + std::to_string(10 + i) +
            "*16384}\n";
  }
  for (int i = 0; i < kEvents; ++i) text += "  - {op: dispatch, mode: ONE}\n";
  const auto ending = EndingOf(TraceOf(*world_, PlanOf(text)));
  ASSERT_TRUE(ending);
  EXPECT_EQ(ending->kind, EndingKind::kFinished);
}

INSTANTIATE_TEST_SUITE_P(Transports, WorldTargetTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
