#include "conformance/cluster/judge/spec/known_defects.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "conformance/cluster/generate/variations.h"

namespace cmapsim {
inline namespace cluster {
namespace {

ErrorOr<std::vector<KnownDefect>> Loaded(const std::string& fields) {
  return LoadKnownDefects("defects: [{reason: r, evidence: e, " + fields + "}]", "a.yaml");
}

TEST(KnownDefects, AreFoundByTheirWholeIdUntilTheyAreMended) {
  const auto defects =
      Loaded("id: group.leave, also: group.gap/x, versions: 3.1.0..3.1.5, mended: 3.1.6").value();
  for (const char* const version : {"3.1.5", "3.0.4", ""}) {
    EXPECT_NE(FindKnownDefect(defects, "group.leave", version), nullptr) << version;
  }
  EXPECT_NE(FindKnownDefect(defects, "group.gap/x", "3.1.5"), nullptr);
  EXPECT_EQ(FindKnownDefect(defects, "group.leave", "3.1.10"), nullptr);
  EXPECT_EQ(FindKnownDefect(defects, "group.leave/settled", "3.1.5"), nullptr);
}

TEST(KnownDefects, CountAgainOnceCorosyncHasFixedThem) {
  const char* const newest = "3.1.10.24-6523";
  EXPECT_NE(FindKnownDefect(CorosyncDefects(), "group.ghost/of-no-member", "3.1.10"), nullptr);
  EXPECT_EQ(FindKnownDefect(CorosyncDefects(), "group.ghost/of-no-member", newest), nullptr);
  EXPECT_NE(FindKnownDefect(CorosyncDefects(), "members.stable/late-pings", newest), nullptr);
}

TEST(KnownDefects, OfOtherReleasesHoldOnlyThere) {
  const KnownDefect old =
      Loaded("id: group.gap, versions: 3.1.5, since: 3.0.0, mended: 3.1.6")->at(0);
  EXPECT_TRUE(old.IsIn("3.1.5"));
  for (const char* const version : {"3.1.6", "", "UNKNOWN"})
    EXPECT_FALSE(old.IsIn(version)) << version;
  const KnownDefect of_knet = Loaded("in_evidence: x, versions: 3.1.7, since_knet: 1.35")->at(0);
  EXPECT_TRUE(of_knet.IsIn("3.1.7", "1.35"));
  EXPECT_TRUE(of_knet.IsIn("3.1.7", ""));
  EXPECT_FALSE(of_knet.IsIn("3.1.7", "1.25"));
}

TEST(KnownDefects, HaveIdsAndVersions) {
  EXPECT_FALSE(Loaded("id: 'group.*', versions: 3.1.7"));
  EXPECT_FALSE(Loaded("id: group.leave, versions: new"));
  EXPECT_FALSE(Loaded("id: group.leave, versions: 3.1.7, mended: soon"));
  EXPECT_FALSE(Loaded("id: group.leave"));
}

TEST(WrittenClusterPlans, AreAsManyAsTheTutorialRuns) {
  EXPECT_EQ(kCheckedClusters.size(), 139U) << "change docs/clusters/guides/searches.md, too";
}

// tools/tests/cluster runs these plans. The rare ones depend on the timing of one build.
TEST(KnownDefects, HaveAWrittenPlanThatNamesTheirId) {
  for (const KnownDefect& defect : CorosyncDefects()) {
    for (const std::string& path : defect.evidence) {
      if (path.starts_with("fixtures/clusters/findings/rare/")) continue;
      EXPECT_TRUE(std::ranges::any_of(kCheckedClusters, [&](const EmbeddedText& plan) {
        if (!defect.in_evidence.empty()) return path.ends_with("/" + std::string(plan.name));
        return path == "fixtures/clusters/findings/" + std::string(plan.name) &&
               FirstComment(plan.text).starts_with(defect.ids.front() + ":");
      })) << path;
    }
  }
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
