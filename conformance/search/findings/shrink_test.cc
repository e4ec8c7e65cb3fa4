#include "conformance/search/findings/shrink.h"

#include <gtest/gtest.h>

#include <thread>

#include "conformance/generate/cases.h"
#include "conformance/generate/script.h"

namespace cmapsim::inline search {
namespace {

using std::chrono::steady_clock;

// A plan of sleeps, with RapidCheck's nominal size.
rc::Shrinkable<Plan> Sleeps(uint64_t seed) {
  static const Property property = {"sleeps", {}, "", true, [](suite::Script& s) {
                                      s.Repeat(1, 30, [&] { s.Add(suite::Sleep(s.Below(1000))); });
                                    }};
  return DrawShrinkableCase(property, {}, seed, 1, 2);
}

Nanos Longest(const Plan& plan) {
  Nanos longest = 0;
  for (const Step& step : plan.steps) longest = std::max(longest, step.duration_ns);
  return longest;
}

constexpr auto kNever = steady_clock::time_point::max();

TEST(Shrink, EndsWithTheSmallestPlanThatFails) {
  const auto fails = [](const Plan& plan) { return Longest(plan) >= 50; };
  for (uint64_t seed = 0; seed < 50; ++seed) {
    if (!fails(Sleeps(seed).value())) continue;
    const ShrunkPlan small = ShrinkPlan(Sleeps(seed), fails, kNever);
    EXPECT_TRUE(small.complete);
    ASSERT_EQ(small.plan.steps.size(), 1u);
    EXPECT_EQ(small.plan.steps[0].duration_ns, 50);
  }
}

TEST(Shrink, ReturnsThePlanItselfIfNoSmallerOneFails) {
  const ShrunkPlan small = ShrinkPlan(
      Sleeps(3), [](const Plan&) { return false; }, kNever);
  EXPECT_EQ(small.plan, Sleeps(3).value());
  EXPECT_EQ(small.accepted, 0);
  EXPECT_GT(small.tried, 0);
}

TEST(Shrink, ReturnsTheBestPlanWhenTheTimeIsUp) {
  const auto deadline = steady_clock::now() + std::chrono::milliseconds(30);
  constexpr int kTriesInTime = 3;
  int tries = 0;
  const auto late = [&](const Plan& plan) {
    if (++tries == kTriesInTime) std::this_thread::sleep_until(deadline);
    return Longest(plan) >= 50;
  };
  const ShrunkPlan small = ShrinkPlan(Sleeps(1), late, deadline);
  EXPECT_FALSE(small.complete);
  EXPECT_LE(small.tried, kTriesInTime);
  EXPECT_GE(Longest(small.plan), 50);
}

TEST(Shrink, WithoutTimeRunsNothing) {
  const ShrunkPlan small = ShrinkPlan(
      Sleeps(1), [](const Plan&) -> bool { throw std::runtime_error("must not be run"); },
      steady_clock::now());
  EXPECT_EQ(small.tried, 0);
  EXPECT_EQ(small.plan, Sleeps(1).value());
}

}  // namespace
}  // namespace cmapsim::search
