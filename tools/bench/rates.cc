// Figures without a comparison: rates of the harness, and a case's system calls and page faults.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cstdio>
#include <string>

#include "conformance/generate/steps.h"
#include "conformance/judge/judge.h"
#include "conformance/targets/simulated/case_cost.h"
#include "sim/core/value.h"
#include "sim/plan/trace/trace.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Small operations per second on one core. Each is carried out and judged.
void JudgedOperations(benchmark::State& state, Transport transport) {
  constexpr int kRounds = 200;
  Plan plan;
  plan.transport = transport;
  plan.steps = {suite::Initialize(),
                suite::TrackAdd(0, "test.", kTrackAdd | kTrackModify | kTrackPrefix)};
  for (int i = 0; i < kRounds; ++i) {
    plan.steps.push_back(suite::Set("test.a", Value::Integer(ValueType::kUInt32, i)));
    plan.steps.push_back(suite::Get("test.a", 8));
    plan.steps.push_back(suite::OnKey(Op::kInc, "test.a"));
    plan.steps.push_back(suite::Dispatch(kDispatchAll));
  }
  plan = Finalized(plan);
  const auto opened = OpenSimulated(transport);
  if (!opened) return state.SkipWithError(opened.error().c_str());
  SimulatedTarget& target = **opened;
  while (state.KeepRunning()) {
    const auto trace = target.Run(plan, TraceLevel::kApi);
    if (!trace) return state.SkipWithError(trace.error().c_str());
    benchmark::DoNotOptimize(Judge(plan, *trace, {}));
  }
  state.SetItemsProcessed(state.iterations() * static_cast<int64_t>(plan.steps.size()));
}

void OnePlan(benchmark::State& state, const char* plan_name) {
  const Plan plan = ReadPlan(plan_name);
  const auto opened = OpenSimulated(Transport::kShm);
  if (!opened) return state.SkipWithError(opened.error().c_str());
  SimulatedTarget& target = **opened;
  while (state.KeepRunning()) benchmark::DoNotOptimize(target.Run(plan, TraceLevel::kHost));
}

}  // namespace

void RegisterRates() {
  using benchmark::RegisterBenchmark;
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const std::string name = "judged operations, " + std::string(TransportName(transport));
    RegisterBenchmark(name.c_str(), JudgedOperations, transport)
        ->UseRealTime()
        ->Unit(benchmark::kMillisecond);
  }
  RegisterBenchmark("dispatch waits 24 virtual hours", OnePlan, "event-after-a-day.yaml")
      ->UseRealTime()
      ->Unit(benchmark::kMicrosecond);
  RegisterBenchmark("reply 24 virtual hours late", OnePlan, "reply-a-day-late.yaml")
      ->UseRealTime()
      ->Unit(benchmark::kMillisecond);
}

// Prints the system calls and page faults of a whole scenario, for the transport that needs more.
// The counts are the same on every machine.
ErrorOr<void> PrintCaseCosts() {
  constexpr uint32_t kCases = 1000;
  const Plan plan = ReadPlan("whole.yaml");
  CaseCost most;
  for (const Transport transport : {Transport::kShm, Transport::kSocket}) {
    const auto target = OpenSimulated(transport);
    if (!target) return Error(target.error());
    const auto cost = MeasureCase(**target, plan, TraceLevel::kHost, kCases);
    if (!cost) return Error("system calls and page faults a scenario: " + cost.error());
    most.system_calls = std::max(most.system_calls, cost->system_calls);
    most.page_faults = std::max(most.page_faults, cost->page_faults);
    most.exchange_calls = std::max(most.exchange_calls, cost->exchange_calls);
  }
  std::printf("system calls a scenario: %g\npage faults a scenario: %g\n", most.system_calls,
              most.page_faults);
  std::printf("system calls of the worker for one plan sent and one trace returned: %lld\n",
              static_cast<long long>(most.exchange_calls));
  return {};
}

}  // namespace tools
}  // namespace cmapsim
