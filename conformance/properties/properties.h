// The lists of all properties of the conformance suite.
//
//   for (const Property& property : AllProperties())
//     Plan plan = GenerateCase(property, {.live = false}, seed, index, count);
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "conformance/generate/suite.h"

namespace cmapsim {
inline namespace generate {

// The properties whose cases are generated from a seed, and those whose cases are enumerated.
[[nodiscard]] const std::vector<Property>& AllProperties();
[[nodiscard]] const std::vector<Property>& EnumeratedProperties();
// One for each mode and error code of cmap_dispatch. A check needs none, because the enumerated
// properties have these faults among all others.
[[nodiscard]] const std::vector<Property>& DispatchCodeProperties();
// Those of all three lists.
[[nodiscard]] std::vector<const Property*> EveryProperty();

// The name in cmap_test of a property or of written cases: "dispatch/ONE_NONBLOCKING/one_pending".
// GoogleTest's filters would take a minus sign for an exclusion.
[[nodiscard]] std::string TestNameOf(std::string name, int32_t mode = 0);

}  // namespace generate
}  // namespace cmapsim
