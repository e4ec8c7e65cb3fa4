// Decides which findings of a search are those that an earlier search of the program had.
//
//   PairFindings({{"wrong-answer-x", "show"}, {"wrong-answer-x-2", "list"}},   // before
//                {{"wrong-answer-x", "list"}, {"wrong-answer-x-2", "find"}})   // now: {1, nothing}
//
// An id names no place, and its number changes if a finding before it is fixed. So two findings
// are the same if they have one calling function, and their ids differ only in numbers. If either
// has no function, their ids must be equal.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace programs {

struct FindingName {
  std::string_view id;
  std::string_view calling_function;  // empty: unknown
};

// The names are views into the findings.
[[nodiscard]] std::vector<FindingName> NamesOfFindings(const auto& findings) {
  std::vector<FindingName> names;
  names.reserve(findings.size());
  for (const auto& one : findings) names.push_back({one.id, one.calling_function});
  return names;
}

// Returns for each of `now` its index in `before`. Each of `before` is used only once, so a second
// defect in the same function is new.
[[nodiscard]] std::vector<std::optional<size_t>> PairFindings(
    const std::vector<FindingName>& before, const std::vector<FindingName>& now);

}  // namespace programs
}  // namespace cmapsim
