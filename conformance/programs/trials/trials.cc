#include "conformance/programs/trials/trials.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "conformance/judge/model/map_model.h"
#include "conformance/programs/runs/processes.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/statements.h"
#include "conformance/programs/trials/daemon_trials.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/race_windows.h"
#include "conformance/programs/trials/skipped_points.h"
#include "conformance/programs/trials/steps.h"
#include "conformance/programs/trials/waits.h"
#include "conformance/sweep/points.h"
#include "sim/core/lists.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/fairness/fair_faults.h"

namespace cmapsim {
inline namespace programs {
namespace {

// How long before a change the service dies and returns. The change then comes while a client still
// waits to connect again.
constexpr std::pair<Nanos, Nanos> kShortOutage = {kSecond, 500 * kMillisecond};
constexpr Nanos kAway = 10 * kSecond;

// Adds a trial in which the service starts after the program.
void AddLateStart(const Baseline& baseline, std::vector<Trial>& trials) {
  trials.push_back({{}, {ServiceAt(ServiceAction::kKill, 0)}});
  if (baseline.change_ns < 0 || baseline.change_ns / 2 < kSecond) return;
  trials.push_back({{},
                    {ServiceAt(ServiceAction::kKill, 0),
                     ServiceAt(ServiceAction::kStart, std::min(kAway, baseline.change_ns / 2))}});
}

void AddOutages(const Baseline& baseline, std::vector<Trial>& trials) {
  if (baseline.change_ns < 0) return;
  const Nanos early_ns = baseline.change_ns / 2;
  for (const auto& [dies, returns] : {std::pair(early_ns, early_ns - kAway), kShortOutage}) {
    if (dies >= baseline.change_ns || returns <= 0) continue;
    trials.push_back({{},
                      {ServiceAt(ServiceAction::kKill, baseline.change_ns - dies),
                       ServiceAt(ServiceAction::kStart, baseline.change_ns - returns)}});
  }
  trials.push_back({{}, {ServiceAt(ServiceAction::kKill, early_ns)}});
}

// Adds trials in which another client deletes a key or sets an unexpected value after the last
// change.
void AddUnexpectedChanges(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kLong = 4096;
  const Nanos at_ns = baseline.change_ns + kAfterLastChange;
  for (const Step& step : baseline.plan.steps) {
    if (step.op != Op::kSet || TimeOf(step) != baseline.change_ns) continue;
    const Value other = step.value && step.value->type == ValueType::kString
                            ? Value::Integer(ValueType::kUInt8, 1)
                            : Value::String("cmapsim");
    trials.push_back({{}, {ChangedTo(step, std::nullopt, at_ns)}});
    trials.push_back({{}, {ChangedTo(step, other, at_ns)}});
    trials.push_back({{}, {ChangedTo(step, Value::String(std::string(kLong, 'x')), at_ns)}});
    trials.push_back({{}, {ChangedTo(step, Value::Binary({}), at_ns)}});
  }
}

// Adds trials for programs that end by themselves and may ignore the type of a key. From the start,
// such a key has a string that is as short as a number.
void AddOtherTypes(const Baseline& baseline, std::vector<Trial>& trials) {
  constexpr size_t kMost = 8;
  const PossibleChanges possible = baseline.possible_changes();
  std::set<std::string> keys;
  for (const Call& call : baseline.run.history().calls) {
    if (call.op != Op::kGet || call.key.empty() || !call.IsOk() || !possible.IsWritable(call.key))
      continue;
    const auto& value = call.value;
    const bool number = value && value->type != ValueType::kString && !value->bytes.empty();
    if (!number || keys.size() == kMost || !keys.insert(call.key).second) continue;
    trials.push_back({{}, {ChangeAt(call.key, Value::String("cma"), 0)}});
  }
}

// Adds each signal that the program handles, at each call.
void AddSignals(const Baseline& baseline, const Occurrences& after, const Occurrences& until,
                const AlikePoints& alike, std::vector<Trial>& trials) {
  for (const int signal : baseline.run.handled) {
    for (Fault fault : SignalsOf(until)) {
      if (fault.nth <= after.calls[static_cast<size_t>(fault.call)] || alike.Has(fault)) continue;
      fault.number = signal;
      trials.push_back({{fault}, {}});
    }
  }
}

// Moves the signal that ends the program, so that the program has time after the last change.
void PostponeEndForTrial(Plan& plan, const Trial& trial) {
  if (Repetitions(trial) > 0) {
    const Nanos last_ns = LastStep(trial.steps);
    if (last_ns >= plan.horizon_ns) plan.horizon_ns = last_ns + kSettle;
    return;
  }
  const Nanos change_ns = LastTime(trial.steps, IsChange);
  const Nanos end_ns = LastSignal(plan);
  const Nanos late_ns = change_ns + kSettle - end_ns;
  if (change_ns < 0 || end_ns < 0 || late_ns <= 0) return;
  plan.horizon_ns += late_ns;
  for (Step& step : plan.steps) {
    if (step.op == Op::kSignal && step.after_ns == end_ns) *step.after_ns += late_ns;
  }
}

// There are fewer outages than changes, because clients wait before they connect again.
constexpr int64_t kOutages = 64;
constexpr int64_t kChanges = 256;

bool CanAlternate(const Value& value) {
  return value.type <= ValueType::kUInt64 || value.type == ValueType::kString;
}

Value AlternateValue(const Value& value) {
  if (value.type == ValueType::kString) return Value::String(value.bytes + "x");
  return Value::Integer(value.type, value == Value::Integer(value.type, 1) ? 0 : 1);
}

}  // namespace

std::vector<Trial> FaultTrialsOf(const Baseline& baseline, const Occurrences& after,
                                 const Occurrences& until, const AlikePoints& alike,
                                 const OtherRequests& others, bool unfair) {
  FaultChoice choice;
  choice.robustness = unfair;
  choice.wrong_service = unfair;
  const FaultWaits waits(baseline.run.trace);
  std::vector<Trial> trials;
  for (Fault& fault : FaultsAfter(after, until, choice)) {
    if ((!unfair && !IsFair(fault)) || alike.Has(fault)) continue;
    if (!baseline.real_corosync && others.Exclude(fault)) continue;
    // The delay must be long enough that the next change comes before the call.
    if (fault.kind == FaultKind::kHostDelay && baseline.change_ns > 0) {
      fault.delay_ns = baseline.change_ns + kSecond;
    }
    // The delay of an answer must outlast the timeout with which the program awaits it.
    const Nanos wait_ns = waits.For(fault);
    if (wait_ns >= fault.delay_ns && wait_ns > 0) fault.delay_ns += wait_ns;
    trials.push_back({{fault}, {}});
  }
  AddSignals(baseline, after, until, alike, trials);
  return trials;
}

namespace {

// The faults at the points of this trace. `program`: whose it is; empty: the first process's.
std::vector<Trial> FaultTrialsIn(const Baseline& baseline, std::string_view trace,
                                 const Occurrences& counts, bool unfair,
                                 std::string_view program = {}) {
  AlikePoints alike(trace, counts, baseline.likeness);
  for (const FirstCallAtSite& place : baseline.places) {
    if (program.empty() || place.program == program) {
      alike.Keep(place.call, program.empty() ? place.nth_of_first : place.nth);
    }
  }
  std::vector<Trial> trials =
      FaultTrialsOf(baseline, {}, counts, alike, OtherRequests(trace), unfair);
  if (const auto early = EarlyCallsIn(trace)) {
    std::erase_if(trials, [&early](const Trial& trial) {
      return early->Has(trial.faults.front()) && !HitsStartOfProcess(trial.faults.front());
    });
  }
  return trials;
}

// Faults of the host hit each process that is a client. In a first process that only starts
// such processes, as a shell does, they hit only these starts.
void AddFaultsOfClientProcesses(const Baseline& baseline, const Occurrences& counts, bool unfair,
                                std::vector<Trial>& trials) {
  const std::vector<Client> clients = ClientsIn(baseline.run.trace);
  if (clients.empty()) return;
  const bool by_name = std::ranges::any_of(clients, &Client::has_first);
  if (by_name || counts.calls[static_cast<size_t>(LibcCall::connect)] == 0) {
    std::erase_if(trials, [by_name](const Trial& trial) {
      const Fault& fault = trial.faults.front();
      return RowOf(fault.kind).OfHost() && (by_name || !HitsStartOfProcess(fault));
    });
  }
  for (const Client& client : clients) {
    for (Trial& trial :
         FaultTrialsIn(baseline, client.trace, client.counts, unfair, client.name.data())) {
      Fault& fault = trial.faults.front();
      // Skip signals, because only the handlers of the first process are known.
      if (fault.kind == FaultKind::kHostSignal) continue;
      fault.process = client.name;
      trials.push_back(std::move(trial));
    }
  }
  if (!by_name) return;
  AddSignals(baseline, {}, counts, {baseline.run.trace, counts, baseline.likeness}, trials);
}

// Adds trials in which a new thread runs before its creator's next statement.
void AddNewThreadsFirst(const Occurrences& counts, std::vector<Trial>& trials) {
  constexpr int64_t kMost = 16;
  const int64_t threads = counts.calls[static_cast<size_t>(LibcCall::pthread_create)];
  for (int32_t task = 1; task <= std::min(threads, kMost); ++task) {
    trials.push_back({{}, {}, {{Switch::kAtCreation, task}}});
  }
}

}  // namespace

std::vector<Trial> TrialsOf(const Baseline& baseline, const Occurrences& counts, bool unfair) {
  std::vector<Trial> trials = FaultTrialsIn(baseline, baseline.run.trace, counts, unfair);
  AddFaultsOfClientProcesses(baseline, counts, unfair, trials);
  if (baseline.daemon) {
    // Outages come first, then faults of the service: they matter most if time runs out.
    std::stable_partition(trials.begin(), trials.end(),
                          [](auto& one) { return !RowOf(one.faults[0].kind).OfHost(); });
    const std::vector<Trial> outages = OutagesOfDaemon(baseline);
    trials.insert(trials.begin(), outages.begin(), outages.end());
    AddNewThreadsFirst(counts, trials);
    return trials;
  }
  AddLateStart(baseline, trials);
  AddOutages(baseline, trials);
  AddUnexpectedChanges(baseline, trials);
  if (baseline.change_ns < 0) AddOtherTypes(baseline, trials);
  for (const RacingChange& one : baseline.between) trials.push_back({one.faults, one.steps});
  AddNewThreadsFirst(counts, trials);
  RemoveImpossible(baseline.possible_changes(), trials);
  return trials;
}

ErrorOr<Occurrences> CountOccurrences(const Baseline& baseline, ProgramRunner& runner) {
  Plan counted = baseline.plan;
  counted.faults.push_back(NoFault());
  const auto run = runner.Run(counted);
  if (!run) return Error(run.error());
  const auto record = ReadRun(run->trace);
  if (!record) return Error("cannot read the trace of the baseline run");
  return record->counts;
}

Plan PlanOf(const Plan& plan, const Trial& trial) {
  Plan broken = plan;
  PostponeEndForTrial(broken, trial);
  // Postpone the end, so that a delayed call still comes before it.
  for (const Fault& fault : trial.faults) {
    if (fault.kind == FaultKind::kHostDelay) PostponeEndBy(broken, fault.delay_ns);
  }
  broken.faults.insert(broken.faults.end(), trial.faults.begin(), trial.faults.end());
  broken.steps.insert(broken.steps.end(), trial.steps.begin(), trial.steps.end());
  broken.schedule.switches.insert(broken.schedule.switches.end(), trial.switches.begin(),
                                  trial.switches.end());
  if (!trial.steps.empty()) NumberSteps(broken);
  return broken;
}

Plan PlanOf(const Baseline& baseline, const Trial& trial) {
  if (!baseline.daemon) return PlanOf(baseline.plan, trial);
  Plan plan = baseline.plan;
  // A slow callback does not postpone the end, because PostponeDaemonEndTo would also move the
  // change that causes the callback.
  if (!IsSlowCallback(trial)) {
    for (const Step& step : trial.steps) PostponeDaemonEndTo(plan, TimeOf(step) + kDaemonsTime);
  }
  plan = PlanOf(plan, {trial.faults, {}, trial.switches});
  plan.steps.insert(plan.steps.end(), trial.steps.begin(), trial.steps.end());
  NumberSteps(plan);
  return plan;
}

Plan TrialPlan(const Trial& trial, Transport transport) {
  Plan plan;
  plan.transport = transport;
  plan.faults = trial.faults;
  plan.steps = trial.steps;
  plan.schedule.switches = trial.switches;
  NumberSteps(plan);
  return plan;
}

int LostSignal(const Trial& trial) {
  if (trial.faults.size() != 1 || trial.steps.size() != 1) return 0;
  const Fault& fault = trial.faults.front();
  const Step& step = trial.steps.front();
  if (fault.kind == FaultKind::kHostDelay && step.op == Op::kSignal) return step.signal;
  return fault.kind == FaultKind::kHostSignal && step.key == kNobodysKey ? fault.number : 0;
}

bool IsSlowCallback(const Trial& trial) {
  return trial.faults.size() == 1 && trial.steps.size() == 1 && trial.steps[0].key &&
         trial.faults[0].kind == FaultKind::kHostDelay && trial.faults[0].delay_ns == kSlowCallback;
}

std::string_view DegradationOf(const Trial& trial) {
  if (trial.steps.empty() || trial.size() != trial.steps.size()) return {};
  const Step& reload = trial.steps.front();
  if (reload.op != Op::kReload || reload.after_ns) return {};
  if (reload.keys.empty()) return "without node names";
  const std::string& key = reload.keys.front().key;
  if (key == kDeviceHostKey) return "with a quorum device";
  if (key == "quorum.expected_votes") return "without quorum";
  // The last node may have no id. A dead link adds a node, and so an id, only to a single node.
  const std::string last = "nodelist.node." + std::to_string(kLargeNodelist - 1) + ".";
  const auto is_of_last = [&last](const FirstKey& one) { return one.key.starts_with(last); };
  const auto is_id = [](const FirstKey& one) { return one.key.ends_with(".nodeid"); };
  const bool is_large =
      std::ranges::any_of(reload.keys, is_of_last) && std::ranges::any_of(reload.keys, is_id);
  return is_large ? kWithLargeNodelist : "with a dead link";
}

bool IsOptionalKeyStart(const Trial& trial) {
  return trial.size() == 1 && !trial.steps.empty() && trial.steps[0].op == Op::kSet &&
         !trial.steps[0].after_ns;
}

size_t RemoveHostFaultsInTools(const Baseline& baseline, std::vector<Trial>& trials) {
  std::set<ProgramName> tools;
  for (const Client& client : ClientsIn(baseline.run.trace)) {
    if (!client.has_first && IsToolOfCorosync(client.name.data())) tools.insert(client.name);
  }
  return std::erase_if(trials, [&tools](const Trial& trial) {
    return trial.size() == 1 && !trial.faults.empty() && tools.contains(trial.faults[0].process);
  });
}

bool IsOtherStart(const Trial& trial) {
  if (!DegradationOf(trial).empty() || IsOptionalKeyStart(trial)) return true;
  if (trial.size() != 1 || trial.steps.empty()) return false;
  const Step& step = trial.steps.front();
  return step.by == Actor::kService && TimeOf(step) == 0 && step.key &&
         (step.op == Op::kDelete || step.key->size() == kLongestKey);
}

Trial TrialIn(const Plan& plan) { return {plan.faults, plan.steps, plan.schedule.switches}; }

std::string DisturbanceText(const Trial& trial) {
  if (IsRemake(trial))
    return "steady peer delete, set " + trial.steps.front().key.value_or("") + " " +
           Count(kRemakes, "time");
  if (const int64_t times = Repetitions(trial); times > 0) {
    const bool service = trial.steps.front().op == Op::kService;
    return (service ? "service kill, start "
                    : "peer set " + trial.steps.front().key.value_or("") + " ") +
           (times > kChanges ? "steadily" : std::to_string(times) + " times");
  }
  // A finding's id has the text of its trials that comes first in the alphabet. Ids must not
  // change, so the text of a new kind of trial must sort after "service".
  if (IsSlowCallback(trial)) return "slow callback + " + DisturbanceText({{}, trial.steps});
  if (DegradationOf(trial) == kWithLargeNodelist) return "very large nodelist at the start";
  if (const std::string_view state = DegradationOf(trial); !state.empty())
    return "unusual start " + std::string(state);
  if (IsOptionalKeyStart(trial)) return "unusual start with an optional key";
  if (IsOtherStart(trial))
    return trial.steps[0].value ? "start with the longest name" : "start without a key";
  if (IsChangeBetweenCalls(trial.faults, trial.steps)) {
    return DisturbanceText({{}, trial.steps}) + " between two calls";
  }
  if (const int signal = LostSignal(trial); signal != 0) {
    return "host.signal " + SignalName(signal) + " before it waits";
  }
  const Fault* const only = trial.faults.size() == 1 ? &trial.faults.front() : nullptr;
  if (only != nullptr && only->kind == FaultKind::kHostDelay && trial.size() == 2 &&
      trial.steps == std::vector{ServiceAt(ServiceAction::kKill, LastStep(trial.steps))} &&
      only->delay_ns < kSecond) {
    return "service.process.kill after a reply";
  }
  std::string text = FaultsText(trial.faults);
  if (only != nullptr && RowOf(only->kind).Takes(FaultField::kFor) && only->delay_ns > 0)
    text += " for " + FormatDuration(only->delay_ns);
  Op before = Op::kSleep;
  for (const Step& step : trial.steps) {
    const bool service = step.op == Op::kService;
    std::string word =
        service ? std::string(ServiceActionName(step.action)) : std::string(OpName(step.op));
    if (step.op == Op::kSet) word += " " + std::string(ValueTypeName(step.value->type));
    if (step.op == before && text.ends_with(word)) continue;
    if (step.op == before) {
      text += ", " + word;
    } else {
      AddListed(text, std::string(service || step.op == Op::kSync ? "service " : "peer ") + word,
                " + ");
    }
    before = step.op;
  }
  if (!trial.switches.empty()) AddListed(text, "schedule", " + ");
  return text.empty() ? "no fault" : text;
}

int64_t Repetitions(const Trial& trial) {
  const auto count = static_cast<int64_t>(trial.steps.size());
  if (count == 2 * kOutages && trial.steps.front().op == Op::kService) return kOutages;
  return count >= kChanges ? count : 0;
}

bool IsRemake(const Trial& trial) {
  return Repetitions(trial) == 4 * kRemakes && trial.steps.front().op == Op::kDelete;
}

void AddRepetitions(const Baseline& baseline, std::vector<Trial>& trials) {
  if (baseline.change_ns < 0 || baseline.signal_ns < 0) return;
  const Nanos begin_ns = baseline.change_ns + kAfterLastChange;
  const Nanos time_ns = baseline.signal_ns - begin_ns - kAfterLastChange;
  if (time_ns <= 0) return;
  Trial outages;
  for (int64_t i = 0; i < kOutages; ++i) {
    const Nanos at_ns = begin_ns + i * (time_ns / kOutages);
    outages.steps.push_back(ServiceAt(ServiceAction::kKill, at_ns));
    outages.steps.push_back(ServiceAt(ServiceAction::kStart, at_ns + kMillisecond));
  }
  trials.push_back(std::move(outages));
  const PossibleChanges possible = baseline.possible_changes();
  std::set<std::string> keys;
  for (const Step& step : baseline.plan.steps) {
    if (step.op != Op::kSet || !step.value || !CanAlternate(*step.value)) continue;
    if (!keys.insert(step.key.value_or("")).second) continue;
    Value other = AlternateValue(*step.value);
    if (!possible.Allows(ChangedTo(step, other, begin_ns))) other = OtherValue(*step.value);
    Trial changes;
    for (int64_t i = 0; i < kChanges; ++i) {
      Step change = step;
      change.after_ns = begin_ns + i * (time_ns / kChanges);
      if (i % 2 == 0) change.value = other;
      changes.steps.push_back(std::move(change));
    }
    trials.push_back(std::move(changes));
  }
}

}  // namespace programs
}  // namespace cmapsim
