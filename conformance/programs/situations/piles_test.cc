
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "conformance/programs/runs/statements.h"
#include "conformance/programs/situations/situations.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

std::string TraceOfLeftIterator(Nanos at_ns) {
  return fmt::format("{0} > 0 iter_init key=app.\n{0} < 0 CS_OK iter=i{0}\n", at_ns);
}

TEST(Piles, RepeatEachKindOfEventOfATrackedKey) {
  Baseline baseline;
  baseline.signal_ns = kDay;
  baseline.plan.steps = {ChangeAt("app.a", Value::String("x"), kHour),
                         ChangeAt("app.b", Value::String("x"), 2 * kHour)};
  baseline.run.trace = "0 > 0 track_add key=app.b track=7\n0 < 0 CS_OK track=k1\n";
  std::vector<Trial> trials;
  AddRemakes(baseline, trials);
  ASSERT_EQ(trials.size(), 1);
  EXPECT_EQ(DisturbanceText(trials[0]), "steady peer delete, set app.b 64 times");
  EXPECT_EQ(std::ranges::count(trials[0].steps, Op::kDelete, &Step::op), kRemakes);
  EXPECT_EQ(std::ranges::count(trials[0].steps, OtherValue(Value::String("x")), &Step::value),
            kRemakes);
}

TEST(Repetitions, ChangeAKeyWhoseValueIsOne) {
  Baseline baseline;
  baseline.change_ns = kHour;
  baseline.signal_ns = kDay;
  baseline.plan.steps = {ChangeAt("app.on", Value::Integer(ValueType::kUInt8, 1), kHour)};
  std::vector<Trial> trials;
  AddRepetitions(baseline, trials);
  EXPECT_NE(trials.at(1).steps[0].value, trials.at(1).steps[1].value);
}

TEST(Piles, ShowInTheBaselineOfAProgramThatPolls) {
  Baseline baseline;
  for (int round = 0; round < 8; ++round)
    baseline.run.trace += TraceOfLeftIterator(round * kSecond);
  EXPECT_EQ(FindingsOfBaseline(baseline).at(0).place, "iterators");
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
