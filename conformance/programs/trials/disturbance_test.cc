#include "conformance/programs/trials/disturbance.h"

#include <gtest/gtest.h>
#include <signal.h>

#include <cerrno>
#include <vector>

#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

TEST(TrialPriority, PutsFailedCallsLast) {
  const std::vector<Trial> in_order = {
      {{}, {ChangeAt("app.a", std::nullopt, kHour)}},
      {{{.kind = FaultKind::kServiceProcessKill}}, {}},
      {{}, std::vector(300, ChangeAt("app.a", Value::String("x"), kHour))},
      {{{.kind = FaultKind::kHostSignal, .number = SIGHUP}}, {}},
      {{{.kind = FaultKind::kServiceReplyDelay, .delay_ns = kSecond}}, {}},
      {{{.kind = FaultKind::kHostErrno, .call = LibcCall::malloc, .number = ENOMEM}}, {}}};
  for (size_t i = 1; i < in_order.size(); ++i)
    EXPECT_LT(UrgencyOf(in_order[i - 1]), UrgencyOf(in_order[i])) << i;
}

TEST(MeaningOf, TakesStepsInTheOrderOfTheirTimes) {
  const auto is_gone = [](Nanos killed_ns, Nanos started_ns) {
    const Trial trial = {
        {},
        {ServiceAt(ServiceAction::kKill, killed_ns), ServiceAt(ServiceAction::kStart, started_ns)}};
    return MeaningOf(trial).service_gone;
  };
  EXPECT_FALSE(is_gone(kSecond, kHour));
  EXPECT_FALSE(is_gone(kSecond, kSecond));
  EXPECT_TRUE(is_gone(kHour, kSecond));
}

}  // namespace

}  // namespace programs
}  // namespace cmapsim
