// Compares faults on the virtual host with faults on a real kernel beside a real corosync. They
// must hit the same call of the library or the same message of the service, and have the same
// effect.
#include <algorithm>
#include <array>
#include <memory>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/fixed_cases/dispatch_matrix.h"
#include "conformance/targets/live/live_test_support.h"
#include "sim/core/process/files.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

// Returns the counted calls in their order, one on each line.
std::string CallsOf(std::string_view trace) {
  std::string calls;
  const auto events = ParseTrace(trace);
  EXPECT_TRUE(events.has_value());
  if (!events) return calls;
  for (const TraceEvent& event : *events) {
    if (event.mark == '>') calls += "> " + std::string(event.word) + "\n";
    if (event.mark == '*') calls += std::string(event.word) + "\n";
  }
  return calls;
}

// Adds a tiny delay to every interposed call, so that each call leaves a line in the trace.
Plan WithEveryCallTraced(Plan plan) {
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    Fault fault;
    fault.kind = FaultKind::kHostDelay;
    fault.call = static_cast<LibcCall>(i);
    fault.nth = 0;
    fault.delay_ns = 1;
    plan.faults.push_back(fault);
  }
  return plan;
}

class FaultsMatchLiveTest : public testing::TestWithParam<Transport> {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    auto live = OpenLiveForTest(GetParam());
    if (!live) GTEST_SKIP() << live.error();
    live_ = std::move(*live);
    simulated_ = OpenForTest(GetParam());
    ASSERT_NE(simulated_, nullptr);
  }

  std::string Simulated(const Plan& plan) { return Trace(*simulated_, plan); }
  std::string Live(const Plan& plan) { return Trace(*live_, plan); }

  static std::string Trace(Target& target, Plan plan) {
    plan.transport = GetParam();
    return TraceOf(target, plan);
  }

  std::unique_ptr<LiveTarget> live_;
  std::unique_ptr<SimulatedTarget> simulated_;
};

TEST_P(FaultsMatchLiveTest, TheSameCallsAreCountedInTheSameOrder) {
  const char* const plans[] = {
      "steps: [{op: initialize}, {op: finalize}]",
      "steps: [{op: initialize}, {op: set, key: test.a, value: uint8:1},"
      " {op: get, key: test.a, buffer: 1}, {op: finalize}]",
      "steps: [{op: initialize}, {op: track_add, key: test.a, track: [add]},"
      " {op: set, by: peer, key: test.a, value: uint8:1}, {op: dispatch, mode: ONE},"
      " {op: dispatch, mode: ALL}, {op: dispatch, mode: ONE_NONBLOCKING}, {op: finalize}]",
  };
  for (const char* text : plans) {
    const Plan plan = WithEveryCallTraced(PlanOf(text));
    EXPECT_EQ(CallsOf(Live(plan)), CallsOf(Simulated(plan))) << text;
  }
}

TEST_P(FaultsMatchLiveTest, AnIgnoredSignalIsNotInjected) {
  const Plan plan = PlanOf(
      "faults: [{fault: host.signal, signal: SIGWINCH, call: connect}]\nsteps: [{op: initialize}]");
  EXPECT_EQ(NeverInjected(Live(plan), 1).size(), 1);
}

// The second poll runs the handler. The third is the handler's own, where its signal is blocked.
TEST_P(FaultsMatchLiveTest, ABlockedSignalComesOnlyAfterThePoll) {
  const Plan plan = PlanOf(
      "faults: [{fault: host.signal, signal: SIGUSR1, call: poll, nth: 2},"
      " {fault: host.signal, signal: SIGUSR1, call: poll, nth: 3}]\n"
      "steps: [{op: initialize}, {op: sigaction, signal: SIGUSR1,"
      " on_signal: [{nth: 1, steps: [{op: dispatch, mode: ALL}]}]}, {op: dispatch, mode: ALL}]");
  const std::string expected = Simulated(plan);
  EXPECT_TRUE(NeverInjected(expected, 2).empty()) << expected;
  EXPECT_EQ(Comparable(Live(plan)), Comparable(expected));
  const auto real = OpenLiveForTest(GetParam(), /*real_time=*/true);
  if (!real) GTEST_SKIP() << real.error();
  EXPECT_EQ(Comparable(Trace(**real, plan)), Comparable(expected));
}

// The handler interrupts a waiting ppoll, and its cmap_dispatch needs more than 1 MiB of stack.
TEST_P(FaultsMatchLiveTest, AHandlerMayDispatchDuringAWait) {
  const Plan plan = PlanOf(
      "faults: [{fault: host.signal, signal: SIGUSR1, call: poll, nth: 2},"
      " {fault: host.signal, signal: SIGUSR1, call: poll, nth: 3}]\n"
      "steps: [{op: initialize}, {op: sigaction, signal: SIGUSR1,"
      " on_signal: [{nth: 1, steps: [{op: dispatch, mode: ALL}]}]}, {op: dispatch, mode: ONE}]");
  EXPECT_EQ(Comparable(Live(plan)), Comparable(Simulated(plan)));
}

