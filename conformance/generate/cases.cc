#include "conformance/generate/cases.h"

#include <algorithm>
#include <utility>

#include "conformance/generate/added_faults.h"
#include "conformance/generate/script.h"
#include "sim/core/fnv.h"

namespace cmapsim {
inline namespace generate {
namespace {

rc::Random RandomOfCase(const Property& property, uint64_t seed, int64_t index) {
  return rc::Random(
      rc::Random::Key{seed, Fnv(property.name), static_cast<uint64_t>(index), 0x636d617073696d});
}

// With a real daemon, one connection costs as much as thousands of calls. So cases are larger
// there, and do more with each connection.
int ScaleOf(const GenerateOptions& options) { return options.live ? 4 : 1; }

struct WrittenCase {
  Plan plan;
  Choices choices;
};

WrittenCase WriteCase(const Property& property, const GenerateOptions& options, Choices choices,
                      int64_t index) {
  suite::Script script(options, property.mode, std::move(choices));
  script.plan().seed = static_cast<uint64_t>(index);
  property.write(script);
  Plan plan = script.End();
  const bool anywhere =
      property.gets_faults && index > 0 && (property.table > 0 || script.OneIn(4));
  AddFaults(script, plan, anywhere);
  options.waits.Shorten(plan);
  return {std::move(plan), std::move(script)};
}

}  // namespace

int SizeOfCase(int64_t index, int64_t count) {
  constexpr int64_t kRound = rc::kNominalSize + 1;
  // The stride puts consecutive cases far apart, so that even a few of them differ.
  constexpr int64_t kStride = 37;
  if (index >= count) return static_cast<int>((index - count + 1) * kStride % kRound);
  const int64_t whole = count / kRound * kRound;
  if (index < whole) return static_cast<int>(index % kRound);
  const int64_t rest = count - whole;
  if (rest <= 1) return rc::kNominalSize / 2;
  return static_cast<int>((index - whole) * rc::kNominalSize / (rest - 1));
}

Plan GenerateCase(const Property& property, const GenerateOptions& options, uint64_t seed,
                  int64_t index, int64_t count) {
  const int size = ScaleOf(options) * SizeOfCase(index, count);
  return WriteCase(property, options, {RandomOfCase(property, seed, index), size}, index).plan;
}

rc::Shrinkable<Plan> GenerateShrinkableCase(const Property& property,
                                            const GenerateOptions& options, uint64_t seed,
                                            int64_t index, int64_t count) {
  const int size = ScaleOf(options) * SizeOfCase(index, count);
  const auto replay = [=, &property](const Numbers& numbers) {
    return WriteCase(property, options, Choices(numbers, size), index);
  };
  const auto shrinks = [replay](const Numbers& numbers) {
    return replay(numbers).choices.Shrinks();
  };
  const Numbers generated =
      WriteCase(property, options, {RandomOfCase(property, seed, index), size}, index)
          .choices.numbers();
  return rc::shrinkable::map(rc::shrinkable::shrinkRecur(generated, shrinks),
                             [replay](const Numbers& numbers) { return replay(numbers).plan; });
}

int64_t CasesOf(const Property& property, int64_t wanted) {
  return property.table == 0 ? wanted : std::min(wanted, property.table);
}

std::vector<int64_t> SpreadCases(int64_t total, size_t properties) {
  std::vector<int64_t> counts(properties);
  const auto n = static_cast<int64_t>(properties);
  for (int64_t i = 0; i < n; ++i) counts[static_cast<size_t>(i)] = total / n + (i < total % n);
  return counts;
}

std::vector<int64_t> SpreadCases(int64_t total, const std::vector<const Property*>& properties) {
  std::vector<int64_t> counts = SpreadCases(total, properties.size());
  const auto n = std::ssize(properties);
  // Round the share of a property with a fixed table to the nearest number, because most of them
  // come last and would never get a case of the remainder. Do not round if the check has fewer than
  // two cases for each property.
  const int64_t rounded = n == 0 || total < 2 * n ? 0 : (2 * total + n) / (2 * n);
  std::vector<size_t> generated;
  for (size_t i = 0; i < properties.size(); ++i) {
    if (properties[i]->table == 0) {
      generated.push_back(i);
    } else {
      counts[i] = CasesOf(*properties[i], std::max(counts[i], rounded));
      total -= counts[i];
    }
  }
  if (generated.empty()) return counts;
  const std::vector<int64_t> rest = SpreadCases(total, generated.size());
  for (size_t i = 0; i < generated.size(); ++i) counts[generated[i]] = rest[i];
  return counts;
}

}  // namespace generate
}  // namespace cmapsim
