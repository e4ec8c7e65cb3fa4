// Judges plans that show a defect, and shrinks them.
#include "conformance/sweep/plan_findings.h"

#include <algorithm>

#include "conformance/search/findings/shrink.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace sweep {
namespace {

constexpr auto kNever = std::chrono::steady_clock::time_point::max();

bool HasFindingWithId(const std::vector<PlanFinding>& findings, std::string_view name) {
  return std::any_of(findings.begin(), findings.end(),
                     [&](const PlanFinding& f) { return f.id == name; });
}

std::string Names(const std::vector<PlanFinding>& findings) {
  std::string all;
  for (const PlanFinding& f : findings) all += f.id + (f.known.empty() ? "\n" : " (known)\n");
  return all;
}

class PlanFindings : public testing::Test {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    Open(kLibraryForTest);
  }

  void Open(const std::string& library) {
    judge_.reset();
    target_ = OpenForTest(Transport::kShm, library);
    judge_.emplace(*target_, CorosyncExpectations());
  }

  std::vector<PlanFinding> Judge(const Plan& plan) {
    auto findings = judge_->Judge(plan);
    EXPECT_TRUE(findings) << findings.error();
    return std::move(*findings);
  }

  // Shrinks the plan as long as it shows its worst finding.
  Plan Shrink(const Plan& plan) {
    const std::string name = Judge(plan).front().id;
    const ShrunkPlan small = ShrinkStructure(
        plan, [&](const Plan& p) { return HasFindingWithId(Judge(p), name); }, kNever);
    EXPECT_TRUE(HasFindingWithId(Judge(small.plan), name));
    return small.plan;
  }

  std::unique_ptr<SimulatedTarget> target_;
  std::optional<PlanJudge> judge_;
};

Plan PlanWithManySteps() {
  return PlanOf(R"(
seed: 5
steps:
  - {op: initialize}
  - {op: initialize, connection: 1}
  - {op: set, key: test.a, value: uint32:7}
  - {op: get, key: test.a, buffer: 64}
  - {op: track_add, connection: 1, key: test., track: [add, modify, delete, prefix]}
  - {op: set, key: test.b, value: string:"words"}
  - {op: dispatch, connection: 1, mode: ALL}
  - {op: set, by: peer, after: 5h, key: test.c, value: uint8:1}
  - {op: dispatch, connection: 1, mode: ONE}
  - {op: finalize, connection: 1}
  - {op: finalize}
)");
}

TEST_F(PlanFindings, OfACorrectPlanAreOnlyKnownOnes) {
  const auto findings = Judge(PlanWithManySteps());
  for (const PlanFinding& finding : findings) EXPECT_NE(finding.known, "") << finding.id;
  EXPECT_LE(CountSteps(Shrink(PlanWithManySteps())), 5U);
}

TEST_F(PlanFindings, OfAWrongLibraryNameTheClauseAndShrinkToFewSteps) {
  Open("fixtures/wrong/one_ok_without_callback.so");
  const auto findings = Judge(PlanWithManySteps());
  ASSERT_FALSE(findings.empty());
  EXPECT_EQ(findings.front().clause, "cmap_dispatch.one") << Names(findings);
  EXPECT_LE(CountSteps(Shrink(PlanWithManySteps())), 4U);
}

// The genuine library crashes here, and no fault excuses that.
TEST_F(PlanFindings, OfACrashShrinkToTheFaultThatCausesIt) {
  Plan plan = PlanWithManySteps();
  plan.faults = PlanOf(R"(
faults:
  - {fault: host.malloc.errno, errno: ENOMEM, nth: 40}
  - {fault: host.malloc.errno, errno: ENOMEM, nth: 2}
  - {fault: host.malloc.errno, errno: ENOMEM, nth: 3}
  - {fault: host.malloc.errno, errno: ENOMEM, nth: 4}
  - {fault: service.reply.delay, nth: 2, delay: 24h}
steps: []
)")
                    .faults;
  const auto findings = Judge(plan);
  ASSERT_FALSE(findings.empty());
  EXPECT_TRUE(findings.front().id.starts_with("ends as crash")) << Names(findings);
  const Plan small = Shrink(plan);
  EXPECT_EQ(small.faults.size(), 1U) << FormatPlan(small);
  EXPECT_EQ(CountSteps(small), 1U) << FormatPlan(small);
}

// Effects that a fault does not excuse are found by comparison with the run without it.
TEST_F(PlanFindings, OfSweepsAreFoundAgain) {
  Plan plan = PlanWithManySteps();
  plan.faults =
      PlanOf("faults: [{fault: host.malloc.errno, errno: ENOMEM, from: 12}]\nsteps: []\n").faults;
  bool left = false;
  for (plan.faults[0].from = 1; plan.faults[0].from < 30 && !left; ++plan.faults[0].from) {
    const auto findings = Judge(plan);
    left = Names(findings).find("left open") != std::string::npos;
  }
  EXPECT_TRUE(left);
}

}  // namespace
}  // namespace sweep
}  // namespace cmapsim