// An allocation of pthread_create itself would fail it with EAGAIN, and so give another result.
TEST_P(FaultsMatchLiveTest, AReaderThreadGivesTheSameResults) {
  const std::string library = "conformance/targets/reader_library.so";
  const auto simulated = OpenForTest(GetParam(), library);
  auto live = OpenLiveForTest(GetParam(), /*real_time=*/false, library);
  ASSERT_TRUE(simulated != nullptr && live.has_value());
  std::string expected = " * ";
  for (int nth = 1; expected.find(" * ") != std::string::npos; ++nth) {
    const Plan plan =
        PlanOf("faults: [{fault: host.calloc.errno, errno: ENOMEM, nth: " + std::to_string(nth) +
               "}]\n"
               "steps: [{op: initialize}, {op: track_add, key: test.a, track: [add]},"
               " {op: set, by: peer, key: test.a, value: uint8:1}, {op: dispatch, mode: ALL}]");
    expected = Comparable(Trace(*simulated, plan));
    EXPECT_EQ(Comparable(Trace(**live, plan)), expected);
  }
  EXPECT_NE(expected.find(" ! 1 "), std::string::npos) << expected;
}

TEST_P(FaultsMatchLiveTest, SignalsComeDuringASleepAndStopTheClientAlike) {
  const std::pair<std::string, std::string> plans[] = {
      {"{op: sigaction, signal: SIGUSR1, on_signal: [{steps: [{op: set, key: test.a, value: "
       "uint8:1}]}]},"
       "{op: signal, signal: SIGUSR1, after: 1s}",
       "finished"},
      {"{op: signal, signal: SIGTSTP, after: 1s}, {op: signal, signal: SIGCONT, after: 1h}",
       "finished"},
      {"{op: signal, signal: SIGSTOP}, {op: signal, signal: SIGCONT, after: 1m}", "finished"},
      {"{op: signal, signal: SIGTTIN, after: 1s}", "deadlock SIGTTIN"}};
  for (const auto& [steps, ending] : plans) {
    const Plan plan = PlanOf("steps: [{op: initialize}, " + steps +
                             ", {op: sleep, duration: 10s}, {op: get_uint8, key: test.a}]");
    const std::string live = Live(plan);
    EXPECT_EQ(Comparable(live), Comparable(Simulated(plan))) << steps;
    EXPECT_EQ(EndingOf(live).value().words, ending) << live;
  }
}

// No cell of the matrix differs today. If one does, correct the simulation, or list the cell here
// with its reason.
TEST_P(FaultsMatchLiveTest, DispatchMakesTheSameOfEveryErrnoInEveryMode) {
  const auto cells = DispatchMatrix(*simulated_);
  ASSERT_TRUE(cells.has_value()) << cells.error();
  for (const DispatchCell& cell : *cells) {
    const auto live = RunDispatchCell(*live_, cell);
    ASSERT_TRUE(live.has_value()) << live.error();
    EXPECT_EQ(live->Sentence(), cell.outcome.Sentence())
        << cell.Columns(live_->info().transport) << ErrnoName(cell.error);
  }
  EXPECT_GT(cells->size(), 500U);
}

// A plan for only one transport names it in its text or in its file name.
bool UsesTransport(const std::string& path, Transport transport) {
  const std::string other(
      TransportName(transport == Transport::kShm ? Transport::kSocket : Transport::kShm));
  return path.find("." + other + ".yaml") == path.npos &&
         ReadWhole(path).value_or("").find("\ntransport: " + other) == std::string::npos;
}

// The effect of these faults depends on the client's memory, which differs between a simulated and
// a live run. So their traces are compared only up to the injection.
constexpr std::array kDependOnMemory = {
    // libcmap 3.1.7 also reads the missing part of the reply: old bytes of its stack.
    std::string_view("service.reply.truncate.yaml"),
    // libcmap 3.1.7 takes the second reply to a set for the reply to a get, and reads old bytes
    // too.
    std::string_view("service.reply.duplicate.yaml"),
    // Over sockets libqb 2.0.6 takes the length from the garbage. Linux refuses a buffer that would
    // reach beyond the address space (EFAULT, seen with 6.18). One stack in eight is near enough to
    // its end. Then the garbage stays in the socket, and every later dispatch fails too.
    std::string_view("service.event.garbage.yaml"),
};

std::string TraceUpToInjection(const std::string& trace) {
  const size_t injection = trace.find("- * ");
  return trace.substr(0, trace.find('\n', injection));
}

// The daemon writes down its injections while the client runs on. So in a live trace, injections on
// neighbouring lines can have any order.
std::string WithSortedInjections(const std::string& trace) {
  std::istringstream lines(trace);
  std::vector<std::string> injections;
  std::string sorted;
  const auto add_injections = [&] {
    std::sort(injections.begin(), injections.end());
    for (const std::string& injection : injections) sorted += injection + "\n";
    injections.clear();
  };
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("- * ")) {
      injections.push_back(line);
      continue;
    }
    add_injections();
    sorted += line + "\n";
  }
  add_injections();
  return sorted;
}

TEST_P(FaultsMatchLiveTest, PlansComeToTheSame) {
  int compared = 0;
  for (const std::string& path : PlanFiles()) {
    const bool wanted = path.find("/errors/") != path.npos || path.find("/faults/") != path.npos;
    if (!wanted || !UsesTransport(path, GetParam())) continue;
    const Plan plan = ReadPlan(path);
    std::string simulated = WithSortedInjections(Comparable(Simulated(plan)));
    std::string live = WithSortedInjections(Comparable(Live(plan)));
    if (std::any_of(kDependOnMemory.begin(), kDependOnMemory.end(),
                    [&path](std::string_view name) { return path.ends_with(name); })) {
      simulated = TraceUpToInjection(simulated);
      live = TraceUpToInjection(live);
    }
    EXPECT_EQ(live, simulated) << path;
    ++compared;
  }
  EXPECT_GT(compared, 140);
}

INSTANTIATE_TEST_SUITE_P(Transports, FaultsMatchLiveTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
