#include "sim/core/text.h"

#include <array>

namespace cmapsim {
inline namespace core {
namespace {

constexpr std::string_view kHexDigits = "0123456789abcdef";

// The bytes that need no escape. In braces, YAML ends a plain scalar at the other printable
// characters; yaml-cpp 0.7 also ends it at a question mark.
constexpr std::array<bool, 256> kStandsForItself = [] {
  std::array<bool, 256> table{};
  for (int c = '!'; c <= '~'; ++c) table[c] = true;
  for (const char c : std::string_view("\\\",[]{}#?")) table[static_cast<uint8_t>(c)] = false;
  return table;
}();

void AppendHexByte(uint8_t byte, std::string& out) {
  out += kHexDigits[byte >> 4];
  out += kHexDigits[byte & 15];
}

}  // namespace

void AppendHex(std::string_view bytes, std::string& out) {
  for (const char c : bytes) AppendHexByte(static_cast<uint8_t>(c), out);
}

std::optional<std::string> ParseHex(std::string_view text) {
  if (text.size() % 2 != 0) return std::nullopt;
  std::string bytes;
  bytes.reserve(text.size() / 2);
  for (size_t i = 0; i < text.size(); i += 2) {
    const auto byte = ParseNumber<uint8_t>(text.substr(i, 2), 16);
    if (!byte) return std::nullopt;
    bytes += static_cast<char>(*byte);
  }
  return bytes;
}

void AppendEscaped(std::string_view bytes, std::string& out) {
  for (const char c : bytes) {
    const auto byte = static_cast<uint8_t>(c);
    if (kStandsForItself[byte]) {
      out += c;
    } else {
      out += "\\x";
      AppendHexByte(byte, out);
    }
  }
}

std::optional<std::string> Unescape(std::string_view text) {
  std::string bytes;
  bytes.reserve(text.size());
  for (size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\\') {
      bytes += text[i];
      continue;
    }
    if (text.size() - i < 4 || text[i + 1] != 'x') return std::nullopt;
    const auto byte = ParseNumber<uint8_t>(text.substr(i + 2, 2), 16);
    if (!byte) return std::nullopt;
    bytes += static_cast<char>(*byte);
    i += 3;
  }
  return bytes;
}

std::vector<std::string> SplitWords(std::string_view text, std::string_view separators) {
  std::vector<std::string> words;
  while (!text.empty()) {
    if (const std::string_view word = TakeTo(text, separators); !word.empty())
      words.emplace_back(word);
  }
  return words;
}

std::string LowerCase(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return lower;
}

}  // namespace core
}  // namespace cmapsim
