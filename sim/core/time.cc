#include "sim/core/time.h"

#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {
namespace {

struct Unit {
  Nanos ns;
  std::string_view name;
  std::string_view other_names;  // "1M" and "1S" are refused, because M may be a month
};

// Largest first: FormatDuration takes the first that divides.
constexpr Unit kUnits[] = {{kDay, "d", "day days"},
                           {kHour, "h", "hr hrs hour hours"},
                           {60 * kSecond, "m", "min mins minute minutes"},
                           {kSecond, "s", "sec secs second seconds"},
                           {kMillisecond, "ms", "msec"},
                           {kMicrosecond, "us", "usec \u00b5s \u03bcs"},
                           {1, "ns", "nsec"}};

// Sums of two durations or instants must not overflow.
constexpr uint64_t kEndOfTime = uint64_t{1} << 62;

constexpr std::string_view kDigits = "0123456789";

std::string_view ConsumePrefix(std::string_view& text, size_t size) {
  const std::string_view taken = text.substr(0, size);
  text.remove_prefix(taken.size());
  return taken;
}

// 0: there is no such unit.
Nanos UnitOf(std::string_view name) {
  for (const Unit& unit : kUnits) {
    if (unit.name == name) return unit.ns;
    for (std::string_view others = unit.other_names; !others.empty();) {
      if (TakeTo(others, " ") == name) return unit.ns;
    }
  }
  return 0;
}

// Takes a number with its unit from the front of `text`. The unit must be below `unit_ns`, which it
// then replaces.
std::optional<Nanos> ConsumeNumberWithUnit(std::string_view& text, Nanos& unit_ns) {
  const auto count = ParseNumber<uint64_t>(ConsumePrefix(text, text.find_first_not_of(kDigits)));
  std::string_view fraction;
  if (text.starts_with('.')) {
    text.remove_prefix(1);
    fraction = ConsumePrefix(text, text.find_first_not_of(kDigits));
    if (fraction.empty()) return std::nullopt;
  }
  if (text.starts_with(' ')) text.remove_prefix(1);
  const Nanos unit = UnitOf(ConsumePrefix(text, text.find_first_of(" 0123456789")));
  if (!count || unit == 0 || unit >= unit_ns || *count >= (kEndOfTime + unit - 1) / unit) {
    return std::nullopt;
  }
  unit_ns = unit;
  Nanos sum = static_cast<Nanos>(*count) * unit;
  Nanos place = unit;
  for (const char digit : fraction) {
    if (place % 10 != 0 && digit != '0') return std::nullopt;  // finer than a nanosecond
    if (place % 10 == 0) place /= 10;
    sum += (digit - '0') * place;
  }
  return sum;
}

}  // namespace

std::optional<Nanos> ParseDuration(std::string_view text) {
  if (text == "0") return 0;
  uint64_t sum = 0;
  Nanos unit_ns = kDay + 1;
  for (;;) {
    const auto part = ConsumeNumberWithUnit(text, unit_ns);
    if (!part) return std::nullopt;
    sum += static_cast<uint64_t>(*part);
    if (sum >= kEndOfTime) return std::nullopt;
    if (text.empty()) return static_cast<Nanos>(sum);
    if (text.starts_with(' ')) text.remove_prefix(1);
  }
}

std::string FormatDuration(Nanos duration_ns) {
  if (duration_ns == 0) return "0";
  std::string text;
  for (const Unit& unit : kUnits) {
    if (duration_ns % unit.ns != 0) continue;
    AppendNumber(duration_ns / unit.ns, text);
    text += unit.name;
    break;
  }
  return text;
}

}  // namespace core
}  // namespace cmapsim
