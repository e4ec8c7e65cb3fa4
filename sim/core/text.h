// Converts numbers, hexadecimal and escaped bytes to text and back. Uses no locale and no streams.
//
//   ParseNumber<int32_t>("-7") == -7        ParseNumber<uint8_t>("300") == nothing
//   AppendEscaped("a b", out)               out == "a\x20b", spelt with a backslash
//   Unescape("a\\x20b") == "a b"
//
// Plans and traces escape bytes in the same way, so text from a trace can be pasted into a plan.
#pragma once

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace cmapsim {
inline namespace core {

// A count with its noun, which is given in the singular: "1 more run", "2 properties".
[[nodiscard]] std::string Count(auto number, std::string_view noun) {
  std::string text = (std::to_string(number) + " ").append(noun);
  if (number == 1) return text;
  if (noun.ends_with("ty")) return text.replace(text.size() - 1, 1, "ies");
  return text + (noun.ends_with('s') ? "es" : "s");
}

// The whole of `text` as a number. Returns nothing if it is not a number or does not fit.
template <typename T>
[[nodiscard]] std::optional<T> ParseNumber(std::string_view text, int base = 10) {
  T number{};
  const char* end = text.data() + text.size();
  const auto [rest, error] = std::from_chars(text.data(), end, number, base);
  if (error != std::errc{} || rest != end || text.empty()) return std::nullopt;
  return number;
}

template <typename T>
void AppendNumber(T number, std::string& out) {
  char digits[24];
  const auto [end, error] = std::to_chars(digits, digits + sizeof digits, number);
  out.append(digits, end);
}

// Appends two lower-case hexadecimal digits for each byte. ParseHex takes upper case too.
void AppendHex(std::string_view bytes, std::string& out);
[[nodiscard]] std::optional<std::string> ParseHex(std::string_view text);

// Appends `bytes` with escapes: printable ASCII except space \ " , [ ] { } # ? stands for itself,
// and every other byte is \xNN.
void AppendEscaped(std::string_view bytes, std::string& out);

// Undoes AppendEscaped; any other byte stands for itself. Returns nothing if a backslash does not
// begin \xNN.
[[nodiscard]] std::optional<std::string> Unescape(std::string_view text);

// Returns the text before the first of `separators`, or all of it if there is none. Removes that
// part and the separator from `text`.
constexpr std::string_view TakeTo(std::string_view& text, std::string_view separators) {
  const size_t end = std::min(text.find_first_of(separators), text.size());
  const std::string_view taken = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return taken;
}

// The parts between the separators, also the empty ones. An empty text has one part.
[[nodiscard]] inline std::vector<std::string_view> SplitAt(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (size_t begin = 0; begin <= text.size(); begin += parts.back().size() + 1) {
    parts.push_back(text.substr(begin, text.find(separator, begin) - begin));
  }
  return parts;
}

// The parts between any of `separators`, without the empty ones.
[[nodiscard]] std::vector<std::string> SplitWords(std::string_view text,
                                                  std::string_view separators = " \t\n\v\f\r");

// Changes only the letters of ASCII.
[[nodiscard]] std::string LowerCase(std::string_view text);

[[nodiscard]] constexpr std::string_view Trimmed(std::string_view text,
                                                 std::string_view blanks = " \t\r") {
  text.remove_prefix(std::min(text.find_first_not_of(blanks), text.size()));
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}

template <typename Texts = std::initializer_list<std::string_view>>
[[nodiscard]] bool BeginsWithOneOf(std::string_view text, const Texts& beginnings) {
  return std::ranges::any_of(beginnings, [&](const auto& one) { return text.starts_with(one); });
}

// The part of a path behind its last slash.
[[nodiscard]] constexpr std::string_view BaseNameOf(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

}  // namespace core
}  // namespace cmapsim
