// Quotes words for commands that people copy from messages.
//
//   "cmapsim replay " + ShellWord(path)     // quoted only if a shell would change it
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace core {

// Returns a word that a POSIX shell reads as exactly `text`.
[[nodiscard]] inline std::string ShellWord(std::string_view text) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,+@%";
  if (!text.empty() && text.find_first_not_of(kPlain) == std::string_view::npos) {
    return std::string(text);
  }
  std::string word = "'";
  for (const char c : text) {
    if (c == '\'') {
      word += "'\\''";
    } else {
      word += c;
    }
  }
  return word + "'";
}

}  // namespace core
}  // namespace cmapsim
