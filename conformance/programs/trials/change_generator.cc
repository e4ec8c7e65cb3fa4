#include "conformance/programs/trials/change_generator.h"

#include <algorithm>
#include <bit>
#include <limits>
#include <string>
#include <utility>

#include "conformance/programs/trials/steps.h"

namespace cmapsim {
inline namespace programs {
namespace {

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

ChangeGenerator::ChangeGenerator(const Baseline& baseline) {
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

void ChangeGenerator::Vary(Step& change, Random& random) const {
  const auto usual = std::ranges::find(usual_, change.key, &Step::key);
  const uint64_t choice = random.Below(4);
  change.op = choice == 0 ? Op::kDelete : Op::kSet;
  change.value.reset();
  if (change.op == Op::kDelete) return;
  const auto any_type =
      static_cast<ValueType>(1 + random.Below(static_cast<uint64_t>(ValueType::kBinary)));
  change.value =
      AnyValue(choice == 1 || usual == usual_.end() ? any_type : usual->value->type, random);
}

void ChangeGenerator::Append(std::vector<Step>& steps, Random& random) const {
  Step change = usual_[random.Below(usual_.size())];
  // After a millisecond the program may still be busy with the change before.
  const Nanos gap_ns = random.Below(2) == 0 ? kMillisecond : kSecond;
  change.after_ns = std::max(begin_ns_, LastTime(steps, ChangesOneKey)) + gap_ns;
  Vary(change, random);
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
  if (&one == &other) return Vary(one, random);
  std::swap(one, other);
  std::swap(one.after_ns, other.after_ns);
}

}  // namespace programs
}  // namespace cmapsim
