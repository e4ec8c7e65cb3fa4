// Tests daemons that break down while the worker puts the keys back after a case, when no client
// under test runs.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "conformance/targets/live/live_test_support.h"
#include "sim/plan/trace/ending.h"

namespace cmapsim {
inline namespace targets {
namespace {

// The worker's own client gets the first reply before the case, and the client under test the
// second. The third reply is for the worker's client again.
constexpr char kOneKey[] = R"(seed: 1
transport: shm
steps:
  - {op: initialize, connection: 0}
  - {op: set, connection: 0, key: other.a, value: uint8:1}
)";

class LostDaemon : public testing::TestWithParam<const char*> {
 protected:
  void SetUp() override {
    auto right = OpenLiveForTest(Transport::kShm);
    if (!right) GTEST_SKIP() << right.error();
  }

  // A corosync that breaks down in place of the nth reply.
  static std::string WrongCorosync(int nth = 3) {
    const std::string path = testing::TempDir() + "/wrong-corosync-" + GetParam();
    std::ofstream(path) << "#!/bin/sh\nLD_PRELOAD=\"$LD_PRELOAD:"
                        << std::filesystem::absolute("conformance/targets/wrong_daemon.so").string()
                        << "\" WRONG_DAEMON='" << GetParam() << " " << nth
                        << "' exec /usr/sbin/corosync \"$@\"\n";
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
    return path;
  }
};

TEST_P(LostDaemon, IsToldByTheTargetAndNotByTheTrace) {
  auto target = LiveTarget::Open(
      {.worker = kLiveWorkerForTest, .library = kLibraryForTest, .corosync = WrongCorosync()});
  ASSERT_TRUE(target) << target.error();
  const Plan plan = PlanOf(kOneKey);
  const bool ends = std::string_view(GetParam()) == "exit";
  for (int i = 0; i < 2; ++i) {
    const auto trace = (*target)->Run(plan, TraceLevel::kApi);
    ASSERT_TRUE(trace) << trace.error();
    const auto ending = EndingOf(*trace);
    ASSERT_TRUE(ending) << *trace;
    EXPECT_EQ(ending->kind, EndingKind::kFinished) << *trace;
    const LostDaemons lost_daemons = (*target)->AwaitCleanUp();
    EXPECT_EQ(lost_daemons.daemons_ended, ends ? 1 : 0);
    EXPECT_STREQ(lost_daemons.ended_by.data(), ends ? "exit status 1" : "");
    EXPECT_EQ(lost_daemons.daemons_stuck, ends ? 0 : 1);
  }
}

using LostOwnService = LostDaemon;

TEST_P(LostOwnService, IsAnInternalError) {
  for (const int nth : {2, 3}) {
    auto target = LiveTarget::Open({.worker = kLiveWorkerForTest,
                                    .library = kLibraryForTest,
                                    .corosync = WrongCorosync(nth),
                                    .service = "served"});
    ASSERT_TRUE(target) << target.error();
    const auto trace = (*target)->Run(PlanOf(kOneKey), TraceLevel::kApi);
    ASSERT_FALSE(trace) << *trace;
    EXPECT_TRUE(trace.error().starts_with("internal error")) << trace.error();
  }
}

INSTANTIATE_TEST_SUITE_P(ByExit, LostOwnService, testing::Values("exit"));
INSTANTIATE_TEST_SUITE_P(EachWay, LostDaemon, testing::Values("exit", "hang", "loop"),
                         [](const auto& way) { return std::string(way.param); });

}  // namespace
}  // namespace targets
}  // namespace cmapsim
