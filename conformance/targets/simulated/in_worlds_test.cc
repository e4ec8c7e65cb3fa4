// Plans in which a library needs more than the virtual host has are run again in a world.
#include <gtest/gtest.h>

#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr char kEventLoop[] = "conformance/targets/event_loop_library.so";
constexpr char kBegin[] =
    "steps:\n- {op: initialize}\n- {op: set, key: test.a, value: 'uint8:1'}\n";

#define EXPECT_HAS(trace, text) EXPECT_NE((trace).find(text), std::string::npos) << (trace)

class InWorlds : public testing::Test {
 protected:
  void SetUp() override { CMAPSIM_NEEDS_LIBCMAP(); }
};

TEST_F(InWorlds, ALibraryHasItsEventLoop) {
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const auto target = OpenForTest(transport, kEventLoop);
    ASSERT_NE(target, nullptr);
    const Plan plan = PlanOf(std::string(kBegin) +
                             "- {op: dec, key: test.a}\n- {op: get_uint8, key: test.a}\n"
                             "- {op: finalize}\n");
    const std::string trace = HostTraceOf(*target, plan);
    EXPECT_HAS(trace, "1000000000 < 3 CS_OK value=uint8:0\n");
    EXPECT_HAS(trace, " | left fds=0 maps=0 files=0 ");
    EXPECT_HAS(trace, "1100000000 = finished\n");
    EXPECT_EQ(HostTraceOf(*target, plan), trace);
  }
}

TEST_F(InWorlds, TheVirtualHostGivesTheSameResults) {
  const auto target = OpenForTest(Transport::kShm, kEventLoop);
  ASSERT_NE(target, nullptr);
  const auto after_begin = [&](const std::string& op) {
    const std::string trace =
        TraceOf(*target, PlanOf(kBegin + ("- {op: " + op) + ", key: test.a}\n- {op: finalize}\n"));
    return trace.substr(trace.find("\n1000000000 < 2 "));
  };
  EXPECT_EQ(after_begin("inc"), after_begin("dec"));
}

// With this seed the world has another locale, in which libqb's strerror(3) looks for translations.
TEST_F(InWorlds, TheVirtualHostCountsTheSameBlocks) {
  const auto target = OpenForTest(Transport::kShm, kEventLoop);
  ASSERT_NE(target, nullptr);
  const auto blocks = [&](const std::string& op) {
    Plan plan = PlanOf(kBegin + ("- {op: " + op) +
                       ", key: test.a}\n- {op: finalize}\n- {op: initialize, connection: 1}\n"
                       "faults: [{fault: host.open.errno, nth: 7, errno: EMFILE}]\n");
    plan.seed = 1;
    plan.watch_process = true;
    return NumberIn(SummaryIn(HostTraceOf(*target, plan), "left"), "heap_blocks").value();
  };
  EXPECT_EQ(blocks("inc"), blocks("dec"));
}

TEST_F(InWorlds, EachPlanDecidesForItself) {
  const auto target = OpenForTest(Transport::kShm, kEventLoop);
  ASSERT_NE(target, nullptr);
  const std::string before = HostTraceOf(*target, PlanOf(kBegin));
  const Plan dec = PlanOf(std::string(kBegin) + "- {op: dec, key: test.a}\n");
  EXPECT_HAS(TraceOf(*target, dec), "< 2 CS_OK");
  EXPECT_EQ(HostTraceOf(*target, PlanOf(kBegin)), before);
}

TEST_F(InWorlds, TheTargetTellsOnceWhatTheVirtualHostLacks) {
  const auto target = OpenForTest(Transport::kShm, kEventLoop);
  ASSERT_NE(target, nullptr);
  std::string told;
  target->OnNeedOfWorld([&told](std::string_view lacking, const Plan&) { told += lacking; });
  for (const std::string op : {"inc", "dec", "dec"}) {
    EXPECT_HAS(TraceOf(*target, PlanOf("steps: [{op: fork}]")), "= finished");
    EXPECT_HAS(TraceOf(*target, PlanOf(kBegin + ("- {op: " + op) + ", key: test.a}\n")),
               "< 2 CS_OK");
    EXPECT_EQ(told, op == "inc" ? "" : "socketpair");
  }
}

