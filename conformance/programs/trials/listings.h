// Finds a program's loops over the keys that it lists. Their iterations differ in the key, but run
// the same code.
//
//   const std::vector<LoopRole> roles = LoopRolesIn(trace);
//   roles[n] == LoopRole::kAlike     // the nth call of libcmap, and what follows it
//
// A loop has the calls of cmap_iter_next, and the first call of each function for each listed key.
// Two of them are alike if function, result, type of the value and interposed calls are equal. Only
// the first two listings of a prefix count: later ones repeat them, as AlikePoints finds.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace programs {

// Whether a call of libcmap in a loop over keys needs its own faults, or only repeats another call.
enum class LoopRole : uint8_t {
  kNone,
  kStandsForOthers,  // the first of those that are alike, or the last of a function
  kHasNewKey,        // the program may treat its key in a way of its own
  kAlike,
};

// Returns the role of each call of libcmap in the trace, in order. kNone: it is in no such loop.
[[nodiscard]] std::vector<LoopRole> LoopRolesIn(std::string_view trace);

// Hashes a text without its digits, because handles, times and counts differ in each iteration.
[[nodiscard]] uint64_t HashWithoutDigits(std::string_view text);

}  // namespace programs
}  // namespace cmapsim
