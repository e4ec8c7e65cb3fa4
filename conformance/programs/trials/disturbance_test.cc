#include "conformance/programs/trials/disturbance.h"

#include <gtest/gtest.h>
#include <signal.h>

#include <algorithm>
#include <cerrno>
#include <vector>

#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

TEST(Urgency, PutsFailedCallsLast) {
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

}  // namespace

}  // namespace programs
}  // namespace cmapsim
