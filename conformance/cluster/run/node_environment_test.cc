#include "conformance/cluster/run/node_environment.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {

namespace {

std::vector<std::string> VariablesWith(const std::string& path, const std::string& command) {
  const char* const given = std::getenv("PATH");
  const std::string before = given == nullptr ? "" : given;
  setenv("PATH", path.c_str(), 1);
  ClusterPlan plan;
  plan.steps.emplace_back().command = command;
  std::vector<std::string> variables = VariablesOfNodes(plan, {});
  setenv("PATH", before.c_str(), 1);
  return variables;
}

TEST(NodeEnvironment, HasTheCallersPathOnlyForOwnCommands) {
  const std::string row = "pkill -KILL -x sbd";
  EXPECT_EQ(VariablesWith("/a:/b:/usr/bin", row), VariablesWith("/bin:/usr/bin", ""));
  for (const std::string own : {"my-tool", "pkill x; my-tool"})
    EXPECT_TRUE(IsListed("PATH=/a:/usr/bin", VariablesWith("/a:/usr/bin", own))) << own;
}

TEST(NodeEnvironment, FindsThePacemakerOfTheCaller) {
  const std::string own = testing::TempDir() + "own-pacemaker";
  std::filesystem::create_directories(own);
  std::ofstream(own + "/pacemakerd") << "#!/bin/sh\n";
  std::filesystem::permissions(own + "/pacemakerd", std::filesystem::perms::owner_all);
  EXPECT_TRUE(
      IsListed("PATH=" + own + ":/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
               VariablesWith("/a:" + own + ":/b:/usr/bin", "")));
}

}  // namespace

}  // namespace cluster
}  // namespace cmapsim
