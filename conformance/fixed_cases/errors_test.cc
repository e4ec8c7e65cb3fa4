// Tests the table of error codes: it must be complete, and each plan must show the code in its
// name.
#include "conformance/fixed_cases/errors.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string>
#include <vector>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/judge/history.h"
#include "conformance/judge/judge.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace fixed_cases {
namespace {

TEST(ErrorCodes, EachHasAPlanOrAReason) {
  EXPECT_EQ(ErrorPairs().size(), 146U) << "17 functions by 8 codes, and 10 more";
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    EXPECT_TRUE(!pair.witnesses.empty() || !pair.reason.empty())
        << pair.clause->id << ": write a plan fixtures/plans/errors/" << pair.function << "."
        << pair.code << ".yaml, or a reason into conformance/fixed_cases/error_codes.yaml";
    for (const ErrorWitness& witness : pair.witnesses) {
      EXPECT_NE(witness.means, "") << witness.path << ": begin with \"# <what causes the code>\"";
    }
  }
}

TEST(ErrorCodes, EachPlanAndEachReasonIsUsed) {
  EXPECT_EQ(IdleErrorEntries(), std::vector<std::string>());
}

TEST(ErrorCodes, HaveAPlanForBothTransportsOrNone) {
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      const bool shown = std::any_of(pair.witnesses.begin(), pair.witnesses.end(),
                                     [&](const ErrorWitness& w) { return w.AppliesTo(transport); });
      EXPECT_EQ(shown, !pair.witnesses.empty()) << pair.clause->id;
    }
  }
}

class ErrorPlans : public SimulatedTest {};

TEST_P(ErrorPlans, MakeTheirFunctionsReturnTheirCodes) {
  const auto cases = RunErrorCodes(*target_, {});
  ASSERT_TRUE(cases.has_value()) << cases.error();
  for (const FunctionErrorCode& pair : ErrorPairs()) {
    for (const ErrorWitness& witness : pair.witnesses) {
      if (!witness.AppliesTo(GetParam())) continue;
      EXPECT_NE(std::ranges::find(*cases, witness.path, &WrittenCase::plan), cases->end())
          << witness.path << " did not run";
    }
  }
  for (const WrittenCase& one : *cases) {
    if (one.plan.empty()) continue;  // the code has a reason instead
    SCOPED_TRACE(one.plan + ": " + one.detail);
    if (one.plan.ends_with("/cmap_dispatch.CS_ERR_INTERRUPT.yaml")) {
      // corosync's library continues to wait after a real signal, so the code is not seen.
      EXPECT_FALSE(one.seen.has_value());
      EXPECT_FALSE(one.skipped);
      const Plan plan = ReadPlan(one.plan);
      const std::string trace = TraceOf(*target_, plan);
      const auto events = ParseTrace(trace);
      ASSERT_TRUE(events.has_value()) << trace;
      EXPECT_NE(std::ranges::find(*events, '!', &TraceEvent::mark), events->end()) << trace;
      const auto operations = ReadHistory(PlanSteps(plan), plan.faults, *events).operations;
      const auto dispatch =
          operations.Last([](const Operation& call) { return call.step->op == Op::kDispatch; });
      EXPECT_TRUE(dispatch && operations[dispatch].Ok()) << trace;
      continue;
    }
    ASSERT_TRUE(one.seen.has_value());
    const std::string code = one.clause.substr(one.clause.rfind('.') + 1);
    const Expectation* known = CorosyncExpectations().Find(one.clause, one.seen->situation);
    EXPECT_EQ(one.seen->outcome, known != nullptr ? known->accept.front() : code);
  }
}

INSTANTIATE_TEST_SUITE_P(Transports, ErrorPlans, BothTransports(), NameOfTransport);

// --- What a trace shows

constexpr std::string_view kPlan = R"(
faults: [{fault: host.send.errno, errno: EINTR, nth: 2}]
steps:
  - {op: initialize}
  - {op: set, key: test.a, value: uint8:1}
)";

WrittenCase CaseOfTrace(const std::string& trace) {
  static const auto* const pair = new FunctionErrorCode{
      .clause = ClauseRegister::Get().Find("cmap_set.errors.CS_ERR_INTERRUPT"),
      .function = "cmap_set",
      .code = "CS_ERR_INTERRUPT",
      .witnesses = {},
      .reason = {}};
  ErrorWitness witness;
  witness.means = "A signal.";
  witness.plan = PlanOf(kPlan);
  return JudgeErrorWitness(*pair, witness, trace);
}

const std::string kInSet =
    "0 > 0 initialize connection=0\n0 < 0 CS_OK handle=h1\n0 > 1 set connection=0\n";
const std::string kInjected = kInSet + "0 * 0 host.send.errno nth=2\n";

WrittenCase Returned(const std::string& result) {
  return CaseOfTrace(kInjected + "0 < 1 " + result + "\n0 = finished\n");
}

TEST(ErrorWitness, ConformsIfTheCallReturnsTheCode) {
  const WrittenCase shown = CaseOfTrace(kInjected + "0 < 1 CS_ERR_INTERRUPT\n0 = finished\n");
  ASSERT_TRUE(shown.seen.has_value()) << shown.detail;
  EXPECT_EQ(shown.seen->conformity, Conformity::kConforms);
  EXPECT_EQ(shown.detail, "A signal.");
}

