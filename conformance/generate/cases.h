// Makes the cases of a search: plans that each have a number and their own random numbers.
//
//   Case number 17 of a property is the same plan for one seed, whatever else is run, on how many
//   threads, and in which order.
//
//   const Plan plan = GenerateCase(property, {.live = false}, seed, 17, count);
#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <vector>

#include "conformance/generate/suite.h"

namespace cmapsim {
inline namespace generate {

// Returns RapidCheck's size for case `index` of `count`. The sizes grow from 0 to the nominal size,
// and again from 0 if there are more cases; the last round takes larger steps. An `index` from
// `count` on is for cases that are generated after the search.
[[nodiscard]] int SizeOfCase(int64_t index, int64_t count);

// Returns case `index` of `count`. The plan's seed is that number. A quarter of the cases after the
// first get faults (added_faults.h).
[[nodiscard]] Plan GenerateCase(const Property& property, const GenerateOptions& options,
                                uint64_t seed, int64_t index, int64_t count);

// Returns the same plan, with the plans that the property writes for simpler choices. The property
// must outlive the result.
[[nodiscard]] rc::Shrinkable<Plan> GenerateShrinkableCase(const Property& property,
                                                          const GenerateOptions& options,
                                                          uint64_t seed, int64_t index,
                                                          int64_t count);

// Returns how many of `wanted` cases to run: a fixed table has no more than its own.
[[nodiscard]] int64_t CasesOf(const Property& property, int64_t wanted);

// Spreads `total` cases evenly over the properties. The first ones get the remainder.
[[nodiscard]] std::vector<int64_t> SpreadCases(int64_t total, size_t properties);
// The same, but fixed tables leave to the others what they do not need.
[[nodiscard]] std::vector<int64_t> SpreadCases(int64_t total,
                                               const std::vector<const Property*>& properties);

}  // namespace generate
}  // namespace cmapsim
