#include "conformance/programs/trials/trial_generator.h"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstddef>
#include <limits>
#include <optional>
#include <string>
#include <utility>

#include "conformance/programs/runs/statements.h"
#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr uint64_t kPiecesMost = 3;  // in a fresh trial
constexpr size_t kMostOfEachKind = 6;

template <typename T>
T& RandomElement(std::vector<T>& list, Random& random) {
  return list[random.Below(list.size())];
}

template <typename T>
void DropRandomElement(std::vector<T>& list, Random& random) {
  if (!list.empty()) {
    list.erase(list.begin() + static_cast<std::ptrdiff_t>(random.Below(list.size())));
  }
}

// Tells whether an error may last. Memory can stay short, but no kernel fails a call with EAGAIN or
// EINTR for ever.
bool CanErrorPersist(const Fault& fault) {
  return fault.kind == FaultKind::kHostErrno && fault.number != EAGAIN && fault.number != EINTR;
}

// Returns a duration between half and twice the given one.
Nanos RandomDurationNear(Nanos duration_ns, Random& random) {
  return duration_ns / 2 + duration_ns / 64 * static_cast<Nanos>(random.Below(97));
}

bool ChangesOneKey(const Step& step) {
  return (step.op == Op::kSet || step.op == Op::kDelete) && step.key && step.map == kIcmap;
}

template <typename Real, typename Bits>
std::vector<Value> BoundariesOfReal(ValueType type) {
  using Limits = std::numeric_limits<Real>;
  std::vector<Value> values;
  for (const Real real :
       {Real{0}, Real{-1}, Limits::max(), Limits::infinity(), Limits::quiet_NaN()}) {
    const auto bits = std::bit_cast<Bits>(real);
    values.push_back({type, std::string(reinterpret_cast<const char*>(&bits), sizeof bits)});
  }
  return values;
}

std::vector<Value> BoundariesOf(ValueType type) {
  if (type == ValueType::kFloat) return BoundariesOfReal<float, uint32_t>(type);
  if (type == ValueType::kDouble) return BoundariesOfReal<double, uint64_t>(type);
  std::vector<Value> values;
  if (IsIntegerType(type)) {
    const uint64_t sign = uint64_t{1} << (8 * FixedValueSize(type) - 1);
    for (const uint64_t number : {uint64_t{0}, uint64_t{1}, sign - 1, sign, 2 * sign - 1})
      values.push_back(Value::Integer(type, number));
    return values;
  }
  for (const size_t length : {0, 1, 255, 256, 4096}) {
    const std::string bytes(length, 'x');
    values.push_back(type == ValueType::kString ? Value::String(bytes) : Value::Binary(bytes));
  }
  return values;
}

}  // namespace

void TrialGenerator::AddPiece(Trial& trial, Random& random) const {
  // If the program has threads, half of the pieces are switches between them.
  if (quiet_.threads > 1 && random.Below(2) == 0) {
    const auto below = [&random](int64_t most) {
      return static_cast<int64_t>(random.Below(static_cast<uint64_t>(most)));
    };
    const auto task = static_cast<int32_t>(below(quiet_.threads));
    const bool runs_first = task > 0 && below(4) == 0;
    trial.switches.push_back(
        {runs_first ? Switch::kAtCreation : 1 + below(quiet_.calls + 1), task});
    std::ranges::stable_sort(trial.switches, {}, &Switch::at);
    return;
  }
  if (changes_.has_keys() && random.Below(3) == 0) {
    for (uint64_t i = random.Below(kPiecesMost) + 1; i > 0; --i)
      changes_.Append(trial.steps, random);
    return;
  }
  const Trial& piece = pieces_[random.Below(pieces_.size())];
  trial.faults.insert(trial.faults.end(), piece.faults.begin(), piece.faults.end());
  trial.steps.insert(trial.steps.end(), piece.steps.begin(), piece.steps.end());
  trial.switches.insert(trial.switches.begin(), piece.switches.begin(), piece.switches.end());
}

Trial TrialGenerator::Fresh(Random& random) const {
  Trial trial;
  for (uint64_t i = random.Below(kPiecesMost) + 1; i > 0; --i) AddPiece(trial, random);
  return trial;
}

void TrialGenerator::MutateFault(Fault& fault, Random& random) const {
  switch (random.Below(4)) {
    case 0:
      fault.nth = 1 + static_cast<int64_t>(random.Below(static_cast<uint64_t>(fault.nth) * 2 + 2));
      break;
    case 1:
      ++fault.nth;
      break;
    case 2:
      if (CanErrorPersist(fault)) fault.from = fault.nth;
      break;
    default:
      if (fault.delay_ns > 0) fault.delay_ns = RandomDurationNear(fault.delay_ns, random);
      break;
  }
}

