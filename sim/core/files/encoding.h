// Turns the bytes of a user's file into text. cmapsim's own text is UTF-8.
//
//   DecodeText("\xef\xbb\xbf" "a: 1\r") == "a: 1\n"
//   FirstCharacterOf("\xc3\xa9t")->size == 2
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace core {

// Converts UTF-16 that has a byte order mark, and removes the mark of UTF-8. Each line then ends
// with LF or CRLF. Other bytes stay, so that a parser can name the line of an invalid one.
[[nodiscard]] ErrorOr<std::string> DecodeText(std::string_view bytes);

struct Utf8Character {
  char32_t code;
  size_t size;  // in bytes
};
// Returns nothing if the text does not begin with a character of UTF-8.
[[nodiscard]] std::optional<Utf8Character> FirstCharacterOf(std::string_view text);

// Replaces each byte that XML in UTF-8 does not allow by an escape such as "\xfc".
[[nodiscard]] std::string WithValidCharacters(std::string_view text);

}  // namespace core
}  // namespace cmapsim
