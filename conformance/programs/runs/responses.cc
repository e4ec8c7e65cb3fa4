#include "conformance/programs/runs/responses.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "conformance/programs/trials/steps.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kResponsesMax = 12;  // a limit, because each response costs several runs
constexpr Nanos kAfterAll = 60 * kSecond;

std::string KeyOf(const Step& step) {
  const OpEffect effect = RowOf(step.op).effect;
  return effect == OpEffect::kOfCluster ? std::string() : step.key.value_or(std::string());
}

Plan WithoutChange(const Plan& plan, const Response& response) {
  Plan rest = plan;
  std::erase_if(rest.steps, [&](const Step& step) {
    return IsChange(step) && TimeOf(step) == response.at_ns && KeyOf(step) == response.key;
  });
  NumberSteps(rest);
  return rest;
}

// Removes earlier changes of the response's key from the plan. Nothing: there are none.
std::optional<Plan> WithoutEarlierChanges(const Plan& plan, const Response& response) {
  Plan rest = plan;
  const size_t erased = std::erase_if(rest.steps, [&](const Step& step) {
    return IsChange(step) && TimeOf(step) < response.at_ns && KeyOf(step) == response.key;
  });
  if (erased == 0 || response.key.empty()) return std::nullopt;
  NumberSteps(rest);
  return rest;
}

LineCounts SubtractLines(const LineCounts& whole, const LineCounts& part) {
  LineCounts rest;
  for (const std::string& line : MissingLines(whole, part)) ++rest[line];
  return rest;
}

// Returns the changes in the order of time, without those that come after the run's end.
std::vector<Response> ChangesOf(const Plan& plan, Nanos end_ns) {
  std::vector<Response> changes;
  for (const Step& step : plan.steps) {
    if (!IsChange(step) || TimeOf(step) <= 0 || TimeOf(step) > end_ns) continue;
    const std::string key = KeyOf(step);
    const bool there = std::ranges::any_of(
        changes, [&](const Response& one) { return one.at_ns == TimeOf(step) && one.key == key; });
    if (!there) changes.push_back({key, TimeOf(step), INT64_MAX, 0, {}, {}, {}, {}});
  }
  std::ranges::stable_sort(changes, {}, &Response::at_ns);
  std::map<std::string, Nanos> next;
  for (size_t i = changes.size(); i-- > 0;) {
    const auto [at, last] = next.try_emplace(changes[i].key, changes[i].at_ns);
    if (!last) changes[i].until_ns = std::exchange(at->second, changes[i].at_ns);
  }
  return changes;
}

// Keeps the last changes of keys first, because the program must know them at the end.
void LimitChanges(std::vector<Response>& changes) {
  if (changes.size() <= kResponsesMax) return;
  std::ranges::stable_sort(changes, std::greater(), &Response::last);
  changes.resize(kResponsesMax);
}

// Delays the program's first call until all changes have happened.
std::optional<Plan> PlanWithLateStart(const Plan& plan, const ProgramOutcome& run, Nanos last_ns) {
  for (std::string_view trace = run.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|') continue;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call) continue;
    const Nanos delay_ns = last_ns + kAfterAll;
    Plan late = plan;
    late.faults.push_back({.kind = FaultKind::kHostDelay, .call = *call, .delay_ns = delay_ns});
    PostponeEndBy(late, delay_ns);
    return late;
  }
  return std::nullopt;
}

// Learns what the program does if this is the first change of the key.
ErrorOr<void> FindResponseToOnlyChange(const Plan& plan, Response& response, ProgramRunner& runner,
                                       const IgnoredLines& ignored) {
  if (response.lines.empty() || !response.last()) return {};
  const std::optional<Plan> alone = WithoutEarlierChanges(plan, response);
  if (!alone) return {};
  const auto run = runner.Run(*alone);
  if (!run) return Error(run.error());
  const auto quiet = runner.Run(WithoutChange(*alone, response));
  if (!quiet) return Error(quiet.error());
  response.alone = SubtractLines(DoneIn(*run, ignored), DoneIn(*quiet, ignored));
  return {};
}

}  // namespace

ErrorOr<std::vector<Response>> FindResponses(const Plan& plan, const ProgramOutcome& run,
                                             ProgramRunner& runner, const IgnoredLines& ignored) {
  std::vector<Response> responses = ChangesOf(plan, run.end_ns);
  if (responses.empty()) return responses;
  const std::optional<Plan> late = PlanWithLateStart(plan, run, responses.back().at_ns);
  LimitChanges(responses);
  const LineCounts done = DoneIn(run, ignored);
  LineCounts done_late;
  IgnoredLines exact = ignored;
  exact.counters = {};
  const LineCounts shown = CountLines(OutputAndFilesOf(run), exact);
  if (late) {
    const auto late_run = runner.Run(*late);
    if (!late_run) return Error(late_run.error());
    done_late = DoneIn(*late_run, ignored);
  }
  for (Response& response : responses) {
    const auto quiet = runner.Run(WithoutChange(plan, response));
    if (!quiet) return Error(quiet.error());
    response.lines = SubtractLines(done, DoneIn(*quiet, ignored));
    response.instead = SubtractLines(CountLines(OutputAndFilesOf(*quiet), exact), shown);
    response.heard = run.history().CountCallbacks(response.key, response.at_ns, response.until_ns);
    if (auto alone = FindResponseToOnlyChange(plan, response, runner, ignored); !alone) {
      return Error(alone.error());
    }
    if (response.lines.empty() || !response.last() || !late) continue;
    const auto quiet_late = runner.Run(WithoutChange(*late, response));
    if (!quiet_late) return Error(quiet_late.error());
    response.late = SubtractLines(done_late, DoneIn(*quiet_late, ignored));
  }
  std::erase_if(responses, [](const Response& one) { return one.lines.empty(); });
  return responses;
}

LineCounts DoneIn(const ProgramOutcome& run, const IgnoredLines& ignored) {
  LineCounts done = CountLines(OutputAndFilesOf(run), ignored);
  for (const auto& [line, count] : CountLines(run.errors, ignored)) done[line] += count;
  for (const Call& call : run.history().calls) {
    if (!call.Changes() || !call.IsOk()) continue;
    ++done[fmt::format("cmap_{} {} {}", OpName(call.op), call.name, call.given)];
  }
  return done;
}

void PostponeEndBy(Plan& plan, Nanos delay_ns) {
  plan.horizon_ns += 4 * delay_ns;
  const Nanos end_ns = LastSignal(plan);
  for (Step& step : plan.steps) {
    if (IsSignal(step) && TimeOf(step) == end_ns) step.after_ns = end_ns + 2 * delay_ns;
  }
}

}  // namespace programs
}  // namespace cmapsim
