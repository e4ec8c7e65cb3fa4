#include "conformance/cluster/run/finding_files.h"

#include <gtest/gtest.h>
#include <signal.h>

#include <fstream>

#include "conformance/cluster/judge/cluster_for_test.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace cluster {
namespace {

TEST(RunFiles, APassingRunRemovesOnlyTheLogOfAnEarlierRun) {
  const std::string path = testing::TempDir() + "/a-dies";
  const auto cluster = [] { return MadeUpCluster(3, "totem.token: 1000"); };
  const auto save = [&](const MadeUpCluster& run) {
    return WriteRunFiles(path, FormatTraceAndLogs(run.Judged(9)), "title", "replay").has_value();
  };
  ASSERT_TRUE(save(cluster().Event(2, "a", ev::End{SIGSEGV})));
  EXPECT_TRUE(IsFile(path + ".log") && IsFile(path + ".html"));
  ASSERT_TRUE(save(cluster()));
  EXPECT_FALSE(IsFile(path + ".log") || IsFile(path + ".html"));
  std::ofstream(path + ".log") << "my notes";
  ASSERT_TRUE(save(cluster()));
  EXPECT_EQ(ReadWhole(path + ".log"), "my notes");
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