TEST_F(InWorlds, ARawSystemCallNeedsOneIfItConcernsTheVirtualHost) {
  const auto target = OpenForTest(Transport::kShm, "conformance/targets/raw_call_library.so");
  ASSERT_NE(target, nullptr);
  std::string told;
  target->OnNeedOfWorld([&told](std::string_view lacking, const Plan&) { told += lacking; });
  const std::string begin(kBegin);
  EXPECT_HAS(TraceOf(*target, PlanOf(begin + "- {op: inc, key: test.a}\n")), "< 2 CS_OK");
  EXPECT_EQ(told, "");
  const Plan in_task = PlanOf(begin +
                              "- {op: start, task: 1}\n- {op: join, task: 1}\n"
                              "tasks: [{task: 1, steps: [{op: dec, key: test.a}]}]\n");
  EXPECT_HAS(TraceOf(*target, in_task), "1000000000 < 4 CS_OK");
  EXPECT_HAS(TraceOf(*target, PlanOf(begin + "- {op: dec, key: test.a}\n")),
             "1000000000 < 2 CS_OK");
  EXPECT_HAS(HostTraceOf(*target, PlanOf(begin + "- {op: dec, key: test.a}\n- {op: finalize}\n")),
             " | left fds=0 maps=0 ");
  EXPECT_EQ(told, "close as a raw system call");
}

TEST_F(InWorlds, ALibraryWithARuntimeIsNotJudgedIfItCannotConnectThere) {
  const auto target = OpenForTest(Transport::kShm, "conformance/targets/runtime_library.so");
  ASSERT_NE(target, nullptr);
  const auto trace = target->Run(PlanOf(kBegin), TraceLevel::kApi);
  ASSERT_FALSE(trace) << *trace;
  EXPECT_HAS(trace.error(), "cmap_initialize or cmap_finalize fails in the simulation");
  EXPECT_TRUE(target->info().starts_threads);
  EXPECT_FALSE(OpenForTest(Transport::kShm)->info().starts_threads);
}

TEST_F(InWorlds, AReaderThreadComesToRestAsOnTheVirtualHost) {
  const auto target = OpenForTest(Transport::kShm, "conformance/targets/reader_library.so");
  ASSERT_NE(target, nullptr);
  for (const std::string key : {"test.host", "test.world"}) {
    const std::string steps =
        "steps: [{op: initialize}, {op: track_add, key: " + key +
        ", track: [add]}, {op: set, key: " + key +
        ", value: 'uint8:1'}, {op: poll, timeout: 0}, {op: dispatch, mode: ALL}]";
    const std::string trace = TraceOf(*target, PlanOf(steps));
    EXPECT_HAS(
        trace,
        "100000000 > 3 poll connection=0 timeout=0 rest=100000000\n100000000 < 3 CS_OK ready=in\n");
    EXPECT_HAS(trace, " mode=ALL rest=100000000\n200000000 ! 1 ");
    // Only the reader sleeps, so the delay is not the caller's.
    const std::string late =
        TraceOf(*target, PlanOf("faults: [{fault: host.usleep.delay, delay: 1h}]\n" + steps));
    EXPECT_HAS(late, "3600100000000 < 3 CS_OK ready=in\n");
    EXPECT_EQ(target->has_needed_world(), key == "test.world");
  }
}

TEST_F(InWorlds, FaultsAreInjectedAndTasksRun) {
  const auto target = OpenForTest(Transport::kShm, kEventLoop);
  ASSERT_NE(target, nullptr);
  const Plan plan = PlanOf("faults: [{fault: host.socketpair.errno, errno: EMFILE, nth: 1}]\n" +
                           std::string(kBegin) +
                           "- {op: dec, key: test.a}\n- {op: start, task: 2}\n"
                           "- {op: join, task: 2}\n- {op: dispatch, mode: ONE}\n"
                           "tasks: [{task: 2, steps: [{op: dec, key: test.a}]}]\n");
  const std::string trace = TraceOf(*target, plan);
  EXPECT_HAS(trace, "0 < 2 CS_ERR_NO_RESOURCES\n");
  EXPECT_HAS(trace, "1000000000 < 6 CS_OK task=2\n1000000000 < 4 CS_OK\n");
  EXPECT_HAS(trace, "1100000000 = deadlock poll\n");
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
