#include "conformance/programs/findings/same_finding.h"

#include "sim/core/text.h"

namespace cmapsim {
inline namespace programs {
namespace {

std::vector<std::string_view> WordsOfId(std::string_view id) {
  std::vector<std::string_view> words = SplitAt(id, '-');
  std::erase_if(words, [](std::string_view word) { return ParseNumber<size_t>(word).has_value(); });
  return words;
}

bool AreInOneFunction(const FindingName& one, const FindingName& other) {
  return !one.calling_function.empty() && one.calling_function == other.calling_function &&
         WordsOfId(one.id) == WordsOfId(other.id);
}

bool AreEqualWithoutFunction(const FindingName& one, const FindingName& other) {
  return one.id == other.id && (one.calling_function.empty() || other.calling_function.empty());
}

}  // namespace

std::vector<std::optional<size_t>> PairFindings(const std::vector<FindingName>& before,
                                                const std::vector<FindingName>& now) {
  std::vector<std::optional<size_t>> pairs(now.size());
  std::vector<bool> is_used(before.size());
  for (const auto are_same : {&AreInOneFunction, &AreEqualWithoutFunction}) {
    for (size_t i = 0; i < now.size(); ++i) {
      for (size_t old = 0; old < before.size() && !pairs[i]; ++old) {
        if (is_used[old] || !are_same(before[old], now[i])) continue;
        is_used[old] = true;
        pairs[i] = old;
      }
    }
  }
  return pairs;
}

}  // namespace programs
}  // namespace cmapsim
