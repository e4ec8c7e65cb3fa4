// Virtual time: exact integers, nothing else.
//
// An instant is nanoseconds since the start of a run, a duration is nanoseconds. Both are int64, so
// that a run may last 292 years and no arithmetic ever rounds. Names carry the unit: `now_ns`.
//
//   auto d = ParseDuration("24h");          // 86'400'000'000'000
//   FormatDuration(1'500'000) == "1500us"   // the largest unit that divides it exactly
#pragma once

#include <cstdint>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

using Nanos = int64_t;

inline constexpr Nanos kMicrosecond = 1'000;
inline constexpr Nanos kMillisecond = 1'000'000;
inline constexpr Nanos kSecond = 1'000'000'000;
inline constexpr Nanos kHour = 3'600 * kSecond;
inline constexpr Nanos kDay = 24 * kHour;

[[nodiscard]] inline timespec ToTimespec(Nanos ns) { return {ns / kSecond, ns % kSecond}; }

// Whether the clock shows the time of day, and so jumps when that is set.
[[nodiscard]] inline bool IsRealtime(clockid_t clock) {
  return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_ALARM ||
         clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
}

// "0", or numbers with units, the largest first and without a sign: "250us", "1.5s", "1h 30min".
// Returns nothing for any other text, or if the duration does not fit into 62 bits.
[[nodiscard]] std::optional<Nanos> ParseDuration(std::string_view text);

// The same for a JSON schema, without "0". There are more names of units than it should list.
inline constexpr char kDurationPattern[] = "([0-9]+([.][0-9]+)? ?[dhmnsu\u00b5\u03bc][a-z]* ?)+";

// The shortest exact text that ParseDuration reads back. Requires duration_ns >= 0.
[[nodiscard]] std::string FormatDuration(Nanos duration_ns);

}  // namespace core
}  // namespace cmapsim