TEST(ErrorWitness, ShowsNothingIfTheFaultAllowsTheOtherResult) {
  for (const std::string result : {"CS_OK", "CS_ERR_LIBRARY"}) {
    const WrittenCase shown = Returned(result);
    EXPECT_FALSE(shown.seen.has_value()) << shown.detail;
  }
}

TEST(ErrorWitness, DepartsIfTheCallReturnsAnotherCode) {
  for (const std::string result : {"CS_ERR_ACCESS", "CS_ERR_NO_MEMORY"}) {
    const WrittenCase shown = Returned(result);
    ASSERT_TRUE(shown.seen.has_value()) << shown.detail;
    EXPECT_EQ(shown.seen->conformity, Conformity::kDeparts);
    EXPECT_EQ(shown.seen->outcome, result);
    EXPECT_EQ(shown.detail,
              "expected CS_ERR_INTERRUPT from cmap_set, got " + result + "; test case: A signal.");
  }
}

TEST(ErrorWitness, DepartsIfTheRunEndsInTheCall) {
  const WrittenCase shown = CaseOfTrace(kInjected + "0 = crash SIGSEGV\n");
  ASSERT_TRUE(shown.seen.has_value()) << shown.detail;
  EXPECT_EQ(shown.seen->outcome, "crash SIGSEGV");
  EXPECT_EQ(shown.seen->conformity, Conformity::kDeparts);
}

TEST(ErrorWitness, ShowsNothingIfTheFaultMissedTheCall) {
  EXPECT_EQ(CaseOfTrace(kInSet + "0 < 1 CS_ERR_INTERRUPT\n0 = finished\n").detail,
            "cmap_set made no call that matches the fault");
  const WrittenCase early = CaseOfTrace(
      "0 > 0 initialize connection=0\n0 * 0 host.send.errno nth=2\n0 < 0 CS_ERR_INTERRUPT\n"
      "0 > 1 set connection=0\n0 < 1 CS_ERR_BAD_HANDLE\n0 = finished\n");
  EXPECT_EQ(early.detail, "the fault was injected outside the intended call");
  EXPECT_FALSE(early.seen.has_value());
}

TEST(ErrorWitness, ShowsNothingIfTheLibraryLacksTheFunction) {
  const WrittenCase lacking = CaseOfTrace(kInSet + "0 < 1 NOT_OFFERED\n0 = finished\n");
  EXPECT_FALSE(lacking.seen.has_value());
  EXPECT_EQ(lacking.detail, "not offered: cmap_set");
}

TEST(ErrorWitness, ShowsNothingIfTheCallWasNotMade) {
  EXPECT_EQ(CaseOfTrace("0 > 0 initialize connection=0\n0 = deadlock\n").detail,
            "the run ended before cmap_set was called");
}

// --- Several targets

// The state that the targets of this test share.
struct Meeting {
  std::mutex mutex;
  std::condition_variable changed;
  int runs = 0;
  bool slow_one_runs = false;
};

// A target whose daemon dies in every case. A slow one needs as much time for its first case as the
// others for 30. The others wait until it has begun.
class DyingTarget : public Target {
 public:
  DyingTarget(Meeting& meeting, bool slow) : meeting_(meeting), slow_(slow) {
    info_.service = "sim";
  }
  [[nodiscard]] const TargetInfo& info() const override { return info_; }
  [[nodiscard]] ErrorOr<std::string_view> Run(const Plan& plan, TraceLevel) override {
    std::unique_lock lock(meeting_.mutex);
    if (slow_) meeting_.slow_one_runs = true;
    meeting_.changed.notify_all();
    // The wait ends early, unless a defect makes the targets run one after the other.
    meeting_.changed.wait_for(lock, std::chrono::minutes(2), [this] { return !MustWait(); });
    ++meeting_.runs;
    meeting_.changed.notify_all();
    trace_ = "0 > " + std::to_string(plan.steps.size() - 1) + " call\n" +
             "0 = finished service-ended signal SIGABRT\n";
    return trace_;
  }

 private:
  [[nodiscard]] bool MustWait() const {
    return slow_ ? meeting_.runs < 30 : !meeting_.slow_one_runs;
  }

  Meeting& meeting_;
  bool slow_;
  TargetInfo info_;
  std::string trace_;
};

std::vector<std::string> RunAndDescribeCases(Target& target, const std::vector<Target*>& others) {
  const auto cases = RunErrorCodes(target, {.others = others});
  if (!cases) return {cases.error()};
  std::vector<std::string> told;
  for (const WrittenCase& one : *cases) told.push_back(one.property + ": " + one.detail);
  return told;
}

TEST(ErrorCodes, GiveTheSameResultsOnSeveralTargets) {
  Meeting alone;
  alone.slow_one_runs = true;
  DyingTarget only(alone, /*slow=*/false);
  const std::vector<std::string> expected = RunAndDescribeCases(only, {});
  EXPECT_EQ(alone.runs, 20) << "then the others are left out";

  Meeting together;
  DyingTarget slow(together, /*slow=*/true);
  DyingTarget second(together, /*slow=*/false);
  DyingTarget third(together, /*slow=*/false);
  EXPECT_EQ(RunAndDescribeCases(slow, {&second, &third}), expected);
  EXPECT_GT(together.runs, 30) << "others did not run beside the slow one";
}

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
