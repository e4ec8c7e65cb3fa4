#include <algorithm>
#include <set>
#include <utility>

#include "sim/core/lists.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/yaml/plan_forms.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/plan/yaml/plan_yaml_fault.h"

namespace cmapsim {
inline namespace plan {
namespace {

// Of keys with one name the last one counts, and a text may name a key only once.
std::vector<FirstKey> WithoutRepeatedKeys(const std::vector<FirstKey>& keys) {
  std::set<std::pair<int32_t, std::string_view>> later;
  std::vector<FirstKey> once;
  for (auto key = keys.rbegin(); key != keys.rend(); ++key) {
    if (later.emplace(key->map, key->key).second) once.push_back(*key);
  }
  std::reverse(once.begin(), once.end());
  return once;
}

// [a, b]
template <typename T, typename Append>
void AppendFlow(const std::vector<T>& list, Append append, std::string& out) {
  out += '[';
  for (const T& element : list) {
    if (&element != list.data()) out += ", ";
    append(element, out);
  }
  out += ']';
}

void AppendKey(const std::string& key, std::string& out) { out += form::Key::Text(key); }

// {key: totem.token, value: uint32:5000}
void AppendReloadedKey(const FirstKey& key, std::string& out) {
  out += "{key: " + form::Key::Text(key.key) + ", value: " + FormatValue(key.value) + '}';
}

void AppendStep(const Step& step, std::string& out);

void AppendReaction(const Reaction& reaction, std::string& out) {
  out += "{nth: " + std::to_string(reaction.nth) + ", steps: ";
  AppendFlow(reaction.steps, AppendStep, out);
  out += '}';
}

template <typename Form, typename T>
void AppendMember(const Form& form, const T& member, std::string& out) {
  out += form.Text(member);
}
template <typename Form, typename T>
void AppendMember(const Form& form, const std::optional<T>& member, std::string& out) {
  out += member ? form.Text(*member) : "null";
}
void AppendMember(form::Own, const std::optional<Value>& value, std::string& out) {
  out += value ? FormatValue(*value) : "null";
}
void AppendMember(form::Own, const std::vector<Reaction>& reactions, std::string& out) {
  AppendFlow(reactions, AppendReaction, out);
}
void AppendMember(form::Own, const std::vector<FirstKey>& reloaded, std::string& out) {
  AppendFlow(WithoutRepeatedKeys(reloaded), AppendReloadedKey, out);
}
void AppendMember(form::Own, const std::vector<std::string>& keys, std::string& out) {
  AppendFlow(keys, AppendKey, out);
}

bool IsWritten(StepField field, const Step& step) {
  switch (field) {
#define CMAPSIM_FIELD(enumerator, name, member, form, written, help) \
  case StepField::enumerator:                                        \
    return static_cast<bool>(written);
#include "sim/plan/step_fields.inc"
#undef CMAPSIM_FIELD
  }
  return false;
}

// {op: set, connection: 0, key: test.a, value: uint8:1}
void AppendStep(const Step& step, std::string& out) {
  out += "{op: ";
  out += OpName(step.op);
  const StepFieldSet takes = FieldsOf(step.op, step.by).takes;
  for (size_t i = 0; i < StepFieldNames().size(); ++i) {
    const auto field = static_cast<StepField>(i);
    if (!(takes & Bit(field)) || !IsWritten(field, step)) continue;
    out.append(", ").append(StepFieldNames()[i]).append(": ");
    VisitField(field, step,
               [&out](const auto& member, const auto& form) { AppendMember(form, member, out); });
  }
  out += '}';
}

// `usually_read_only`: the default of that field.
void AppendFirstKey(const FirstKey& first, bool usually_read_only, std::string& out) {
  out += "{key: " + form::Key::Text(first.key) + ", value: " + FormatValue(first.value);
  if (first.read_only != usually_read_only)
    out += first.read_only ? ", read_only: true" : ", read_only: false";
  if (first.map != MapOfKey(first.key)) out += ", map: " + form::kKnownMap.Text(first.map);
  out += '}';
}

void AppendTask(const Task& task, std::string& out) {
  out += "{task: " + std::to_string(task.task) + ", steps: ";
  AppendFlow(task.steps, AppendStep, out);
  out += '}';
}

void AppendSwitch(const Switch& to, std::string& out) {
  out += to.at == Switch::kAtCreation ? "{" : "{at: " + std::to_string(to.at) + ", ";
  out += "task: " + std::to_string(to.task) + '}';
}

// schedule: {one_in: 4, switches: [{at: 17, task: 1}]}
void AppendSchedule(const Schedule& schedule, std::string& out) {
  out += "schedule: {";
  const auto begin = [&out](const char* name) {
    out.append(out.back() == '{' ? "" : ", ") += name;
  };
  if (schedule.one_in != 0) out += "one_in: " + std::to_string(schedule.one_in);
  if (schedule.at_copies) begin("at_copies: true");
  if (!schedule.switches.empty()) {
    begin("switches: ");
    AppendFlow(schedule.switches, AppendSwitch, out);
  }
  out += "}\n";
}

// cluster: {nodes: 3, local_node: 2}
void AppendCluster(const PlannedCluster& cluster, std::string& out) {
  std::string fields;
  if (cluster.nodes != 0) AddListed(fields, "nodes: " + std::to_string(cluster.nodes));
  if (cluster.local_node != 0)
    AddListed(fields, "local_node: " + std::to_string(cluster.local_node));
  if (!cluster.config.empty()) AddListed(fields, "config: " + form::Bytes::Text(cluster.config));
  if (!fields.empty()) out += "cluster: {" + fields + "}\n";
}

// name:
//   - {...}
template <typename T, typename Append>
void AppendList(std::string_view name, const std::vector<T>& list, Append append,
                std::string& out) {
  out += name;
  out += list.empty() ? ": []\n" : ":\n";
  for (const T& element : list) {
    out += "  - ";
    append(element, out);
    out += '\n';
  }
}

}  // namespace

std::string FormatPlan(const Plan& plan) {
  std::string out = "cmapsim: 1\nseed: " + std::to_string(plan.seed);
  out.append("\ntransport: ").append(TransportName(plan.transport)) += '\n';
  if (plan.generated) out += "generated: true\n";
  if (plan.corosync != kUsualRelease) {
    out.append("corosync: ").append(RowOf(plan.corosync).version) += '\n';
  }
  AppendCluster(plan.cluster, out);
  if (plan.horizon_ns != 0) out += "horizon: " + FormatDuration(plan.horizon_ns) + '\n';
  std::string clock;
  if (plan.clock_reading_ns) clock = "reading: " + FormatDuration(*plan.clock_reading_ns);
  if (plan.clock_jumps) clock += clock.empty() ? "jumps: true" : ", jumps: true";
  if (!clock.empty()) out += "clock: {" + clock + "}\n";
  if (plan.watch_process) out += "watch_process: true\n";
  const auto append_key = [&plan](const FirstKey& first, std::string& to) {
    AppendFirstKey(first, plan.keys && IsReadOnlyInCorosync(first, plan.corosync), to);
  };
  if (plan.keys) AppendList("keys", WithoutRepeatedKeys(*plan.keys), append_key, out);
  if (!plan.added_keys.empty())
    AppendList("added_keys", WithoutRepeatedKeys(plan.added_keys), append_key, out);
  if (!plan.removed_keys.empty()) AppendList("removed_keys", plan.removed_keys, AppendKey, out);
  if (!plan.faults.empty()) AppendList("faults", plan.faults, AppendFault, out);
  AppendList("steps", plan.steps, AppendStep, out);
  if (!plan.tasks.empty()) AppendList("tasks", plan.tasks, AppendTask, out);
  if (plan.schedule != Schedule()) AppendSchedule(plan.schedule, out);
  return out;
}

std::string FormatGeneratedPlan(Plan plan) {
  plan.generated = true;
  return FormatPlan(plan);
}

}  // namespace plan
}  // namespace cmapsim
