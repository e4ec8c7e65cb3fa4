// A warmed-up case of one task makes no system call and no page fault, because both are slow.
#include "conformance/targets/simulated/case_cost.h"

#include <string>

#include "conformance/targets/simulated/test_support.h"
#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr uint32_t kCases = 500;

struct Row {
  const char* name;
  Transport transport;
  const char* steps;  // behind "steps:"
};

#define CONNECTED "  - {op: initialize}\n"
#define EVENTS                                                      \
  "  - {op: track_add, key: test., track: [add, modify, prefix]}\n" \
  "  - {op: set, key: test.a, value: \"uint8:1\"}\n"                \
  "  - {op: dispatch, mode: ONE}\n"                                 \
  "  - {by: peer, op: set, key: test.b, value: \"uint8:2\"}\n"      \
  "  - {op: dispatch, mode: ALL}\n"
#define READS                               \
  "  - {op: get, key: test.k, buffer: 8}\n" \
  "  - {op: iter_init, key: test.}\n"       \
  "  - {op: iter_next}\n"                   \
  "  - {op: iter_finalize}\n"
#define FINALIZE "  - {op: finalize}\n"
#define FAULT "faults:\n  - {fault: host.sem_timedwait.errno, nth: 2, errno: EINTR}\n"
#define FAULT_SOCKET "faults:\n  - {fault: host.writev.errno, nth: 2, errno: EAGAIN}\n"
#define FAULT_MALLOC "faults:\n  - {fault: host.malloc.errno, nth: 1, errno: ENOMEM}\n"

constexpr Row kRows[] = {
    {"EventsShm", Transport::kShm, CONNECTED EVENTS FINALIZE},
    {"EventsSocket", Transport::kSocket, CONNECTED EVENTS FINALIZE},
    {"ReadsShm", Transport::kShm, CONNECTED READS FINALIZE},
    {"ReadsSocket", Transport::kSocket, CONNECTED READS FINALIZE},
    {"LeftOpenShm", Transport::kShm, CONNECTED EVENTS},
    {"LeftOpenSocket", Transport::kSocket, CONNECTED EVENTS},
    {"FaultShm", Transport::kShm, CONNECTED EVENTS FINALIZE FAULT},
    {"FaultSocket", Transport::kSocket, CONNECTED EVENTS FINALIZE FAULT_SOCKET},
    {"NoMemoryShm", Transport::kShm, CONNECTED EVENTS FAULT_MALLOC},
    {"NoMemorySocket", Transport::kSocket, CONNECTED EVENTS FAULT_MALLOC},
};

Plan PlanOfRow(const Row& row) {
  return PlanOf("keys: [{key: test.k, value: \"uint64:0\"}]\nsteps:\n" + std::string(row.steps));
}

// Whether libcmap was built with -fstack-clash-protection, as Debian 13's is. It then has the
// instructions `sub $0x1000, %rsp` and `orq $0, (%rsp)`.
bool LibraryProbesItsStack() {
  constexpr std::string_view kProbe("\x48\x81\xec\x00\x10\x00\x00\x48\x83\x0c\x24\x00", 12);
  return ReadWhole(kLibraryForTest).value_or("").find(kProbe) != std::string::npos;
}

class CaseCostTest : public testing::TestWithParam<Row> {};

TEST_P(CaseCostTest, NoSystemCallAndNoPageFault) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(GetParam().transport);
  ASSERT_NE(target, nullptr);
  const auto cost = MeasureCase(*target, PlanOfRow(GetParam()), TraceLevel::kHost, kCases);
  if (!cost && cost.error().find("ptrace") != std::string::npos) GTEST_SKIP() << cost.error();
  ASSERT_TRUE(cost.has_value()) << cost.error();
  // A library that probes its stack costs more; the last test of this file explains why.
  const bool probes = LibraryProbesItsStack();
  EXPECT_NEAR(cost->system_calls, 0, probes ? 0.2 : 0);
  // The kernel may take a page from any process for a moment, so one fault in 500 cases is allowed.
  EXPECT_NEAR(cost->page_faults, 0, probes ? 1 : 0.005);
  EXPECT_LE(cost->exchange_calls, 3);
}

INSTANTIATE_TEST_SUITE_P(Rows, CaseCostTest, testing::ValuesIn(kRows),
                         [](const auto& row) { return row.param.name; });

// The worker keeps a task's thread and its stack. So a case pays only for the changes of turn, with
// at most two system calls each.
TEST(CaseCost, ATaskCostsItsTurns) {
  CMAPSIM_NEEDS_LIBCMAP();
  const Row row = {"task", Transport::kShm,
                   "  - {op: start, task: 1}\n  - {op: join, task: 1}\n"
                   "tasks:\n  - {task: 1, steps: [{op: initialize}, {op: finalize}]}\n"};
  constexpr int kTurns = 2;  // to the task, and back at its end
  auto target = OpenForTest(Transport::kShm);
  ASSERT_NE(target, nullptr);
  const auto cost = MeasureCase(*target, PlanOfRow(row), TraceLevel::kHost, kCases);
  if (!cost && cost.error().find("ptrace") != std::string::npos) GTEST_SKIP() << cost.error();
  ASSERT_TRUE(cost.has_value()) << cost.error();
  EXPECT_GE(cost->system_calls, kTurns);
  // Two more calls are allowed for the wait until the thread is ready again.
  EXPECT_LE(cost->system_calls, 2 * kTurns + 2);
  EXPECT_NEAR(cost->page_faults, 0, 0.005);
}

// This library touches a mebibyte of stack in every case, as builds with -fstack-clash-protection
// do. The worker then gives the pages back to the kernel less and less often.
TEST(CaseCost, IsNextToNothingAlsoForALibraryThatTouchesAMebibyteOfStack) {
  CMAPSIM_NEEDS_LIBCMAP();
  const Row row = {"deep", Transport::kShm,
                   CONNECTED "  - {op: set, key: test.probe, value: \"uint8:1\"}\n" FINALIZE};
  auto target = OpenForTest(Transport::kShm, "conformance/targets/stack_bytes.so");
  ASSERT_NE(target, nullptr);
  const auto cost = MeasureCase(*target, PlanOfRow(row), TraceLevel::kHost, 2000);
  if (!cost && cost.error().find("ptrace") != std::string::npos) GTEST_SKIP() << cost.error();
  ASSERT_TRUE(cost.has_value()) << cost.error();
  EXPECT_LT(cost->system_calls, 0.2);
  EXPECT_LT(cost->page_faults, 1);
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
