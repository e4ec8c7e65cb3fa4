// Suggestions for an unknown word.
//
//   Suggestion("dispatsh", OpNames()) == "did you mean \"dispatch\"?"
//   Suggestion("?", {"shm", "socket"}) == "expected one of shm, socket"
#pragma once

#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

// The index of `word` in `words`.
[[nodiscard]] inline std::optional<size_t> FindWord(std::string_view word,
                                                    std::span<const std::string_view> words) {
  const auto found = std::ranges::find(words, word);
  if (found == words.end()) return std::nullopt;
  return static_cast<size_t>(found - words.begin());
}

// The known word that the user most likely meant, or nothing if no word is similar.
[[nodiscard]] std::optional<std::string_view> NearestWord(std::string_view word,
                                                          std::span<const std::string_view> known);

// A hint for an error message: the nearest known word or, if none is similar, a list of them.
[[nodiscard]] std::string Suggestion(std::string_view word,
                                     std::span<const std::string_view> known);

// "a, b, c"
[[nodiscard]] std::string JoinWords(std::span<const std::string_view> words);

// `text` in double quotes, for one line of a message. Long text is cut, and bytes that do not print
// become \xNN.
[[nodiscard]] std::string Quoted(std::string_view text);

}  // namespace core
}  // namespace cmapsim
