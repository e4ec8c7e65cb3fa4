#include "conformance/search/findings/shrink.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "conformance/judge/model/map_model.h"
#include "conformance/search/findings/shrinker.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace search {
namespace {

using Clock = std::chrono::steady_clock;
using StepList = std::vector<Step>;

void CollectLists(StepList& steps, std::vector<StepList*>& lists) {
  lists.push_back(&steps);
  for (Step& step : steps) {
    for (Reaction& reaction : step.on_callback) CollectLists(reaction.steps, lists);
  }
}

// Returns all lists of steps. A list stands before the lists inside it.
std::vector<StepList*> ListsOf(Plan& plan) {
  std::vector<StepList*> lists;
  CollectLists(plan.steps, lists);
  for (Task& task : plan.tasks) CollectLists(task.steps, lists);
  return lists;
}

std::vector<Step*> StepsOf(Plan& plan) {
  std::vector<Step*> steps;
  for (StepList* list : ListsOf(plan)) {
    for (Step& step : *list) steps.push_back(&step);
  }
  return steps;
}

template <typename T>
T* At(const std::vector<T*>& all, size_t index) {
  return index < all.size() ? all[index] : nullptr;
}

// Returns numbers below `now`, the smallest first: the round ones, and others that come closer and
// closer to `now`.
template <typename Number>
std::vector<Number> SmallerNumbers(Number now, std::initializer_list<Number> round) {
  std::vector<Number> all;
  for (const Number number : round) {
    if (number < now) all.push_back(number);
  }
  for (Number less = now / 2; less > 0; less /= 2) {
    if (now - less > 0) all.push_back(now - less);
  }
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

std::vector<Nanos> SmallerTimes(Nanos now) {
  return SmallerNumbers<Nanos>(now, {0, kMillisecond, kSecond, kHour, kDay});
}

// Measures how far a value is from the simplest one. A new value must weigh less, so that shrinking
// ends.
size_t Weight(const Value& value) {
  const auto plain = std::ranges::count(value.bytes, 'a') + std::ranges::count(value.bytes, '\0');
  const bool smallest = value == Value::Integer(ValueType::kUInt8, 1);
  return smallest ? 0 : 2 * value.bytes.size() + 1 - static_cast<size_t>(plain);
}

// Returns simpler values: a small number, fewer bytes, or one byte repeated.
std::vector<Value> SimplerValues(const Value& value) {
  std::vector<Value> all = {Value::Integer(ValueType::kUInt8, 1)};
  if (FixedValueSize(value.type) == 0) {
    for (const size_t size : SmallerNumbers<size_t>(value.bytes.size(), {0, 1})) {
      all.push_back({value.type, value.bytes.substr(0, size)});
    }
    all.push_back({value.type, std::string(value.bytes.size(), 'a')});
  } else {
    all.push_back({value.type, std::string(value.bytes.size(), '\0')});
  }
  std::erase_if(all, [&](const Value& one) { return Weight(one) >= Weight(value); });
  return all;
}

// Removes a task together with the steps that start it and join it.
void RemoveTask(Plan& plan, size_t index) {
  const int32_t number = plan.tasks[index].task;
  plan.tasks.erase(plan.tasks.begin() + static_cast<std::ptrdiff_t>(index));
  for (StepList* list : ListsOf(plan)) {
    std::erase_if(*list, [number](const Step& step) {
      return (step.op == Op::kStart || step.op == Op::kJoin) && step.task == number;
    });
  }
  std::erase_if(plan.schedule.switches, [number](const Switch& s) { return s.task == number; });
}

void RenameKey(Plan& plan, const std::string& from, const std::string& to) {
  for (Step* step : StepsOf(plan)) {
    if (step->key == from) step->key = to;
  }
  if (!plan.keys) return;
  for (FirstKey& first : *plan.keys) {
    if (first.key == from) first.key = to;
  }
}

// Numbers slots in the order in which they first occur in the plan.
void RenumberSlots(Plan& plan) {
  for (const auto slot : {&Step::connection, &Step::tracker, &Step::iterator}) {
    std::map<int32_t, int32_t> numbers;
    for (Step* step : StepsOf(plan)) {
      step->*slot = numbers.emplace(step->*slot, std::ssize(numbers)).first->second;
    }
  }
}

// Formats the plan and parses it again, because a shrunk plan must be valid as a file. This also
// drops the fields that a step does not use. Returns false if the text cannot be parsed.
bool FormatAndReparse(Plan& plan) {
  NumberSteps(plan);
  auto read = ParsePlan(FormatPlan(plan), "shrunk");
  if (read) plan = std::move(*read);
  return read.has_value();
}

class PlanShrinker : public Shrinker<Plan> {
 public:
  PlanShrinker(Plan plan, std::function<bool(const Plan&)> shows, Clock::time_point deadline)
      : Shrinker(
            std::move(plan), std::move(shows), [deadline] { return Clock::now() >= deadline; },
            &FormatAndReparse) {}

  // Parsing a long plan takes longer than running it. Without tasks, any list of its steps is
  // valid, so this removes steps without that check.
  void ShortenLongPlan() {
    if (!best_.tasks.empty() || !IsLongPlan(best_)) return;
    tidy_ = [](Plan& shorter) {
      NumberSteps(shorter);
      return true;
    };
    Remove([](Plan& plan) { return &plan.steps; });
    tidy_ = &FormatAndReparse;
  }

  void RemoveParts() {
    for (size_t i = best_.tasks.size(); i-- > 0;) Try([i](Plan& plan) { RemoveTask(plan, i); });
    Remove([](Plan& plan) { return &plan.faults; });
    for (size_t i = 0; !IsSpent() && i < ListsOf(best_).size(); ++i) {
      Remove([i](Plan& plan) { return At(ListsOf(plan), i); });
    }
    for (size_t i = 0; !IsSpent() && i < StepsOf(best_).size(); ++i) {
      Remove([i](Plan& plan) {
        Step* const step = At(StepsOf(plan), i);
        return step == nullptr ? nullptr : &step->on_callback;
      });
    }
    if (best_.keys) Try([](Plan& plan) { plan.keys.reset(); });
    Remove([](Plan& plan) { return plan.keys ? &*plan.keys : nullptr; });
    Remove([](Plan& plan) { return &plan.added_keys; });
    Remove([](Plan& plan) { return &plan.removed_keys; });
    Remove([](Plan& plan) { return &plan.schedule.switches; });
  }

  void SimplifyParts() {
    for (size_t i = 0; !IsSpent() && i < StepsOf(best_).size(); ++i) SimplifyStep(i);
    for (size_t i = 0; i < best_.faults.size(); ++i) SimplifyFault(i);
    Try([](Plan& plan) { plan.seed = 0; });
    Try([](Plan& plan) { plan.horizon_ns = 0; });
    Try([](Plan& plan) { plan.clock_reading_ns.reset(); });
    Try([](Plan& plan) { plan.clock_jumps = false; });
    Try([](Plan& plan) { plan.schedule.one_in = 0; });
    Try([](Plan& plan) { plan.schedule.at_copies = false; });
    Try([](Plan& plan) { plan.watch_process = false; });
    for (size_t i = 0; best_.keys && i < best_.keys->size() && !IsSpent(); ++i) {
      const FirstKey first = (*best_.keys)[i];
      SetFirst([i](Plan& plan) { return &(*plan.keys)[i].value; }, SimplerValues(first.value));
      if (first.read_only) Try([i](Plan& plan) { (*plan.keys)[i].read_only = false; });
    }
    ShortenKeys();
    Try(&RenumberSlots);
  }

 private:
  void SimplifyStep(size_t i) {
    const auto at = [i](Plan& plan) { return StepsOf(plan)[i]; };
    const Step step = *at(best_);
    if (step.after_ns && !Try([&](Plan& plan) { at(plan)->after_ns.reset(); })) {
      SetFirst([&](Plan& plan) { return &*at(plan)->after_ns; }, SmallerTimes(*step.after_ns));
    }
    SetFirst([&](Plan& plan) { return &at(plan)->duration_ns; }, SmallerTimes(step.duration_ns));
    if (step.op == Op::kGet) {
      // Avoid size 0: corosync overruns an empty buffer, which would distract from the finding.
      SetFirst([&](Plan& plan) { return &*at(plan)->buffer_size; },
               SmallerNumbers<uint32_t>(step.buffer_size.value_or(0), {1, 8}));
    } else if (step.buffer_size) {
      Try([&](Plan& plan) { at(plan)->buffer_size.reset(); });
    }
    if (step.value) {
      SetFirst([&](Plan& plan) { return &*at(plan)->value; }, SimplerValues(*step.value));
    }
    for (const int32_t bit : {kTrackDelete, kTrackModify, kTrackAdd, kTrackPrefix}) {
      if ((step.track & bit) != 0) Try([&](Plan& plan) { at(plan)->track &= ~bit; });
    }
    SetFirst([&](Plan& plan) { return &at(plan)->context; },
             SmallerNumbers<uint64_t>(step.context, {0, 1}));
    for (const auto flag : {&Step::null_notify, &Step::null_output, &Step::restart}) {
      if (step.*flag) Try([&](Plan& plan) { at(plan)->*flag = false; });
    }
    for (size_t r = 0; r < at(best_)->on_callback.size(); ++r) {
      const auto nth = [&](Plan& plan) { return &at(plan)->on_callback[r].nth; };
      SetFirst(nth, SmallerNumbers<int64_t>(*nth(best_), {0, 1}));
    }
  }

  void SimplifyFault(size_t i) {
    const Fault fault = best_.faults[i];
    const auto set = [&](int64_t Fault::*field, const std::vector<int64_t>& values) {
      SetFirst([&](Plan& plan) { return &(plan.faults[i].*field); }, values);
    };
    set(&Fault::nth, SmallerNumbers<int64_t>(fault.nth, {1}));
    set(&Fault::from, SmallerNumbers<int64_t>(fault.from, {1}));
    set(&Fault::size, SmallerNumbers<int64_t>(fault.size, {0, 1}));
    set(&Fault::delay_ns, SmallerTimes(fault.delay_ns));
    if (fault.one_in == 0) return;
    // A random fault can often be replaced by one that is injected at the first occurrence.
    Try([i](Plan& plan) {
      plan.faults[i].one_in = 0;
      plan.faults[i].nth = 1;
    });
  }

  void ShortenKeys() {
    std::set<std::string> keys;
    for (const Step* step : StepsOf(best_)) {
      if (step->key) keys.insert(*step->key);
    }
    for (const std::string& key : keys) {
      // With a real corosync, a client sets the initial keys, so their names must stay valid.
      const bool is_first = best_.keys && std::ranges::count(*best_.keys, key, &FirstKey::key) > 0;
      for (const size_t size : SmallerNumbers<size_t>(key.size(), {0, 1, 3, 4})) {
        if (is_first && !KeyLengthFits(key.substr(0, size))) continue;
        if (Try([&](Plan& plan) { RenameKey(plan, key, key.substr(0, size)); })) break;
      }
    }
  }
};

}  // namespace

ShrunkPlan ShrinkStructure(Plan plan, const std::function<bool(const Plan&)>& shows,
                           Clock::time_point deadline) {
  PlanShrinker shrinker(std::move(plan), shows, deadline);
  shrinker.ShortenLongPlan();
  const bool complete = shrinker.Repeat([&shrinker] {
    shrinker.RemoveParts();
    shrinker.SimplifyParts();
  });
  return {shrinker.best(), shrinker.tried(), shrinker.accepted(), complete};
}

bool IsLongPlan(const Plan& plan) { return CountSteps(plan) >= 500; }

size_t CountSteps(const Plan& plan) { return StepsById(plan).size(); }

}  // namespace search
}  // namespace cmapsim
