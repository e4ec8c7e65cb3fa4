#include "conformance/generate/script.h"

#include <gtest/gtest.h>

#include "sim/service/cmap/service.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// Makes changes in the simulated service, and counts the events of a connection that tracks all of
// them.
class OneService {
 public:
  OneService() : service_(cmap::FreshCorosyncKeys()) {
    service_.SetNotify([this](cmap::ConnectionId, const cmap::Notification&) { ++events_; });
    service_.Connect(1, Transport::kShm);
    uint64_t handle = 0;
    EXPECT_EQ(service_.TrackAdd(1, "test.", kTrackAll | kTrackPrefix, 1, handle),
              cmap::CsError::kOk);
  }

  int EventsOf(const Step& step) {
    events_ = 0;
    const std::string& key = *step.key;
    cmap::CsError error = cmap::CsError::kOk;
    if (step.op == Op::kSet) error = service_.Set(1, key, step.value->type, step.value->bytes);
    if (step.op == Op::kDelete) error = service_.Delete(1, key);
    if (step.op == Op::kInc) error = service_.AdjustInt(1, key, 1);
    if (step.op == Op::kDec) error = service_.AdjustInt(1, key, -1);
    EXPECT_EQ(error, cmap::CsError::kOk) << key;
    return events_;
  }

 private:
  cmap::Service service_;
  int events_ = 0;
};

TEST(Script, EachChangeIsOneEventForATrackerOfAllChanges) {
  for (uint64_t seed = 0; seed < 300; ++seed) {
    Script script({}, 0, {rc::Random(seed), 0});
    OneService service;
    for (int i = 0; i < 30; ++i) {
      const Step change = script.AnyChange({.sizes = seed % 2 == 0 ? 2 : kSizeCount});
      EXPECT_EQ(service.EventsOf(change), 1) << "seed " << seed;
    }
  }
}

TEST(Script, LaterStepsComeInTheOrderInWhichTheyWereWritten) {
  for (const bool live : {false, true}) {
    Script script({.live = live}, 0, {rc::Random(1), 0});
    script.LaterChanges(50, 50);
    Nanos last = 0;
    for (const Step& step : script.End().steps) {
      ASSERT_GT(step.after_ns, last);
      last = step.after_ns.value_or(0);
    }
  }
}

TEST(Script, DeletesNoKeyTwiceUnderAnIterator) {
  for (const bool live : {false, true}) {
    Script script({.live = live});
    EXPECT_TRUE(script.MayDelete("test.a"));
    script.Add(IterInit(0, "test."));
    EXPECT_TRUE(script.MayDelete("test.a", /*stays_deleted=*/true));
    EXPECT_FALSE(script.MayDelete("test.a", /*stays_deleted=*/true));
    EXPECT_EQ(script.MayDelete("test.b"), !live);
  }
}

TEST(Script, EndsByDispatchingAndFinalizingEachConnection) {
  Script script({});
  script.Connect(0);
  script.Connect(3);
  const Plan plan = script.End();
  ASSERT_EQ(plan.steps.size(), 6u);
  EXPECT_EQ(plan.steps[2].op, Op::kDispatch);
  EXPECT_EQ(plan.steps[3].op, Op::kFinalize);
  EXPECT_EQ(plan.steps[5].op, Op::kFinalize);
  EXPECT_EQ(plan.steps[5].connection, 3);
}

TEST(Script, ABlockingDispatchComesAfterTheStepThatEndsIt) {
  // The first number chooses the ending.
  Script finalizes({}, kDispatchBlocking, Choices(Numbers{7}));
  finalizes.ConnectForDispatch();
  finalizes.Dispatch(3);
  const Plan one = finalizes.plan();
  ASSERT_EQ(one.steps.size(), 4u);
  EXPECT_EQ(one.steps[1].on_callback[0].steps[0].op, Op::kFinalize);
  EXPECT_EQ(one.steps[2].op, Op::kSet);
  EXPECT_EQ(one.steps[2].key, one.steps[1].key);

  Script killed({}, kDispatchBlocking, Choices(Numbers{1}));
  killed.ConnectForDispatch();
  killed.LaterChanges(1, 1);
  killed.Dispatch(1);
  const Plan two = killed.plan();
  EXPECT_EQ(two.steps[2].op, Op::kService);
  EXPECT_GT(two.steps[2].after_ns, two.steps[1].after_ns);
}

TEST(Script, StartsTasksBeforeItsOwnStepsAndJoinsThemAfter) {
  Script script({});
  script.Add(Initialize());
  script.AddConcurrently([&] {
    for (const int32_t task : {2, 0, 1}) script.AddTo(task, FdGet(task));
  });
  const Plan plan = script.End();
  std::vector<std::pair<Op, int32_t>> steps;
  for (const Step& step : plan.steps) steps.emplace_back(step.op, step.task);
  const decltype(steps) expected = {{Op::kInitialize, 0}, {Op::kStart, 1}, {Op::kStart, 2},
                                    {Op::kFdGet, 0},      {Op::kJoin, 1},  {Op::kJoin, 2}};
  EXPECT_EQ(steps, expected);
  ASSERT_EQ(plan.tasks.size(), 2u);
  EXPECT_EQ(plan.tasks[1].steps[0].connection, 2);
}

}  // namespace
}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
