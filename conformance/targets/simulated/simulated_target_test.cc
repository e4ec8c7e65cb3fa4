#include "conformance/targets/simulated/simulated_target.h"

#include <csignal>
#include <fstream>
#include <latch>
#include <thread>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

std::string ErrorOf(const std::string& library) {
  auto target = SimulatedTarget::Open(
      {.worker = kWorkerForTest, .library = library, .transport = Transport::kShm});
  return target ? std::string() : target.error();
}

TEST(SimulatedTargetTest, ALibraryThatIsMissingIsNamed) {
  EXPECT_NE(ErrorOf("no/such/libcmap.so.4").find("no/such/libcmap.so.4"), std::string::npos);
}

TEST(SimulatedTargetTest, AFileThatIsNoLibraryIsRefused) {
  const std::string path = std::string(testing::TempDir()) + "/not-elf.so";
  std::ofstream(path) << "this is text";
  EXPECT_NE(ErrorOf(path).find("cannot load"), std::string::npos) << ErrorOf(path);
}

TEST(SimulatedTargetTest, MissingFunctionsAreNamed) {
  CMAPSIM_NEEDS_LIBCMAP();
  const std::string error = ErrorOf("../system/lib/x86_64-linux-gnu/libqb.so.100");
  EXPECT_NE(error.find("cmap_initialize"), std::string::npos) << error;
  EXPECT_NE(error.find("cmap_dispatch"), std::string::npos) << error;
}

class InstalledLibraryTest : public testing::Test {
 protected:
  void SetUp() override {
    CMAPSIM_NEEDS_LIBCMAP();
    target_ = OpenForTest(Transport::kShm);
    ASSERT_NE(target_, nullptr);
  }

  std::unique_ptr<SimulatedTarget> target_;
};

TEST_F(InstalledLibraryTest, TheTargetUsesOnlyItsOwnFiles) {
  // libcmap and libqb are both in the given directory, so both must be loaded from there.
  EXPECT_NE(target_->information().find("../system/lib/x86_64-linux-gnu/libcmap.so.4"),
            std::string::npos)
      << target_->information();
  EXPECT_NE(target_->information().find("../system/lib/x86_64-linux-gnu/libqb.so.100"),
            std::string::npos)
      << target_->information();
}

TEST_F(InstalledLibraryTest, TheInstalledLibraryMakesNoCallThatTheTableDoesNotKnow) {
  EXPECT_EQ(target_->info().calls_without_row, std::vector<std::string>());
}

TEST(SimulatedTargetTest, ACallThatTheTableDoesNotKnowIsSaid) {
  auto target = OpenForTest(Transport::kShm, "sim/host/imports_test_library.so");
  ASSERT_NE(target, nullptr);
  const std::vector<std::string>& calls = target->info().calls_without_row;
  ASSERT_EQ(calls.size(), 1U);
  EXPECT_TRUE(calls[0].starts_with("process_vm_readv of ")) << calls[0];
}

TEST(SimulatedTargetTest, TheTransportIsTheTargets) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto target = OpenForTest(Transport::kSocket);
  const Plan plan = ReadPlan("fixtures/plans/scenarios/whole.yaml");
  ASSERT_EQ(plan.transport, Transport::kShm);
  const auto trace = target->Run(plan, TraceLevel::kHost);
  ASSERT_TRUE(trace.has_value());
  EXPECT_NE(trace->find("| writev"), std::string_view::npos);
  EXPECT_EQ(trace->find("| sem_wait"), std::string_view::npos);
}

TEST(SimulatedTargetTest, BothTransportsGiveTheSameApiTrace) {
  CMAPSIM_NEEDS_LIBCMAP();
  auto shm = OpenForTest(Transport::kShm);
  auto socket = OpenForTest(Transport::kSocket);
  for (const auto& file : PlanFiles()) {
    // Compare only the scenarios. The other plans end at a number of calls, which differs between
    // the transports, or they show a difference on purpose.
    if (file.find("/scenarios/") == std::string::npos) continue;
    const Plan plan = ReadPlan(file);
    const std::string a = ApiTraceWithoutTime(*shm->Run(plan, TraceLevel::kApi));
    const std::string b = ApiTraceWithoutTime(*socket->Run(plan, TraceLevel::kApi));
    EXPECT_EQ(a, b) << file;
  }
}

TEST_F(InstalledLibraryTest, AWorkerThatIsStoppedBeforeAPlanHangs) {
  Plan plan = ReadPlan("fixtures/plans/scenarios/whole.yaml");
  ASSERT_TRUE(target_->Run(plan, TraceLevel::kApi).has_value());
  kill(target_->worker_pid(), SIGSTOP);
  // Make the plan larger than a socket's buffer.
  constexpr int kKeys = 100'000;
  for (int i = 0; i < kKeys; ++i) {
    plan.added_keys.push_back(
        {.key = "test.a" + std::to_string(i), .value = Value::Integer(ValueType::kUInt8, 1)});
  }
  const auto trace = target_->Run(plan, TraceLevel::kApi);
  ASSERT_TRUE(trace.has_value()) << trace.error();
  EXPECT_EQ(*trace, "0 = hang\n");
}

// A worker dies with the thread that started it. If another thread used the worker, its death would
// look like a kill from outside.
TEST_F(InstalledLibraryTest, AWorkerOfAnotherThreadIsNotUsed) {
  const Plan plan = ReadPlan("fixtures/plans/scenarios/whole.yaml");
  pid_t of_thread = -1;
  std::latch started(1);
  std::latch done(1);
  std::thread thread([&] {
    kill(target_->worker_pid(), SIGKILL);
    EXPECT_TRUE(target_->Run(plan, TraceLevel::kApi).has_value());
    of_thread = target_->worker_pid();
    started.count_down();
    done.wait();
  });
  started.wait();
  EXPECT_TRUE(target_->Run(plan, TraceLevel::kApi).has_value());
  EXPECT_NE(target_->worker_pid(), of_thread);
  done.count_down();
  thread.join();
}

TEST_F(InstalledLibraryTest, ADayOfWaitingIsExact) {
  const auto trace =
      target_->Run(ReadPlan("fixtures/plans/scenarios/event-after-a-day.yaml"), TraceLevel::kApi);
  ASSERT_TRUE(trace.has_value());
  EXPECT_NE(trace->find("\n86400000000000 ! 1 "), std::string_view::npos) << *trace;
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
