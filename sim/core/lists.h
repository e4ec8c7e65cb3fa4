// Helpers for short lists: searching them, adding to them, and formatting them for reports.
//
//   Few({"a", "b", "c"}, 2)             // "a, b and 1 more"
//   AddListed(text, "a");               // behind a comma, unless it is the first
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {

// Appends the item to the text, with `between` before it unless the text is empty.
inline void AddListed(std::string& list, std::string_view item, std::string_view between = ", ") {
  list.append(list.empty() ? "" : between).append(item);
}

[[nodiscard]] inline std::vector<std::string> SplitLines(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) lines.emplace_back(TakeTo(text, "\n"));
  return lines;
}

// Returns the first `most` names, and the number of the others.
[[nodiscard]] inline std::string Few(const std::vector<std::string>& names, size_t most) {
  std::string text;
  for (size_t i = 0; i < std::min(names.size(), most); ++i) AddListed(text, names[i]);
  if (names.size() > most) text += " and " + std::to_string(names.size() - most) + " more";
  return text;
}

[[nodiscard]] bool IsListed(const auto& item, const auto& list) {
  return std::find(std::begin(list), std::end(list), item) != std::end(list);
}

// Adds the item unless the list has it. Tells whether it did.
template <typename Item>
bool AddIfNew(const auto& item, std::vector<Item>& list) {
  if (IsListed(item, list)) return false;
  list.emplace_back(item);
  return true;
}

// Values by key, in the order in which the keys came.
template <typename Key, typename Value>
struct InOrder : std::vector<std::pair<Key, Value>> {
  using std::vector<std::pair<Key, Value>>::vector;

  // Adds the key if it is new.
  Value& operator[](const Key& key) {
    for (auto& [known, value] : *this) {
      if (known == key) return value;
    }
    return this->emplace_back(key, Value()).second;
  }
};

}  // namespace core
}  // namespace cmapsim
