// Says why a text is not a duration, for the message after ParseDuration failed.
//
//   DurationProblem("106751d")  // "is too long; expected at most 53375d"
//   DurationProblem("5 weeks")  // "is not a duration; expected a number and a unit ..."
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace plan {

[[nodiscard]] std::string DurationProblem(std::string_view text);

}  // namespace plan
}  // namespace cmapsim
