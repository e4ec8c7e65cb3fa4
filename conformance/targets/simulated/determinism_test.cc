// The same plan on the same target gives the same trace, byte for byte.
#include <atomic>
#include <string>
#include <thread>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

// Keeps the other core busy while it exists.
class Load {
 public:
  Load()
      : thread_([this] {
          while (!stop_.load(std::memory_order_relaxed)) ++work_;
        }) {}
  ~Load() {
    stop_ = true;
    thread_.join();
  }
  Load(const Load&) = delete;
  Load& operator=(const Load&) = delete;

 private:
  std::atomic<bool> stop_{false};
  std::atomic<uint64_t> work_{0};
  std::thread thread_;
};

class DeterminismTest : public SimulatedTest {};

TEST_P(DeterminismTest, EveryPlanGivesTheSameTraceInTwoProcessesUnderLoad) {
  const auto files = PlanFiles();
  ASSERT_GE(files.size(), 8U);
  std::vector<std::string> traces;
  for (const auto& file : files) traces.push_back(HostTraceOf(*target_, ReadPlan(file)));
  const Load load;
  auto busy = OpenForTest(GetParam());
  for (size_t i = 0; i < files.size(); ++i) {
    const std::string again = HostTraceOf(*busy, ReadPlan(files[i]));
    EXPECT_FALSE(again.empty()) << files[i];
    EXPECT_TRUE(again == traces[i])
        << files[i] << ": " << TraceDigest(again) << " and " << TraceDigest(traces[i]);
  }
}

TEST_P(DeterminismTest, APlanGivesTheSameTraceAloneFirstAndAfterTenThousandLeakingOnes) {
  const Plan plan = ReadPlan("fixtures/plans/endings/finished.yaml");
  const Plan leaks = ReadPlan("fixtures/plans/scenarios/leaks.yaml");
  const std::string trace = HostTraceOf(*target_, plan);
  auto warm = OpenForTest(GetParam());
  EXPECT_TRUE(HostTraceOf(*warm, plan) == trace) << "first";
  ASSERT_TRUE(warm->RunRepeated(leaks, TraceLevel::kHost, 10'000).has_value());
  EXPECT_TRUE(HostTraceOf(*warm, plan) == trace) << "after 10,000";
}

INSTANTIATE_TEST_SUITE_P(Transports, DeterminismTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