Trial TrialGenerator::Mutated(Trial trial, Random& random) const {
  for (uint64_t changes = random.Below(3) + 1; changes > 0; --changes) {
    switch (random.Below(7)) {
      case 0:
        DropRandomElement(trial.faults, random);
        break;
      case 1:
        DropRandomElement(trial.steps, random);
        break;
      case 2:
        DropRandomElement(trial.switches, random);
        break;
      case 3:
        if (!trial.faults.empty()) MutateFault(RandomElement(trial.faults, random), random);
        break;
      case 4:
        if (!trial.steps.empty()) {
          RandomElement(trial.steps, random).after_ns =
              static_cast<Nanos>(random.Below(static_cast<uint64_t>(quiet_.end_ns) + 1));
        }
        break;
      case 5:
        changes_.Mutate(trial.steps, random);
        break;
      default:
        AddPiece(trial, random);
        break;
    }
  }
  if (trial.faults.size() > kMostOfEachKind) trial.faults.resize(kMostOfEachKind);
  if (trial.steps.size() > kMostOfEachKind) trial.steps.resize(kMostOfEachKind);
  if (trial.switches.size() > kMostOfEachKind) trial.switches.resize(kMostOfEachKind);
  if (trial.size() == 0) AddPiece(trial, random);
  return trial;
}

ChangeGenerator::ChangeGenerator(const Baseline& baseline)
    : possible_(baseline.possible_changes()) {
  // A program that ends by itself may be gone soon after its last change.
  if (baseline.signal_ns < 0) return;
  for (const FirstKey& first : baseline.plan.added_keys) values_.push_back(first.value);
  for (const Step& step : baseline.plan.steps) {
    if (!ChangesOneKey(step) || !step.value) continue;
    values_.push_back(*step.value);
    if (std::ranges::count(usual_, step.key, &Step::key) == 0) usual_.push_back(step);
  }
  begin_ns_ = LastTime(baseline.plan.steps, IsChange) + (baseline.daemon ? 0 : kAfterLastChange);
}

Value ChangeGenerator::AnyValue(ValueType type, Random& random) const {
  std::vector<Value> values;
  if (random.Below(2) == 0) {
    std::ranges::copy_if(values_, std::back_inserter(values),
                         [type](const Value& value) { return value.type == type; });
  }
  if (values.empty()) values = BoundariesOf(type);
  return values[random.Below(values.size())];
}

void ChangeGenerator::MutateChange(Step& change, Random& random) const {
  const auto usual = std::ranges::find(usual_, change.key, &Step::key);
  const uint64_t choice = random.Below(4);
  std::optional<Value> value;
  if (choice != 0) {
    const auto any_type =
        static_cast<ValueType>(1 + random.Below(static_cast<uint64_t>(ValueType::kBinary)));
    value = AnyValue(choice == 1 || usual == usual_.end() ? any_type : usual->value->type, random);
  }
  // The time may change later, so the change must be possible in a running corosync.
  if (!possible_.Allows(ChangedTo(change, value, kSecond))) {
    if (!change.value) return;
    value = OtherValue(*change.value);
  }
  change.op = value ? Op::kSet : Op::kDelete;
  change.value = std::move(value);
}

void ChangeGenerator::Append(std::vector<Step>& steps, Random& random) const {
  Step change = usual_[random.Below(usual_.size())];
  // Use a short gap half of the time, so that the program may still be busy with the last change.
  const Nanos gap_ns = random.Below(2) == 0 ? kMillisecond : kSecond;
  change.after_ns = std::max(begin_ns_, LastTime(steps, ChangesOneKey)) + gap_ns;
  MutateChange(change, random);
  steps.push_back(std::move(change));
}

void ChangeGenerator::Mutate(std::vector<Step>& steps, Random& random) const {
  std::vector<Step*> changes;
  for (Step& step : steps) {
    if (ChangesOneKey(step)) changes.push_back(&step);
  }
  if (changes.empty()) return;
  Step& one = *changes[random.Below(changes.size())];
  Step& other = *changes[random.Below(changes.size())];
  if (&one == &other) return MutateChange(one, random);
  std::swap(one, other);
  std::swap(one.after_ns, other.after_ns);
}

}  // namespace programs
}  // namespace cmapsim
