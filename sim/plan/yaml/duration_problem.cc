#include "sim/plan/yaml/duration_problem.h"

#include <algorithm>
#include <array>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace plan {

std::string DurationProblem(std::string_view text) {
  constexpr std::array<std::string_view, 7> kUnits = {"ns", "us", "ms", "s", "m", "h", "d"};
  constexpr Nanos kLongest = (Nanos{1} << 62) / kDay * kDay;
  const size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const bool is_unit = std::find(kUnits.begin(), kUnits.end(), text.substr(digits)) != kUnits.end();
  if (digits > 0 && is_unit && !ParseDuration(text)) {
    return "is too long; expected at most " + FormatDuration(kLongest);
  }
  if (digits > 0 && digits == text.size() && ParseDuration(std::string(text) + "s")) {
    const std::string number(text);
    return "has no unit; add one, as in " + number + "ms or " + number + "s";
  }
  return "is not a duration; expected a number and a unit (ns, us, ms, s, m, h or d), such as 2h, "
         "1.5s or 1h30m";
}

}  // namespace plan
}  // namespace cmapsim
