#include "conformance/programs/trials/possible_changes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <iterator>

#include "conformance/programs/runs/baseline.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/trial_generator.h"
#include "conformance/programs/trials/trials.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr char kTokenKey[] = "runtime.config.totem.token";

Value Uint32Of(uint32_t number) { return Value::Integer(ValueType::kUInt32, number); }

bool IsPossible(const std::string& key, const std::optional<Value>& value, Nanos at_ns = kSecond,
                const Plan& plan = {}) {
  return PossibleChanges(plan, {}, /*real_corosync=*/false).Allows(ChangeAt(key, value, at_ns));
}

TEST(PossibleChanges, IncludeEveryChangeOfAWritableKey) {
  for (const char* const key : {"app.limit", "totem.token", "runtime.members.1.status"}) {
    EXPECT_TRUE(IsPossible(key, std::nullopt)) << key;
    EXPECT_TRUE(IsPossible(key, Value::Binary({}))) << key;
  }
}

TEST(PossibleChanges, KeepAReadOnlyKeyAndItsType) {
  EXPECT_TRUE(IsPossible(kTokenKey, Uint32Of(5000)));
  EXPECT_FALSE(IsPossible(kTokenKey, Uint32Of(0)));
  for (const Nanos at_ns : {Nanos{0}, kSecond}) {
    EXPECT_FALSE(IsPossible(kTokenKey, std::nullopt, at_ns));
    EXPECT_FALSE(IsPossible(kTokenKey, Value::String("cma"), at_ns));
    EXPECT_FALSE(IsPossible("nodelist.node.0.nodeid", Value::String("cma"), at_ns));
  }
  EXPECT_FALSE(IsPossible("nodelist.node.0.name", Value::String(std::string(4096, 'x'))));
  EXPECT_FALSE(IsPossible("config.reload_in_progress", Uint32Of(7)));
}

TEST(PossibleChanges, LetNodesComeAndGo) {
  EXPECT_TRUE(IsPossible("nodelist.node.0.name", std::nullopt));
  EXPECT_TRUE(IsPossible("nodelist.node.5.nodeid", Uint32Of(5)));
  EXPECT_FALSE(IsPossible("nodelist.node.cmapsim", Uint32Of(5)));
  const PossibleChanges possible({}, {}, /*real_corosync=*/false);
  EXPECT_EQ(possible.NewKey("nodelist.", /*is_prefix=*/true)->key, "nodelist.node.1.name");
  EXPECT_EQ(possible.NewKey("app.", /*is_prefix=*/true)->key, "app.cmapsim");
  EXPECT_FALSE(possible.NewKey("system.", /*is_prefix=*/true));
}

TEST(PossibleChanges, OmitASettingOnlyAtTheStart) {
  EXPECT_TRUE(IsPossible("totem.cluster_name", std::nullopt, 0));
  EXPECT_FALSE(IsPossible("totem.cluster_name", std::nullopt));
}

TEST(PossibleChanges, FollowThePlan) {
  Plan plan;
  plan.added_keys = {{"app.fixed", Uint32Of(1), /*read_only=*/true}};
  plan.steps = {ChangeAt(kTokenKey, std::nullopt, kSecond)};
  EXPECT_FALSE(IsPossible("app.fixed", std::nullopt, kSecond, plan));
  EXPECT_FALSE(IsPossible("app.fixed", Value::String("x"), kSecond, plan));
  EXPECT_TRUE(IsPossible(kTokenKey, std::nullopt, kSecond, plan));
}

TEST(PossibleChanges, AreAllThatSweepAndFuzzGenerate) {
  Baseline baseline;
  baseline.plan.steps = {ChangeAt(kTokenKey, Uint32Of(3001), kHour)};
  baseline.change_ns = kHour;
  baseline.signal_ns = 2 * kHour;
  std::vector<Trial> trials = TrialsOf(baseline, {}, /*unfair=*/false);
  std::ranges::move(TrialsOfSituations(baseline), std::back_inserter(trials));
  const ChangeGenerator changes(baseline);
  Random random(1);
  for (std::vector<Step>& steps = trials.emplace_back().steps; steps.size() < 100;) {
    changes.Append(steps, random);
    changes.Mutate(steps, random);
  }
  for (const Trial& trial : trials) {
    for (const Step& step : trial.steps) {
      if (step.key != kTokenKey) continue;
      ASSERT_TRUE(step.value) << DisturbanceText(trial);
      ASSERT_EQ(step.value->type, ValueType::kUInt32) << DisturbanceText(trial);
    }
  }
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
