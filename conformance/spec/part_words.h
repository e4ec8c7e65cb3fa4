// Names the parts of a clause (parts.h) that the judge knows and a plan's step does not show.
//
//   ValuePart(ValueType::kInt8, "\x80") == "int8 least"
//   TypesPart(ValueType::kInt8, ValueType::kString) == "int8 as string"
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "sim/core/value.h"

namespace cmapsim {
inline namespace spec {

// The longest value that the map of corosync 3.1 takes, in bytes.
inline constexpr size_t kLongestValue = 16 * 1024;

// Names a value at a limit of its type: the smallest or largest number, or the shortest or longest
// text or binary. `held`: the value as the map holds it. Empty: the value is at no limit.
[[nodiscard]] std::string ValuePart(ValueType type, std::string_view held);
// Names a pair of types: the map holds the value as one, and a client asks for the other.
[[nodiscard]] std::string TypesPart(ValueType held, ValueType asked);
// Names a kind of buffer that is too short for a value of `length` bytes.
[[nodiscard]] std::string_view BufferPart(size_t buffer, size_t length);

}  // namespace spec
}  // namespace cmapsim
