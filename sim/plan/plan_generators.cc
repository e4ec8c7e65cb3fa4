#include "sim/plan/plan_generators.h"

#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/yaml/plan_forms.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace plan {
namespace {

using rc::Gen;
namespace gen = rc::gen;

template <typename T>
Gen<T> GenSmallOrAny() {
  return gen::oneOf(gen::cast<T>(gen::inRange(0, 20)), gen::arbitrary<T>());
}

// Each of these generates a value that the form can write.

template <typename T>
T Generate(const form::Number<T>& form) {
  return *gen::oneOf(gen::inRange(form.least, form.greatest), gen::just(form.greatest));
}
int32_t Generate(const form::Word& form) {
  if (form.or_number) return *GenSmallOrAny<int32_t>();
  return form.first + *gen::inRange(0, static_cast<int32_t>(form.words.size()));
}
bool Generate(form::Truth) { return *gen::arbitrary<bool>(); }
Nanos Generate(form::Duration) {
  return *gen::oneOf(gen::just<Nanos>(0), gen::inRange<Nanos>(0, Nanos{1} << 62),
                     gen::map(gen::inRange<Nanos>(0, 50'000), [](Nanos n) { return n * kDay; }),
                     gen::map(gen::inRange<Nanos>(0, 50'000), [](Nanos n) { return n * kSecond; }));
}
Nanos Generate(form::Timeout) {
  return *gen::arbitrary<bool>() ? -1 : *gen::inRange<Nanos>(0, 0x80000000) * kMillisecond;
}
Nanos Generate(form::Jump) { return *gen::inRange<Nanos>(1, kDay) * *gen::element<Nanos>(1, -1); }
std::string Generate(form::Key) { return *GenKey(); }
std::string Generate(form::Name form) { return (*GenKey()).substr(0, form.longest); }
std::string Generate(form::Bytes form) {
  return (*GenKey() + *gen::element(std::string(), std::string(1, '\0'))).substr(0, form.longest);
}
Partitions Generate(form::Partitions) {
  return *gen::element(Partitions{{2}}, Partitions{{UINT32_MAX}, {3, 1}});
}
KeyPattern Generate(form::Pattern) {
  return *gen::element(KeyPattern{'*'}, KeyPattern{'a', '.', '[', 'b', ']'},
                       KeyPattern{'\'', ' ', '\\', '?'});
}
int32_t Generate(form::TrackMask) { return *GenSmallOrAny<int32_t>(); }
int32_t Generate(form::ErrorCode) { return *GenSmallOrAny<int32_t>(); }
int32_t Generate(form::Revents) { return *gen::inRange(0, 64) & ~2; }  // POLLPRI has no name here
int32_t Generate(form::Errno) {
  return *ParseErrno(ErrnoNames()[*gen::inRange<size_t>(0, ErrnoNames().size())]);
}

// Generates each member that it visits. Reactions nest up to `depth` deep.
struct GenerateMember {
  template <typename T, typename Form>
  void operator()(T& member, const Form& form) const {
    member = static_cast<T>(Generate(form));
  }
  template <typename T, typename Form>
  void operator()(std::optional<T>& member, const Form& form) const {
    if (*gen::arbitrary<bool>()) member = Generate(form);
  }
  void operator()(std::optional<Value>& value, form::Own) const {
    if (*gen::arbitrary<bool>()) value = *GenValue();
  }
  void operator()(std::vector<Reaction>& reactions, form::Own) const {
    for (int i = depth == 0 ? 0 : *gen::inRange(0, 3); i > 0; --i) {
      Reaction& reaction = reactions.emplace_back();
      reaction.nth = *gen::inRange<int64_t>(0, 4);
      for (int j = *gen::inRange(0, 3); j > 0; --j) reaction.steps.push_back(*GenStep(depth - 1));
    }
  }
  void operator()(std::vector<FirstKey>& reloaded, form::Own) const {
    for (std::string& key :
         *gen::unique<std::vector<std::string>>(*gen::inRange<size_t>(0, 3), GenKey())) {
      reloaded.push_back({std::move(key), *GenValue()});
    }
  }
  void operator()(std::vector<std::string>& keys, form::Own) const {
    for (int i = *gen::inRange(0, 3); i > 0; --i) keys.push_back(*GenKey());
  }

  int depth = 0;
};

// What a shortcut for `type` can pass.
Value GenShortcutValue(ValueType type) {
  if (type == ValueType::kString) return Value::String(*GenKey());
  return {type, *gen::container<std::string>(FixedValueSize(type), gen::arbitrary<char>())};
}

// Some fields depend on the operation and on the actor.
void GenStepField(StepField field, int depth, Step& step) {
  if (field == StepField::kBy) return;
  if (field == StepField::kOrderly && step.action != ServiceAction::kKill) return;
  if (field == StepField::kValueLen) {
    step.null_value_len = *gen::arbitrary<bool>();
    if (step.null_value_len || step.op != Op::kGet) return;
  }
  VisitField(field, step, GenerateMember{depth});
  if (field == StepField::kKey && !step.key && IsOtherStep(step)) step.key = *GenKey();
  if (field != StepField::kValue) return;
  if (!step.value && IsOtherStep(step)) step.value = *GenValue();
  const auto type = TypeSetBy(step.op);
  if (type && (step.value || *type != ValueType::kString)) step.value = GenShortcutValue(*type);
}

void GenWhen(Fault& fault) {
  const int when = *gen::inRange(0, 3);
  if (when == 0) fault.nth = *gen::inRange<int64_t>(0, INT64_MAX);
  if (when == 1) fault.from = *gen::inRange<int64_t>(1, INT64_MAX);
  if (when == 2) fault.one_in = *gen::inRange<int64_t>(1, 1'000'000'001);
}

Gen<Fault> GenFault() {
  return gen::exec([] {
    Fault fault;
    const auto name = FaultNames()[*gen::inRange<size_t>(0, FaultNames().size())];
    RC_ASSERT(ParseFaultName(name, fault));
    GenWhen(fault);
    fault.optional = *gen::arbitrary<bool>();
    if (RowOf(fault.kind).OfHost() && *gen::arbitrary<bool>()) fault.process = {'a', '.', 'o'};
    for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
      const auto field = static_cast<FaultField>(i);
      if (IsOptional(field) && *gen::arbitrary<bool>()) continue;
      if (RowOf(fault.kind).Takes(field)) VisitField(field, fault, GenerateMember());
    }
    if (!TakesKey(fault.function)) fault.key = {};
    if (fault.kind == FaultKind::kLibcmapError) fault.number = std::max(fault.number, 2);
    return fault;
  });
}

Gen<FirstKey> GenFirstKey() {
  return gen::exec([] {
    FirstKey first;
    // Generate only names and values that corosync can store.
    first.key = *gen::container<std::string>(*gen::inRange<size_t>(3, 9),
                                             gen::elementOf(std::string("aZ09._-/:")));
    first.value =
        *gen::element(Value::String("a: \"b\", #\n"), Value::String(""),
                      Value::Binary({"\0\xff", 2}), Value::Integer(ValueType::kInt16, 0xfffe));
    first.read_only = *gen::arbitrary<bool>();
    first.map = *gen::inRange(0, 2);
    return first;
  });
}

// Up to three tasks. Each task starts the next one.
void GenTasks(Plan& plan) {
  std::vector<Step>* begins_next = &plan.steps;
  const int count = *gen::inRange(0, 4);
  plan.tasks.resize(static_cast<size_t>(count));
  for (int i = 0; i < count; ++i) {
    Task& task = plan.tasks[static_cast<size_t>(i)];
    task.task = i + 1;
    task.steps = *gen::container<std::vector<Step>>(GenStep(1));
    Step& start = begins_next->emplace_back();
    start.op = Op::kStart;
    start.task = task.task;
    begins_next = &task.steps;
  }
  plan.schedule.one_in = *gen::inRange<int64_t>(0, 5);
  plan.schedule.at_copies = *gen::arbitrary<bool>();
  for (int i = *gen::inRange(0, 3); i > 0; --i) {
    plan.schedule.switches.push_back({*gen::inRange<int64_t>(1, 1000), *gen::inRange(0, 4)});
  }
}

}  // namespace

Gen<std::string> GenKey() {
  const Gen<char> any = gen::map(gen::inRange(1, 256), [](int c) { return static_cast<char>(c); });
  const Gen<char> of_syntax =
      gen::elementOf(std::string(" .:-?#&*!|>'\"%@`{}[],\\~\n\t\x7f\x85\xff"));
  const Gen<char> plain = gen::elementOf(std::string("abz09._/"));
  return gen::oneOf(gen::container<std::string>(any), gen::container<std::string>(of_syntax),
                    gen::container<std::string>(plain),
                    gen::element<std::string>("", "null", "~", "NULL", "true", "1", "0x10", "---",
                                              "- a", "a: b", "a:", "\xc3\xa9", "<<", "="));
}

Gen<Value> GenValue() {
  return gen::exec([] {
    Value value;
    value.type = static_cast<ValueType>(*gen::oneOf(gen::inRange(0, 13), gen::inRange(0, 256)));
    const size_t size =
        *gen::oneOf(gen::just(FixedValueSize(value.type)), gen::inRange<size_t>(0, 40));
    if (*gen::inRange(0, 4) == 0) {
      value.bytes = std::string(*gen::inRange<size_t>(0, 300), *gen::arbitrary<char>());
    } else {
      value.bytes = *gen::container<std::string>(size, gen::arbitrary<char>());
    }
    return value;
  });
}

Gen<Step> GenStep(int depth) {
  return gen::exec([depth] {
    Step step;
    // GenTasks adds the `start` steps, because each task must start exactly once.
    step.op = static_cast<Op>(*gen::distinctFrom(
        gen::distinctFrom(gen::inRange<int>(0, static_cast<int>(OpNames().size())),
                          static_cast<int>(Op::kStart)),
        static_cast<int>(Op::kJoin)));
    if (PeerMay(step.op) && *gen::arbitrary<bool>()) step.by = Actor::kPeer;
    if (ServiceMay(step.op) && *gen::inRange(0, 4) == 0) step.by = Actor::kService;
    const StepFieldSet takes = FieldsOf(step.op, step.by).takes;
    for (size_t i = 0; i < StepFieldNames().size(); ++i) {
      const auto field = static_cast<StepField>(i);
      if (takes & Bit(field)) GenStepField(field, depth, step);
    }
    return step;
  });
}

Gen<Plan> GenPlan() {
  return gen::exec([] {
    Plan plan;
    plan.seed = *gen::arbitrary<uint64_t>();
    plan.transport = static_cast<Transport>(*gen::inRange(0, 2));
    plan.corosync = static_cast<CorosyncRelease>(*gen::inRange<size_t>(0, ReleaseTable().size()));
    plan.horizon_ns = *gen::inRange<Nanos>(1, 1000) * *gen::element<Nanos>(1, kSecond, kHour);
    if (*gen::arbitrary<bool>()) {
      plan.clock_reading_ns = *gen::inRange<Nanos>(0, kMaxClockReading + 1);
    }
    plan.cluster = *gen::element(PlannedCluster(), PlannedCluster{3, "", 2},
                                 PlannedCluster{0, "totem {\n  name: 'a\\b'\n}\n", 0});
    plan.clock_jumps = *gen::arbitrary<bool>();
    plan.watch_process = *gen::arbitrary<bool>();
    plan.generated = *gen::arbitrary<bool>();
    const auto first_keys = gen::uniqueBy<std::vector<FirstKey>>(
        GenFirstKey(), [](const FirstKey& first) { return first.key; });
    if (*gen::arbitrary<bool>()) plan.keys = *first_keys;
    if (!plan.keys) plan.added_keys = *first_keys;
    if (!plan.added_keys.empty() && *gen::arbitrary<bool>()) {
      plan.removed_keys = {plan.added_keys.back().key};
      plan.added_keys.pop_back();
    }
    plan.faults = *gen::container<std::vector<Fault>>(GenFault());
    plan.steps = *gen::container<std::vector<Step>>(GenStep(kMaxReactionDepth));
    GenTasks(plan);
    NumberSteps(plan);
    return plan;
  });
}

std::ostream& operator<<(std::ostream& out, const Plan& plan) { return out << FormatPlan(plan); }

std::ostream& operator<<(std::ostream& out, const Value& value) {
  return out << FormatValue(value);
}

}  // namespace plan
}  // namespace cmapsim
