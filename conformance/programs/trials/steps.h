// Makes and inspects the timed steps of a program's plan: changes of keys by other clients,
// signals, and actions of the service. Times are virtual, and count from the start of the run.
//
//   plan.steps.push_back(ChangeAt("app.limit", Value::String("x"), kHour));
//   plan.steps.push_back(SignalAt(SIGTERM, 2 * kHour));
//   LastSignal(plan) == 2 * kHour
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace programs {

// The changes of a trial come this long after the last change of the plan.
inline constexpr Nanos kAfterLastChange = 60 * kSecond;

[[nodiscard]] inline Nanos TimeOf(const Step& step) { return step.after_ns.value_or(0); }

// Tells whether others change a key with this step.
[[nodiscard]] inline bool IsChange(const Step& step) {
  constexpr std::array kChanges = {Op::kSet, Op::kDelete, Op::kInc,
                                   Op::kDec, Op::kReload, Op::kMember};
  return std::ranges::count(kChanges, step.op) > 0;
}
[[nodiscard]] inline bool IsSignal(const Step& step) { return step.op == Op::kSignal; }

// Returns when the last of these steps comes for which `is` holds. -1: there is none.
template <typename Is>
[[nodiscard]] Nanos LastTime(const std::vector<Step>& steps, Is is) {
  Nanos last_ns = -1;
  for (const Step& step : steps) {
    if (is(step)) last_ns = std::max(last_ns, TimeOf(step));
  }
  return last_ns;
}
// Returns the time of the plan's last signal. -1: there is none.
[[nodiscard]] inline Nanos LastSignal(const Plan& plan) { return LastTime(plan.steps, IsSignal); }
// Returns the name of the plan's last signal. Empty: there is none.
[[nodiscard]] inline std::string LastSignalName(const Plan& plan) {
  const Nanos at_ns = LastSignal(plan);
  const auto last = std::ranges::find_if(
      plan.steps, [at_ns](const Step& step) { return IsSignal(step) && TimeOf(step) == at_ns; });
  return last == plan.steps.end() ? "" : SignalName(last->signal);
}
// Returns when the last step comes. 0: there is none.
[[nodiscard]] inline Nanos LastStep(const std::vector<Step>& steps) {
  return std::max<Nanos>(LastTime(steps, [](const Step& /*step*/) { return true; }), 0);
}

// Returns the plan without the changes that come at this time or later.
[[nodiscard]] inline Plan WithoutChangesFrom(Plan plan, Nanos at_ns) {
  std::erase_if(plan.steps,
                [at_ns](const Step& step) { return IsChange(step) && TimeOf(step) >= at_ns; });
  NumberSteps(plan);
  return plan;
}

// Returns the plan without the changes that a service loses if it comes back at this time.
[[nodiscard]] inline Plan WithoutChangesUntil(Plan plan, Nanos at_ns) {
  std::erase_if(plan.steps,
                [at_ns](const Step& step) { return IsChange(step) && TimeOf(step) <= at_ns; });
  return plan;
}

// Returns the plan of a run that is cut off at this time. The program is not told, so it does not
// do what it has put off until its end.
[[nodiscard]] inline Plan CutAt(Plan plan, Nanos at_ns) {
  std::erase_if(plan.steps, [at_ns](const Step& step) { return TimeOf(step) >= at_ns; });
  plan.horizon_ns = at_ns;
  return plan;
}

[[nodiscard]] inline Step StepAt(Op op, Nanos at_ns) {
  Step step;
  step.op = op;
  step.after_ns = at_ns;
  return step;
}

// Makes a step that applies `action`, such as a kill, to the service at this time.
[[nodiscard]] inline Step ServiceAt(ServiceAction action, Nanos at_ns) {
  Step step = StepAt(Op::kService, at_ns);
  step.action = action;
  return step;
}

[[nodiscard]] inline Step SignalAt(int signal, Nanos at_ns) {
  Step step = StepAt(Op::kSignal, at_ns);
  step.signal = signal;
  return step;
}

// Makes a step that sets a key at this time, or deletes it if there is no value. The service itself
// takes the step, because it may change all keys.
[[nodiscard]] inline Step ChangeAt(std::string key, std::optional<Value> value, Nanos at_ns) {
  Step step = StepAt(value ? Op::kSet : Op::kDelete, at_ns);
  step.by = Actor::kService;
  step.key = std::move(key);
  step.value = std::move(value);
  return step;
}

// Returns a copy of the change that gives its key this value at this time, or deletes it if there
// is no value. The actor and the map stay.
[[nodiscard]] inline Step ChangedTo(Step change, std::optional<Value> value, Nanos at_ns) {
  change.op = value ? Op::kSet : Op::kDelete;
  change.value = std::move(value);
  change.after_ns = at_ns;
  return change;
}

}  // namespace programs
}  // namespace cmapsim
