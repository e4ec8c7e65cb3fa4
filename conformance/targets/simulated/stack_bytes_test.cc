// No byte of an earlier case reaches a later one, even if a library returns old bytes of its stack.
#include <string>
#include <string_view>

#include "conformance/targets/simulated/test_support.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr char kCareless[] = "conformance/targets/stack_bytes.so";
constexpr std::string_view kHead =
    "keys: [{key: test.k, value: \"uint64:0\"}]\nsteps:\n  - {op: initialize}\n";
constexpr std::string_view kGet = "  - {op: get, key: test.k, buffer: 8}\n";

std::string SetOf(int byte) {
  return "  - {op: set, key: test.s, value: \"uint8:" + std::to_string(byte) + "\"}\n";
}

Plan PlanWith(const std::string& steps) { return PlanOf(std::string(kHead) + steps); }

class StackBytesTest : public SimulatedTest {
 protected:
  std::string Library() const override { return kCareless; }
};

TEST_P(StackBytesTest, AreZerosAtTheBeginOfEveryCase) {
  const Plan get = PlanWith(std::string(kGet));
  const std::string trace = HostTraceOf(*target_, get);
  EXPECT_NE(trace.find("value=uint64:0"), std::string::npos) << trace;
  auto warm = OpenForTest(GetParam(), kCareless);
  EXPECT_EQ(HostTraceOf(*warm, get), trace) << "first";
  for (const int byte : {1, 170, 255}) {
    ASSERT_TRUE(warm->RunRepeated(PlanWith(SetOf(byte)), TraceLevel::kHost, 3).has_value());
    EXPECT_EQ(HostTraceOf(*warm, get), trace) << "after cases that left " << byte;
  }
  // Run enough cases that the worker releases its stack pages to the kernel and uses them again.
  ASSERT_TRUE(warm->RunRepeated(get, TraceLevel::kHost, 200).has_value());
  ASSERT_TRUE(warm->RunRepeated(PlanWith(SetOf(7)), TraceLevel::kHost, 200).has_value());
  EXPECT_EQ(HostTraceOf(*warm, get), trace) << "after many that left bytes";
}

// The counterpart: bytes that the same case left do come back.
TEST_P(StackBytesTest, AreWhatTheSameCaseLeft) {
  const std::string trace = HostTraceOf(*target_, PlanWith(SetOf(1) + std::string(kGet)));
  EXPECT_NE(trace.find("value=uint64:72340172838076673"), std::string::npos) << trace;
}

// Other tasks have stacks of their own, which must be cleared too.
TEST_P(StackBytesTest, AreZerosForOtherTasksToo) {
  const std::string tasks =
      "  - {op: start, task: 1}\n  - {op: join, task: 1}\ntasks:\n  - task: 1\n    steps:\n";
  const auto in_task = [](std::string step) { return "    " + step; };
  const Plan get = PlanWith(tasks + in_task(std::string(kGet)));
  const Plan set = PlanWith(tasks + in_task(SetOf(1)));
  const std::string trace = HostTraceOf(*target_, get);
  EXPECT_NE(trace.find("value=uint64:0"), std::string::npos) << trace;
  HostTraceOf(*target_, set);
  EXPECT_EQ(HostTraceOf(*target_, get), trace);
}

INSTANTIATE_TEST_SUITE_P(Transports, StackBytesTest, BothTransports(), NameOfTransport);

}  // namespace
}  // namespace targets
}  // namespace cmapsim
