// Generates cases with faults for the machine's libcmap, simulated.
#include "conformance/generate/added_faults.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "conformance/generate/cases.h"
#include "conformance/properties/properties.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace generate {
namespace {

class AddedFaults : public testing::Test {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    target_ = OpenForTest(Transport::kShm);
    ASSERT_NE(target_, nullptr);
    options_.rehearse = [this](const Plan& plan) { return ReadRehearsal(Run(plan)); };
  }

  std::string Run(const Plan& plan) {
    return std::string(target_->Run(plan, TraceLevel::kHost).value());
  }

  std::unique_ptr<Target> target_;
  GenerateOptions options_;
};

TEST_F(AddedFaults, AreOfEachKindAndHitCallsThatHappen) {
  constexpr int64_t kCases = 9;
  std::set<FaultKind> kinds;
  int with_faults = 0;
  int injected = 0;
  for (const Property& property : AllProperties()) {
    for (int64_t i = 1; i < CasesOf(property, kCases); ++i) {
      const Plan plan = GenerateCase(property, options_, 1, i, kCases);
      if (plan.faults.empty()) continue;
      for (const Fault& fault : plan.faults) kinds.insert(fault.kind);
      ++with_faults;
      injected += Run(plan).find(" * ") != std::string::npos ? 1 : 0;
    }
  }
  EXPECT_GT(injected, with_faults * 9 / 10);
  for (const FaultKind kind :
       {FaultKind::kHostSignal, FaultKind::kHostErrno, FaultKind::kServiceReplyError,
        FaultKind::kServiceAcceptRefuse, FaultKind::kServiceReplyDelay,
        FaultKind::kServiceProcessPause, FaultKind::kServiceProcessRestart,
        FaultKind::kServiceConnectionClose}) {
    EXPECT_TRUE(kinds.contains(kind)) << static_cast<int>(kind);
  }
}

TEST_F(AddedFaults, AreTheSameForTheSameSeed) {
  for (const Property& property : AllProperties()) {
    if (!property.name.ends_with("/faults")) continue;
    EXPECT_EQ(GenerateCase(property, options_, 7, 5, 9), GenerateCase(property, options_, 7, 5, 9));
  }
}

TEST_F(AddedFaults, WaitsAreShortenedOnlyWhereTheLibraryKeepsWaking) {
  EXPECT_EQ(MeasureWaits(options_.rehearse).dispatch_ns, WaitLimits::kNone);
  // A library that polls each second.
  const WaitLimits limits = MeasureWaits([this](const Plan& plan) {
    auto ran = options_.rehearse(plan);
    if (ran) ran->counts.calls[static_cast<size_t>(LibcCall::poll)] += ran->end_ns / kSecond;
    return ran;
  });
  EXPECT_LE(limits.dispatch_ns, 6 * kHour);
  EXPECT_GE(limits.dispatch_ns, kHour);
}

}  // namespace
}  // namespace generate
}  // namespace cmapsim
