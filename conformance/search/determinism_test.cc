// Runs random fault plans, each in two processes, while another core is busy. It compares their
// traces byte for byte, with the host level. The campaign takes more plans, from any seed on:
//
//   CMAPSIM_PLANS=100000 CMAPSIM_SEED=1 bazel run //conformance/search:determinism_test
//
// The first process runs the plans of a batch forwards and the second backwards. So a plan that
// changes the state for the next one would show.
#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <stop_token>
#include <string>
#include <thread>
#include <vector>

#include "conformance/properties/mixed/fault_plan.h"
#include "conformance/targets/simulated/test_support.h"
#include "conformance/targets/worker_process.h"
#include "sim/core/text.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace search {
namespace {

constexpr uint64_t kBatch = 64;

uint64_t NumberOf(const char* variable, uint64_t usual) {
  const char* const text = std::getenv(variable);
  const auto number = text == nullptr ? usual : ParseNumber<uint64_t>(text);
  EXPECT_TRUE(number) << variable << ": expected a number";
  return number.value_or(0);
}

// Counts the trace's ending and its injected faults. The totals show what the random plans cover.
void CountMet(std::string_view trace, std::map<std::string, int64_t>& met) {
  for (const TraceEvent& event : ParseTrace(trace).value_or(std::vector<TraceEvent>())) {
    if (event.mark == '*') ++met["injected " + std::string(event.word)];
    if (event.mark == '=') ++met["ending " + std::string(event.word)];
  }
}

TEST(Determinism, GeneratedPlansWithFaultsGiveTheSameTraceInTwoProcesses) {
  CMAPSIM_NEEDS_LIBCMAP();
  WorkerOptions start;
  start.executable = kWorkerForTest;
  start.arguments = {std::string("--library=") + kLibraryForTest};
  start.library_directory = std::filesystem::path(kLibraryForTest).parent_path();
  start.hang_cpu_ms = 200;  // so that a hang costs little
  const auto first = WorkerProcess::Start(start);
  const auto second = WorkerProcess::Start(start);
  ASSERT_TRUE(first && second) << (first ? second : first).error();
  const std::jthread spinner([](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
    }
  });
  std::map<std::string, int64_t> met;
  uint64_t seed = NumberOf("CMAPSIM_SEED", 1);
  for (const uint64_t end = seed + NumberOf("CMAPSIM_PLANS", 2000); seed < end;) {
    std::vector<std::pair<Plan, std::string>> batch;
    for (; seed < end && batch.size() < kBatch; ++seed) {
      auto& [plan, trace] = batch.emplace_back(GenerateFaultPlan(seed), "");
      const auto run = (*first)->Run(plan, TraceLevel::kHost);
      ASSERT_TRUE(run) << run.error() << "\n" << FormatPlan(plan);
      trace = *run;
      CountMet(trace, met);
    }
    for (; !batch.empty(); batch.pop_back()) {
      const auto& [plan, trace] = batch.back();
      const auto again = (*second)->Run(plan, TraceLevel::kHost);
      ASSERT_TRUE(again) << again.error() << "\n" << FormatPlan(plan);
      ASSERT_TRUE(*again == trace) << FormatPlan(plan) << trace << "and then\n" << *again;
    }
  }
  for (const auto& [what, count] : met) std::cout << what << ": " << count << "\n";
}

}  // namespace
}  // namespace search
}  // namespace cmapsim
