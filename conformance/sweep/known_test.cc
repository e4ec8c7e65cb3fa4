// Tests the known findings of corosync's library under faults. The plan that an entry names as its
// evidence must still show the finding.
#include "conformance/sweep/known.h"

#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "conformance/sweep/judge_plan.h"
#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace sweep {
namespace {

using Signatures = std::vector<std::string>;

class KnownFindingsTest : public testing::Test {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
      targets_[transport] = OpenForTest(transport);
      ASSERT_NE(targets_[transport], nullptr);
    }
  }

  Signatures Show(const Plan& plan) {
    const auto seen = SignaturesOf(plan, *targets_[plan.transport]);
    if (!seen) ADD_FAILURE() << seen.error();
    return seen ? *seen : Signatures();
  }

  std::map<Transport, std::unique_ptr<Target>> targets_;
};

TEST_F(KnownFindingsTest, AreAllThatTheirPlansShowAndWhatTheseName) {
  const KnownFindings& known = CorosyncKnownFindings();
  for (const KnownFinding& entry : known.list) {
    const Signatures seen = Show(ReadPlan(entry.evidence));
    SCOPED_TRACE(entry.evidence + " shows " + testing::PrintToString(seen));
    std::string head;
    std::getline(std::ifstream(entry.evidence), head);
    bool is_shown = false;
    bool is_named = false;
    for (const std::string& signature : seen) {
      EXPECT_NE(known.Find(signature), nullptr) << signature;
      is_shown = is_shown || known.Find(signature) == &entry;
      is_named = is_named || head == "# finding: " + signature;
    }
    EXPECT_TRUE(is_shown) << entry.id.text();
    EXPECT_TRUE(is_named) << head;
  }
}

TEST_F(KnownFindingsTest, AreNotShownWithoutTheFault) {
  Plan plan = ReadPlan(CorosyncKnownFindings().list.front().evidence);
  plan.faults.clear();
  EXPECT_EQ(Show(plan), Signatures());
}

TEST(KnownFindingsOfPrograms, AreIdsAndNoGlobs) {
  KnownFindings known;
  known.AddId("crash-[a]*", "why");
  EXPECT_NE(known.Find("crash-[a]*"), nullptr);
  EXPECT_EQ(known.Find("crash-a"), nullptr);
}

TEST(KnownFindingsFile, WithABadGlobIsRefusedWithItsPlace) {
  const auto known = LoadKnownFindings(
      "target: x\nknown:\n  - signature: 'crash: [f'\n    reason: r\n    evidence: e\n", "x.yaml");
  ASSERT_FALSE(known);
  EXPECT_EQ(known.error().find("x.yaml:3:16: bad glob at column 8: missing \"]\""), 0U)
      << known.error();
}

TEST(SweepPlansTest, AreAllTheEvidenceOfAnEntry) {
  std::set<std::string> evidence;
  for (const KnownFinding& entry : CorosyncKnownFindings().list) evidence.insert(entry.evidence);
  for (const std::string& path : PlanFiles()) {
    if (!path.starts_with("fixtures/plans/sweep/")) continue;
    EXPECT_TRUE(evidence.contains(path)) << path;
  }
}

}  // namespace
}  // namespace sweep
}  // namespace cmapsim
