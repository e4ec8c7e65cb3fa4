#include "conformance/cluster/judge/spec/finding_ids.h"

#include <gtest/gtest.h>

#include <string>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/known_defects.h"

namespace cmapsim {
inline namespace cluster {
namespace {

ClusterPlan PlanWithNames() {
  ClusterPlan plan;
  plan.nodes = {{"a"}};
  plan.programs = {"exec bin/app -v"};
  plan.oracles = {{"true", "agree"}};
  plan.resources = {{"vip", {"shop"}}, {.id = "pdu", .agent = "stonith:fence_apc"}};
  return plan;
}

TEST(FindingIds, AcceptWhatAFindingCanHave) {
  const ClusterPlan plan = PlanWithNames();
  for (const std::string glob :
       {"*", "group.*/fragments", "group.gap/were-*", "*/vip", "resource.outage/vip",
        "program.exit/app", "program.exit/pacemakerd", "program.crash/child/main",
        "daemon.crash/SIGSEGV-at-stop/any", "daemon.crash/any", "daemon.exit/status-15",
        "daemon.growth/memory", "daemon.growth/memory/cut", "command.expected/cpg_join",
        "command.expected/oracle", "command.expected/oracle/agree"}) {
    EXPECT_TRUE(CheckIdGlob(glob, &plan)) << glob;
  }
  for (const KnownDefect& defect : CorosyncDefects()) {
    for (const std::string& id : defect.ids) EXPECT_TRUE(CheckIdGlob(id, &plan)) << id;
  }
}

TEST(FindingIds, RefuseOthersWithTheNearestOne) {
  const ClusterPlan plan = PlanWithNames();
  const std::pair<std::string, std::string> cases[] = {
      {"resource.place/vipp", "resource.place/vip"},
      {"resource.outage/shop", "resource.outage/vip"},
      {"resource.place/pdu", "resource.place/vip"},
      {"group.gap/were-aprt", "group.gap/were-apart"},
      {"members.cmap/x", "members.cmap"},
      {"program.exit/ap", "program.exit/app"},
      {"daemon.crash/SIGSEGW/main", "daemon.crash/SIGSEGV"},
      {"daemon.growth/memory/cutt", "daemon.growth/memory/cut"},
      {"command.expected/oracle/agre", "command.expected/oracle/agree"}};
  for (const auto& [glob, meant] : cases) {
    const auto checked = CheckIdGlob(glob, &plan);
    ASSERT_FALSE(checked) << glob;
    EXPECT_TRUE(checked.error().ends_with("did you mean \"" + meant + "\"?")) << checked.error();
  }
  EXPECT_TRUE(CheckIdGlob("resource.place/vipp", nullptr));
  EXPECT_FALSE(CheckIdGlob("group.gap/were-aprt", nullptr));
}

TEST(FindingIds, GetANoteIfTheirFunctionHasMatchedNothing) {
  ClusterPlan plan = PlanWithNames();
  plan.allow = {ReadClusterGlob("daemon.crash/delivr"), ReadClusterGlob("daemon.crash/SIGBUS"),
                ReadClusterGlob("a dies")};
  EXPECT_EQ(NotesOnUnmatched("daemon.crash/deliver", plan, {"daemon.crash/deliver"}),
            std::vector<std::string>{
                "allow: daemon.crash/delivr matched no finding, so its last component may be "
                "misspelt; did you mean \"daemon.crash/deliver\"?"});
  EXPECT_EQ(NotesOnUnmatched("program.crash/app/main", PlanWithNames(), {}).size(), 1);
  EXPECT_TRUE(NotesOnUnmatched("program.crash/app", PlanWithNames(), {}).empty());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
