#include <algorithm>
#include <array>
#include <exception>
#include <map>
#include <set>
#include <utility>

#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/plan_fields.h"
#include "sim/plan/yaml/key_listing.h"
#include "sim/plan/yaml/plan_forms.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/plan/yaml/plan_yaml_fault.h"

namespace cmapsim {
inline namespace plan {
namespace {

// A plan is a map with a list of maps. The steps of a task are a list and a map deeper. Each
// reaction adds a list, a map, a list and a map, and `track` adds a list. One reaction more than
// allowed is still read, so that the error can name it.
constexpr size_t kMaxYamlDepth = 5 + 4 * (kMaxReactionDepth + 1) + 1;

class PlanReader {
 public:
  Plan Read(const YamlNode& root, InstalledVersion installed, bool is_finding);

 private:
  Value ReadValue(const YamlNode& node);
  FirstKey ReadFirstKey(const YamlNode& node, CorosyncRelease release, bool is_added);
  std::vector<FirstKey> ReadFirstKeys(const YamlNode& node, CorosyncRelease release, bool is_added);
  Task ReadTask(const YamlNode& node);
  void CheckTasks(const Plan& plan) const;
  std::vector<Step> ReadSteps(const YamlNode& node);
  Step ReadStep(const YamlNode& node);
  void ReadStepField(StepField field, const YamlNode& node, Step& step);

  template <typename Form, typename T>
  void ReadMember(const YamlNode& node, const Form& form, T& member) {
    member = static_cast<T>(form.Read(node));
  }
  void ReadMember(const YamlNode& node, form::Own, std::optional<Value>& value);
  void ReadMember(const YamlNode& node, form::Own, std::vector<Reaction>& reactions);
  void ReadMember(const YamlNode& node, form::Own, std::vector<FirstKey>& reloaded);
  void ReadMember(const YamlNode& node, form::Own, std::vector<std::string>& keys);

  struct TaskMention {
    int32_t task;  // the task that is started, joined or defined
    int32_t in;    // the task that contains the step
    const YamlNode* place;
  };

  int32_t step_count_ = 0;
  int32_t reading_task_ = 0;
  int depth_ = 0;  // of reactions
  std::vector<TaskMention> starts_;
  std::vector<TaskMention> joins_;
  std::vector<TaskMention> tasks_;
  size_t values_size_ = 0;
};

Value PlanReader::ReadValue(const YamlNode& node) {
  constexpr std::string_view kExpected =
      "a value, such as uint32:7, string:\"text\" or binary:00ff";
  auto value = ParseValue(ReadScalar(node, kExpected));
  if (!value) Fail(node, Quoted(node.text) + " " + ValueProblem(node.text));
  values_size_ += value->bytes.size();
  if (values_size_ > kMaxPlanValuesSize) {
    Fail(node, "the total size of the plan's values is too large; expected at most " +
                   std::to_string(kMaxPlanValuesSize) + " bytes");
  }
  return *std::move(value);
}

void PlanReader::ReadMember(const YamlNode& node, form::Own, std::optional<Value>& value) {
  if (!IsNull(node)) value = ReadValue(node);
}

void CheckValue(const YamlNode& node, const Step& step) {
  if (!step.value && IsOtherStep(step))
    FailExpected(node, "a value (only the client can pass NULL)");
  const auto type = TypeSetBy(step.op);
  if (!type) return;
  if (*type == ValueType::kString) {
    if (step.value && !FitsTypedSetter(*type, *step.value)) {
      FailExpected(node, "a value of type string without null bytes, or null");
    }
  } else if (!step.value || !FitsTypedSetter(*type, *step.value)) {
    FailExpected(node, "a valid " + std::string(ValueTypeName(*type)) + " value");
  }
}

FirstKey PlanReader::ReadFirstKey(const YamlNode& node, CorosyncRelease release, bool is_added) {
  static constexpr std::string_view kNames[] = {"key", "value", "read_only", "map"};
  const FieldMap fields(node, kNames, "an initial key");
  FirstKey first;
  // Names shorter than corosync's minimum are accepted, because stored plans have names of one
  // letter, and the simulated service holds them.
  first.key = ReadFirstKeyName(fields.Needed("key"), 1);
  first.value = ReadValue(fields.Needed("value"));
  CheckFirstValue(fields.Needed("value"), first.value);
  const YamlNode* const map = fields["map"];
  first.map = map != nullptr ? form::kKnownMap.Read(*map) : MapOfKey(first.key);
  // Added keys need no default, because a fresh corosync protects its own keys.
  const bool is_protected = IsReadOnlyInCorosync(first, release);
  const YamlNode* const read_only = fields["read_only"];
  first.read_only = read_only != nullptr ? ReadBool(*read_only) : is_protected && !is_added;
  if (read_only != nullptr && !first.read_only && is_protected && is_added) {
    Fail(*read_only, first.key +
                         " is read-only in corosync, and \"added_keys\" cannot make it writable; "
                         "list it under \"keys\", or remove `read_only: false`");
  }
  return first;
}

// Refuses a key that the list has twice with different values, because nobody knows which one is
// meant. `keys` were read from the children of `list`.
void RefuseTwoValues(const YamlNode& list, const std::vector<FirstKey>& keys) {
  std::map<std::pair<int32_t, std::string_view>, size_t> places;
  for (size_t i = 0; i < keys.size(); ++i) {
    const size_t first = places.try_emplace({keys[i].map, keys[i].key}, i).first->second;
    if (keys[first] == keys[i]) continue;
    Fail(list.children[i], "duplicate key " + Quoted(keys[i].key) + ", first defined on line " +
                               std::to_string(list.children[first].line));
  }
}

std::vector<FirstKey> PlanReader::ReadFirstKeys(const YamlNode& node, CorosyncRelease release,
                                                bool is_added) {
  std::vector<FirstKey> keys;
  for (const YamlNode& child : ReadList(node, "a list of initial keys")) {
    keys.push_back(ReadFirstKey(child, release, is_added));
  }
  RefuseTwoValues(node, keys);
  return keys;
}

// The keys of a reload. All are in the map icmap.
void PlanReader::ReadMember(const YamlNode& node, form::Own, std::vector<FirstKey>& reloaded) {
  static constexpr std::string_view kNames[] = {"key", "value"};
  for (const YamlNode& child : ReadList(node, "a list of keys with their values")) {
    const FieldMap fields(child, kNames, "a key");
    FirstKey& key = reloaded.emplace_back();
    key.key = ReadKey(fields.Needed("key"));
    key.value = ReadValue(fields.Needed("value"));
  }
  RefuseTwoValues(node, reloaded);
}

void PlanReader::ReadMember(const YamlNode& node, form::Own, std::vector<std::string>& keys) {
  for (const YamlNode& child : ReadList(node, "a list of keys")) keys.push_back(ReadKey(child));
}

std::vector<Step> PlanReader::ReadSteps(const YamlNode& node) {
  std::vector<Step> steps;
  for (const YamlNode& child : ReadList(node, "a list of steps")) {
    if (++step_count_ > kMaxSteps) {
      Fail(child, "too many steps; expected at most " + std::to_string(kMaxSteps));
    }
    steps.push_back(ReadStep(child));
  }
  return steps;
}

std::span<const std::string_view> StepNames() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all(StepFieldNames().begin(), StepFieldNames().end());
    all.emplace_back("op");
    return all;
  }();
  return names;
}

std::string NamesOfFields(StepFieldSet takes) {
  std::vector<std::string_view> names;
  for (size_t i = 0; i < StepFieldNames().size(); ++i) {
    if (takes >> i & 1) names.push_back(StepFieldNames()[i]);
  }
  return JoinWords(names);
}

// Checks that the actor may take the step.
void CheckActor(const YamlNode& node, Step& step) {
  const Actor by = step.by;
  if (EffectOf(step.op) == OpEffect::kOfCluster) {  // always a step of the service
    if (by != Actor::kService) FailExpected(node, "service");
    step.by = Actor::kClient;  // the default of `by`, as if the field were left out
    return;
  }
  const auto may = by == Actor::kPeer ? &PeerMay : &ServiceMay;
  if (by == Actor::kClient || may(step.op)) return;
  std::vector<std::string_view> names;
  for (size_t i = 0; i < OpNames().size(); ++i) {
    if (may(static_cast<Op>(i))) names.push_back(OpNames()[i]);
  }
  Fail(node, (by == Actor::kPeer ? "a peer cannot perform " : "the service cannot perform ") +
                 std::string(OpName(step.op)) + "; expected one of " + JoinWords(names));
}

std::string_view PossessiveOfActor(Actor by) {
  return by == Actor::kPeer ? "a peer's " : by == Actor::kService ? "the service's " : "";
}

Step PlanReader::ReadStep(const YamlNode& node) {
  const FieldMap fields(node, StepNames(), "a step");
  const YamlNode& op_node = fields.Needed("op");
  const auto op = ParseOp(ReadScalar(op_node, "an operation"));
  if (!op) FailUnknown(op_node, "operation", op_node.text, OpNames());
  Step step;
  step.op = *op;
  // Read `by` first, because the actor decides which other fields the step accepts.
  const YamlNode* by = fields["by"];
  if (by != nullptr && (FieldsOf(step.op, step.by).takes & Bit(StepField::kBy)) != 0) {
    ReadStepField(StepField::kBy, *by, step);
  }

  const StepFields of_op = FieldsOf(step.op, step.by);
  for (size_t i = 0; i < StepFieldNames().size(); ++i) {
    const std::string_view name = StepFieldNames()[i];
    const YamlNode* value = of_op.needs >> i & 1 ? &fields.Needed(name) : fields[name];
    if (value == nullptr) continue;
    if (!(of_op.takes >> i & 1)) {
      Fail(fields.Name(name), std::string(PossessiveOfActor(step.by)) + op_node.text +
                                  " does not accept the field " + Quoted(name) +
                                  "; expected one of " + NamesOfFields(of_op.takes));
    }
    if (value != by) ReadStepField(static_cast<StepField>(i), *value, step);
  }
  if (step.by == Actor::kService && fields["map"] == nullptr) step.map = MapOfKey(*step.key);
  return step;
}

void PlanReader::ReadStepField(StepField field, const YamlNode& node, Step& step) {
  if (field == StepField::kValueLen && (IsNull(node) || step.op == Op::kIterNext)) {
    step.null_value_len = form::Null::Read(node);
    return;
  }
  VisitField(field, step, [&](auto& member, const auto& form) { ReadMember(node, form, member); });
  if (field == StepField::kBy) CheckActor(node, step);
  if (field == StepField::kValue) CheckValue(node, step);
  if (field == StepField::kOrderly && step.action != ServiceAction::kKill)
    Fail(node, "\"orderly\" applies only to the action kill");
  if (field == StepField::kKey && !step.key && IsOtherStep(step)) {
    FailExpected(node, "a key (only the client can pass NULL)");
  }
  if (field == StepField::kTask) {
    (step.op == Op::kStart ? starts_ : joins_).push_back({step.task, reading_task_, &node});
  }
}

void PlanReader::ReadMember(const YamlNode& node, form::Own, std::vector<Reaction>& reactions) {
  static constexpr std::string_view kNames[] = {"nth", "steps"};
  if (++depth_ > kMaxReactionDepth) {
    Fail(node, "reactions are nested too deeply; expected at most " +
                   std::to_string(kMaxReactionDepth) + " levels");
  }
  for (const YamlNode& child : ReadList(node, "a list of reactions")) {
    const FieldMap fields(child, kNames, "a reaction");
    Reaction& reaction = reactions.emplace_back();
    if (const YamlNode* nth = fields["nth"]) reaction.nth = ReadNumber<int64_t>(*nth, 0);
    reaction.steps = ReadSteps(fields.Needed("steps"));
  }
  --depth_;
}

Task PlanReader::ReadTask(const YamlNode& node) {
  static constexpr std::string_view kNames[] = {"task", "steps"};
  const FieldMap fields(node, kNames, "a task");
  Task task;
  task.task = ReadNumber<int32_t>(fields.Needed("task"), 1, kMaxTask);
  for (const TaskMention& other : tasks_) {
    if (other.task == task.task) {
      Fail(fields.Needed("task"), "duplicate task number " + std::to_string(task.task));
    }
  }
  tasks_.push_back({task.task, 0, &fields.Needed("task")});
  reading_task_ = task.task;
  task.steps = ReadSteps(fields.Needed("steps"));
  reading_task_ = 0;
  return task;
}

Schedule ReadSchedule(const YamlNode& node, bool has_tasks) {
  static constexpr std::string_view kNames[] = {"one_in", "switches", "at_copies"};
  static constexpr std::string_view kSwitchNames[] = {"at", "task"};
  const FieldMap fields(node, kNames, "a schedule");
  Schedule schedule;
  if (const YamlNode* one_in = fields["one_in"]) {
    schedule.one_in = ReadNumber<int64_t>(*one_in, 0, 1'000'000'000);
  }
  if (const YamlNode* at_copies = fields["at_copies"]) schedule.at_copies = ReadBool(*at_copies);
  if (const YamlNode* switches = fields["switches"]) {
    for (const YamlNode& child : ReadList(*switches, "a list of switches")) {
      const FieldMap of_switch(child, kSwitchNames, "a switch");
      const bool has_call = has_tasks || of_switch["at"] != nullptr;
      schedule.switches.push_back(
          {has_call ? ReadNumber<int64_t>(of_switch.Needed("at"), 1) : Switch::kAtCreation,
           ReadNumber<int32_t>(of_switch.Needed("task"), has_call ? 0 : 1, kMaxTask)});
    }
  }
  return schedule;
}

// {reading: 1ns}
void ReadClock(const YamlNode& node, Plan& plan) {
  static constexpr std::string_view kNames[] = {"reading", "jumps"};
  const FieldMap fields(node, kNames, "the clock");
  if (const YamlNode* jumps = fields["jumps"]) {
    plan.clock_jumps = ReadBool(*jumps);
    if (fields["reading"] == nullptr) return;
  }
  const YamlNode& reading = fields.Needed("reading");
  const Nanos reading_ns = ReadDuration(reading);
  if (reading_ns > kMaxClockReading) {
    FailExpected(reading, "a duration of at most " + FormatDuration(kMaxClockReading));
  }
  plan.clock_reading_ns = reading_ns;
}

// {nodes: 3, local_node: 2}
PlannedCluster ReadCluster(const YamlNode& node) {
  static constexpr std::string_view kNames[] = {"nodes", "config", "local_node"};
  const FieldMap fields(node, kNames, "a cluster");
  PlannedCluster cluster;
  if (const YamlNode* nodes = fields["nodes"])
    cluster.nodes = ReadNumber<uint32_t>(*nodes, 1, kMaxClusterNodes);
  if (const YamlNode* local = fields["local_node"])
    cluster.local_node = ReadNumber<uint32_t>(*local, 1);
  const YamlNode* const config = fields["config"];
  if (config == nullptr) return cluster;
  if (cluster.nodes > 0) Fail(fields.Name("config"), "nodes and config are mutually exclusive");
  cluster.config = form::Bytes{kMaxPlanTextSize}.Read(*config);
  if (cluster.config.find('{') == std::string::npos)
    FailExpected(*config, "the text of a corosync.conf; to name a file, use --config");
  if (const auto valid = ConfigurationFile::Check(cluster.config); !valid)
    Fail(*config, valid.error());
  return cluster;
}

// Each task that is started or joined must exist. Each task that exists must be started exactly
// once, by a task that is started itself.
void PlanReader::CheckTasks(const Plan& plan) const {
  std::array<bool, kMaxTask + 1> there{};
  std::array<bool, kMaxTask + 1> begun{};
  std::array<bool, kMaxTask + 1> named{};
  there[0] = begun[0] = true;
  for (const Task& task : plan.tasks) there[static_cast<size_t>(task.task)] = true;
  const auto expect_there = [&there](const TaskMention& at) {
    if (there[static_cast<size_t>(at.task)]) return;
    Fail(*at.place, "there is no task " + std::to_string(at.task) + "; define it under \"tasks\"");
  };
  for (const TaskMention& at : joins_) expect_there(at);
  for (const TaskMention& at : starts_) {
    expect_there(at);
    if (std::exchange(named[static_cast<size_t>(at.task)], true)) {
      Fail(*at.place, "task " + std::to_string(at.task) + " is started more than once");
    }
  }
  for (size_t round = 0; round < starts_.size(); ++round) {
    for (const TaskMention& at : starts_) {
      if (begun[static_cast<size_t>(at.in)]) begun[static_cast<size_t>(at.task)] = true;
    }
  }
  for (const TaskMention& at : tasks_) {
    if (begun[static_cast<size_t>(at.task)]) continue;
    Fail(*at.place,
         "task " + std::to_string(at.task) + " is never started; add the step {op: start, task: " +
             std::to_string(at.task) + "} to the top-level steps, or to a task that is started");
  }
}

CorosyncRelease ReadRelease(const YamlNode& node, InstalledVersion installed) {
  std::vector<std::string_view> versions;
  for (const ReleaseRow& row : ReleaseTable()) versions.push_back(row.version);
  const std::string expected = "one of " + JoinWords(versions);
  const std::string_view word = ReadScalar(node, "a corosync version, " + expected);
  if (const auto release = FindRelease(word)) return *release;
  if (word != "installed") {
    Fail(node, "corosync " + Quoted(word) + " is not simulated; expected " + expected +
                   (installed != nullptr ? ", or \"installed\"" : ""));
  }
  if (installed == nullptr) {
    Fail(node,
         "\"installed\" is supported only by cmapsim commands, not by test programs; expected " +
             expected);
  }
  const auto found = installed();
  if (!found) Fail(node, found.error() + "; expected " + expected);
  if (const auto release = FindRelease(*found)) return *release;
  Fail(node,
       "the installed corosync " + Quoted(*found) + " is not simulated; expected " + expected);
}

std::vector<std::string> ReadRemovedKeys(const YamlNode& node, const std::vector<FirstKey>& added) {
  std::set<std::string_view> added_names;
  for (const FirstKey& first : added) added_names.insert(first.key);
  std::vector<std::string> names;
  for (const YamlNode& child : ReadList(node, "a list of key names")) {
    if (added_names.contains(names.emplace_back(ReadFirstKeyName(child, 1))))
      Fail(child, Quoted(names.back()) + " is in both \"added_keys\" and \"removed_keys\"");
  }
  return names;
}

Plan PlanReader::Read(const YamlNode& root, InstalledVersion installed, bool is_finding) {
  static constexpr std::string_view kNames[] = {
      "cmapsim",      "seed",          "transport", "horizon", "keys",       "faults",
      "steps",        "tasks",         "schedule",  "clock",   "added_keys", "corosync",
      "removed_keys", "watch_process", "generated", "cluster"};
  const FieldMap fields(root, kNames, "a plan");
  const YamlNode& format = fields.Needed("cmapsim");
  if (ReadScalar(format, "1, the version of the plan format") != "1") {
    FailExpected(format, "1, the only supported version of the plan format");
  }
  Plan plan;
  plan.generated = is_finding;
  if (const YamlNode* node = fields["seed"]) plan.seed = ReadNumber<uint64_t>(*node);
  if (const YamlNode* node = fields["transport"]) {
    const std::array names = {TransportName(Transport::kShm), TransportName(Transport::kSocket)};
    ReadMember(*node, form::Word("transport", names), plan.transport);
  }
  if (const YamlNode* node = fields["corosync"]) plan.corosync = ReadRelease(*node, installed);
  if (const YamlNode* node = fields["cluster"]) plan.cluster = ReadCluster(*node);
  if (const YamlNode* node = fields["horizon"]) {
    plan.horizon_ns = ReadDuration(*node);
    if (plan.horizon_ns == 0) FailExpected(*node, "a duration greater than 0");
  }
  if (const YamlNode* node = fields["keys"])
    plan.keys = ReadFirstKeys(*node, plan.corosync, /*is_added=*/false);
  if (const YamlNode* node = fields["added_keys"]) {
    if (plan.keys) {
      Fail(fields.Name("added_keys"),
           "\"added_keys\" cannot be combined with \"keys\", which replaces all the default keys");
    }
    plan.added_keys = ReadFirstKeys(*node, plan.corosync, /*is_added=*/true);
  }
  if (const YamlNode* node = fields["removed_keys"]) {
    if (plan.keys) {
      Fail(
          fields.Name("removed_keys"),
          "\"removed_keys\" cannot be combined with \"keys\", which replaces all the default keys");
    }
    plan.removed_keys = ReadRemovedKeys(*node, plan.added_keys);
  }
  if (const YamlNode* node = fields["faults"]) {
    for (const YamlNode& child : ReadList(*node, "a list of faults")) {
      plan.faults.push_back(ReadFault(child));
    }
  }
  if (const YamlNode* node = fields["steps"]) plan.steps = ReadSteps(*node);
  if (const YamlNode* node = fields["tasks"]) {
    for (const YamlNode& child : ReadList(*node, "a list of tasks")) {
      plan.tasks.push_back(ReadTask(child));
    }
  }
  if (const YamlNode* node = fields["schedule"])
    plan.schedule = ReadSchedule(*node, !plan.tasks.empty());
  if (const YamlNode* node = fields["clock"]) ReadClock(*node, plan);
  if (const YamlNode* node = fields["watch_process"]) plan.watch_process = ReadBool(*node);
  if (const YamlNode* node = fields["generated"]) plan.generated = ReadBool(*node);
  CheckTasks(plan);
  NumberSteps(plan);
  return plan;
}

}  // namespace

bool BeginsAsFinding(std::string_view text) {
  // An editor may have put a byte order mark or empty lines before it.
  const size_t comment = text.find('#');
  return comment != text.npos && text.substr(comment).starts_with("# finding:") &&
         std::ranges::none_of(text.substr(0, comment), [](char c) { return c > ' '; });
}

ErrorOr<Plan> ParsePlan(std::string_view text, std::string_view file_name,
                        InstalledVersion installed) {
  if (text.size() > kMaxPlanTextSize) {
    return Error(AtPlace(file_name, 1, 1, "the plan is larger than 8 MiB"));
  }
  const bool is_listing = IsKeyListing(text);
  try {
    if (is_listing) return ReadKeyListing(text);
    const auto root = ReadYaml(text, file_name, kMaxYamlDepth);
    if (!root) return Error(root.error());
    return PlanReader().Read(*root, installed, BeginsAsFinding(text));
  } catch (const Mistake& mistake) {
    if (is_listing) return Error(AtPlace(file_name, mistake.line, 1, mistake.message));
    return Error(AtCause(text, file_name, mistake.line, mistake.column, mistake.message));
  } catch (const std::exception& exception) {
    return Error(AtPlace(file_name, 1, 1, exception.what()));
  }
}

}  // namespace plan
}  // namespace cmapsim
