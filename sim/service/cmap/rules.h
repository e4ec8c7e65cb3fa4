// Which keys and values the map accepts, and how it stores them.
//
//   IsKeyName("test.a")                               // true; "te" and "test a" are not
//   IsValueLength(ValueType::kString, "on")           // true
//   AssignStored(ValueType::kString, "on", stored)    // "on" with a final NUL
//   AdjustInteger(1, stored = "\xff")                 // "\0"
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "sim/core/value.h"

namespace cmapsim::cmap {

inline constexpr size_t kMinKeyName = 3;
inline constexpr size_t kMaxKeyName = 255;
inline constexpr size_t kMaxValueLength = 16 * 1024;

// Whether a key with this name can be created. `name` has no NUL.
[[nodiscard]] bool IsKeyName(std::string_view name);

// The map uses only the bytes before the first NUL of a name or a string that a client sent.
[[nodiscard]] inline std::string_view BeforeNul(std::string_view bytes) {
  return bytes.substr(0, bytes.find('\0'));
}

// Whether `bytes` have a valid length for the type. A string may include its final NUL, but nothing
// after it.
[[nodiscard]] bool IsValueLength(ValueType type, std::string_view bytes);

// Assigns to `stored` the form in which the map keeps `bytes`: a string gets a final NUL. Requires
// a valid length.
void AssignStored(ValueType type, std::string_view bytes, std::string& stored);

// Whether setting `bytes` under the same type would leave the value `stored` unchanged. Requires a
// valid length.
[[nodiscard]] bool SameStored(ValueType type, std::string_view stored, std::string_view bytes);

// The number that a stored uint32 holds.
[[nodiscard]] uint32_t NumberOf(std::string_view stored);

// Adds `step` to an integer, which wraps at its own width. Requires one of the eight integer types.
void AdjustInteger(int32_t step, std::string& stored);

}  // namespace cmapsim::cmap
