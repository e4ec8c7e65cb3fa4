#include "sim/plan/plan.h"

#include <algorithm>
#include <cerrno>
#include <set>

namespace cmapsim {
inline namespace plan {
namespace {

// These tables are in the order of their enumerators or numbers.
constexpr std::string_view kTransports[] = {"shm", "socket"};

constexpr std::string_view kServiceActions[] = {"kill", "stop", "continue", "start"};

constexpr std::string_view kDispatchModes[] = {"ONE", "ALL", "BLOCKING", "ONE_NONBLOCKING"};

void AssignStepIds(std::vector<Step>& steps, int32_t& next) {
  for (Step& step : steps) {
    step.id = next++;
    for (Reaction& reaction : step.on_callback) AssignStepIds(reaction.steps, next);
  }
}

void CollectSteps(const std::vector<Step>& steps, std::vector<const Step*>& out) {
  for (const Step& step : steps) {
    out.push_back(&step);
    for (const Reaction& reaction : step.on_callback) CollectSteps(reaction.steps, out);
  }
}

}  // namespace

std::string_view TransportName(Transport transport) {
  return kTransports[static_cast<size_t>(transport)];
}

std::string_view ServiceActionName(ServiceAction action) {
  return kServiceActions[static_cast<size_t>(action)];
}

std::span<const std::string_view> ServiceActionNames() { return kServiceActions; }

std::span<const std::string_view> DispatchModeNames() { return kDispatchModes; }

std::string DispatchModeName(int32_t mode) {
  if (mode < kDispatchOne || mode > kDispatchOneNonblocking) return std::to_string(mode);
  return std::string(kDispatchModes[mode - kDispatchOne]);
}

// Out of line, because a Reaction contains steps and a Step contains reactions.
bool Reaction::operator==(const Reaction&) const = default;

bool Step::operator==(const Step&) const = default;

bool Task::operator==(const Task&) const = default;

bool Plan::operator==(const Plan&) const = default;

const FirstKey& KeyOfUdpu() {
  static const FirstKey key = {"totem.transport", Value::String("udpu"), /*read_only=*/true};
  return key;
}

bool UsesKnet(const Plan& plan) {
  return !plan.keys || std::ranges::none_of(*plan.keys, [](const FirstKey& first) {
    return first.key == KeyOfUdpu().key && first.value == KeyOfUdpu().value;
  });
}

int ErrnoBeforeCalls(const Plan& plan) {
  // Libraries branch on these errnos. The list has a prime length, so that cycling through it does
  // not stay in step with a list of cases.
  constexpr int kErrnos[] = {0, EINTR, EAGAIN, ETIMEDOUT, ENOMEM, ENOTCONN, EINVAL};
  return kErrnos[plan.seed % std::size(kErrnos)];
}

bool IsOtherStep(const Step& step) {
  return step.by != Actor::kClient || HappensOutsideClient(step.op);
}

bool IsOnlySimulated(const Step& step) {
  const bool by_peer = step.by == Actor::kPeer;
  return step.by == Actor::kService || EffectOf(step.op) == OpEffect::kOfCluster ||
         (by_peer && (step.peer != 0 || !ChangesKey(step.op) || MapOfKey(*step.key) == kStatsMap));
}

bool IsOnlySimulated(const Plan& plan) {
  const auto is_statistic = [](const FirstKey& key) { return key.map == kStatsMap; };
  if (!plan.added_keys.empty() || !plan.removed_keys.empty()) return true;
  if (plan.keys && std::ranges::any_of(*plan.keys, is_statistic)) return true;
  return std::ranges::any_of(StepsById(plan),
                             [](const Step* step) { return IsOnlySimulated(*step); });
}

std::string PartThatNeedsCluster(const Plan& plan) {
  if (plan.cluster != PlannedCluster()) return "`cluster`";
  for (const Step* const step : StepsById(plan)) {
    if (NeedsCluster(step->op))
      return "step " + std::to_string(step->id) + " (" + std::string(OpName(step->op)) + ")";
  }
  return {};
}

std::vector<uint32_t> NodesNamedBy(const Step& step) {
  std::vector<uint32_t> ids(step.node != 0 ? 1 : 0, step.node);
  for (const std::vector<uint32_t>& nodes : step.partitions)
    ids.insert(ids.end(), nodes.begin(), nodes.end());
  return ids;
}

std::string ProblemOfPartitions(const Partitions& partitions) {
  if (partitions.empty()) return "there are no partitions; expected at least one";
  std::set<uint32_t> named;
  for (const std::vector<uint32_t>& nodes : partitions) {
    if (nodes.empty()) return "a partition is empty; expected one or more node ids, counted from 1";
    for (const uint32_t node : nodes) {
      if (!named.insert(node).second) return "node " + std::to_string(node) + " is listed twice";
    }
  }
  return {};
}

bool FitsTypedSetter(ValueType type, const Value& value) {
  if (value.type != type) return false;
  if (type == ValueType::kString) return value.bytes.find('\0') == std::string::npos;
  return value.bytes.size() == FixedValueSize(type);
}

Step ChangeStep(const std::string& key, std::optional<Value> value, std::optional<Nanos> after_ns) {
  Step step;
  step.op = value ? Op::kSet : Op::kDelete;
  step.by = Actor::kService;
  step.after_ns = after_ns;
  step.key = key;
  step.map = MapOfKey(key);
  step.value = std::move(value);
  return step;
}

void NumberSteps(Plan& plan) {
  int32_t next = 0;
  AssignStepIds(plan.steps, next);
  for (Task& task : plan.tasks) AssignStepIds(task.steps, next);
}

std::vector<const Step*> StepsById(const Plan& plan) {
  std::vector<const Step*> steps;
  steps.reserve(plan.steps.size());
  CollectSteps(plan.steps, steps);
  for (const Task& task : plan.tasks) CollectSteps(task.steps, steps);
  return steps;
}

}  // namespace plan
}  // namespace cmapsim
