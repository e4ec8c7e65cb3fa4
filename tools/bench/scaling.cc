// How cost grows with the size of a case. The benchmark library fits the growth: linear is O(N).
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "conformance/generate/steps.h"
#include "conformance/judge/judge.h"
#include "sim/core/value.h"
#include "sim/plan/trace/ending.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr double kShortestSeconds = 0.1;  // of each measurement
constexpr double kBriefSeconds = 1e-6;    // less than one iteration

using MakePlan = Plan (*)(int count);

std::string Key(int number) { return "test." + std::to_string(number); }

Value Number(int number) { return Value::Integer(ValueType::kUInt32, number); }

Plan Steps(int count) {
  Plan plan;
  plan.steps = {suite::Initialize()};
  plan.steps.insert(plan.steps.end(), static_cast<size_t>(count), suite::Get("totem.version", 8));
  return Finalized(std::move(plan));
}

// The first set adds the key, which the tracker is not told of.
Plan PendingEvents(int count) { return TrackedSets(count + 1, /*dispatched=*/true); }

// Each tracker is told of one change.
Plan Trackers(int count) {
  Plan plan;
  plan.steps = {suite::Initialize()};
  for (int i = 0; i < count; ++i) plan.steps.push_back(suite::TrackAdd(i, "test.a", kTrackAdd));
  plan.steps.push_back(suite::Set("test.a", Number(1)));
  plan.steps.push_back(suite::Dispatch(kDispatchAll));
  return Finalized(std::move(plan));
}

// All keys exist from the start. The client reads one of them.
Plan Keys(int count) {
  Plan plan = {};
  plan.keys = std::vector<FirstKey>();
  for (int i = 0; i < count; ++i) plan.keys->push_back({.key = Key(i), .value = Number(i)});
  plan.steps = {suite::Initialize(), suite::OnKey(Op::kGet, Key(count / 2))};
  return Finalized(std::move(plan));
}

Plan Connections(int count) {
  Plan plan;
  for (int i = 0; i < count; ++i) plan.steps.push_back(suite::Initialize(i));
  for (int i = 0; i < count; ++i) plan.steps.push_back(suite::Finalize(i));
  NumberSteps(plan);
  return plan;
}

Plan Tasks(int count) {
  Plan plan;
  for (const Op op : {Op::kStart, Op::kJoin}) {
    for (int i = 1; i <= count; ++i) plan.steps.emplace_back(suite::On(op, 0)).task = i;
  }
  for (int i = 1; i <= count; ++i) {
    Task& task = plan.tasks.emplace_back();
    task.task = i;
    task.steps = {suite::Initialize(i), suite::OnKey(Op::kInc, "test.a", i), suite::Finalize(i)};
  }
  NumberSteps(plan);
  return plan;
}

void Simulate(benchmark::State& state, MakePlan make) {
  const Plan plan = make(static_cast<int>(state.range(0)));
  const auto target = OpenSimulated(Transport::kShm);
  if (!target) return state.SkipWithError(target.error().c_str());
  while (state.KeepRunning()) {
    const auto trace = (*target)->Run(plan, TraceLevel::kApi);
    if (!trace) return state.SkipWithError(trace.error().c_str());
    const auto ending = EndingOf(*trace);
    if (!ending || ending->kind != EndingKind::kFinished) {
      return state.SkipWithError(
          ("it ended as " + std::string(ending ? ending->words : "?")).c_str());
    }
  }
  state.SetComplexityN(state.range(0));
}

void JudgeOnly(benchmark::State& state, MakePlan make) {
  const Plan plan = make(static_cast<int>(state.range(0)));
  const auto target = OpenSimulated(Transport::kShm);
  if (!target) return state.SkipWithError(target.error().c_str());
  const auto ran = (*target)->Run(plan, TraceLevel::kApi);
  if (!ran) return state.SkipWithError(ran.error().c_str());
  const std::string trace(*ran);
  while (state.KeepRunning()) benchmark::DoNotOptimize(Judge(plan, trace, {}));
  state.SetComplexityN(state.range(0));
}

}  // namespace

void RegisterScaling() {
  struct Row {
    const char* what;
    MakePlan make;
    int64_t least;
    int64_t middle;
    int64_t most;
  };
  const Row rows[] = {
      {"steps", Steps, 1000, 10'000, 100'000},     {"pending events", PendingEvents, 10, 100, 1000},
      {"trackers", Trackers, 10, 100, 1000},       {"keys", Keys, 1000, 100'000, 1'000'000},
      {"connections", Connections, 10, 100, 1000}, {"tasks", Tasks, 1, 16, 64},
  };
  for (const Row& row : rows) {
    const auto add = [&row](const std::string& name, auto run) {
      benchmark::RegisterBenchmark(name.c_str(), run, row.make)
          ->Arg(row.least)
          ->Arg(row.middle)
          ->Arg(row.most)
          ->MinTime(brief_benchmark ? kBriefSeconds : kShortestSeconds)
          ->Complexity(benchmark::oN)
          ->UseRealTime()
          ->Unit(benchmark::kMillisecond);
    };
    add(std::string("simulated, by ") + row.what, Simulate);
    add(std::string("judged, by ") + row.what, JudgeOnly);
  }
}

}  // namespace tools
}  // namespace cmapsim
