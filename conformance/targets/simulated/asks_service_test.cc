// Checks AsksService (sim/plan/operations.h) for every function of the installed library. Beside a
// stopped service, functions that ask the service never return, and the others do.
#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace targets {
namespace {

Step Of(Op op) {
  Step step;
  step.op = op;
  step.key = "test.a";
  return step;
}

// Makes a plan that adds a tracker and an iterator, stops the service, and then calls `op`.
Plan Stopped(Op op) {
  Plan plan;
  plan.steps.push_back(Of(Op::kInitialize));
  Step track = Of(Op::kTrackAdd);
  track.track = kTrackAdd;
  plan.steps.push_back(track);
  plan.steps.push_back(Of(Op::kIterInit));
  Step stop = Of(Op::kService);
  stop.action = ServiceAction::kStop;
  plan.steps.push_back(stop);
  Step step = Of(op);
  step.mode = op == Op::kDispatch ? kDispatchAll : 0;
  if (const auto type = op == Op::kSet ? ValueType::kUInt8 : TypeSetBy(op)) {
    step.value = Value{*type, std::string(FixedValueSize(*type), '\1')};
  }
  plan.steps.push_back(step);
  NumberSteps(plan);
  return plan;
}

class AsksServiceTest : public SimulatedTest {};

TEST_P(AsksServiceTest, IsTrueOfWhatAStoppedServiceHoldsUp) {
  for (const std::string_view name : OpNames()) {
    const Op op = *ParseOp(name);
    if (!IsLibraryCall(op)) continue;
    const auto trace = target_->Run(Stopped(op), TraceLevel::kApi);
    ASSERT_TRUE(trace.has_value()) << trace.error();
    const auto ending = EndingOf(*trace);
    ASSERT_TRUE(ending) << *trace;
    // Accept both endings: a client waits without a timeout while it connects, and wakes
    // periodically in later waits.
    const bool held_up =
        ending->kind == EndingKind::kStall || ending->kind == EndingKind::kDeadlock;
    EXPECT_NE(held_up, ending->kind == EndingKind::kFinished) << name << "\n" << *trace;
    EXPECT_EQ(held_up, AsksService(op)) << name << "\n" << *trace;
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, AsksServiceTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
