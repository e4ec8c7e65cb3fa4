#include "sim/core/typed_text.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace core {
namespace {

constexpr std::string_view kBlanks = " \t\r";
constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz_0123456789";
constexpr std::string_view kValues = "such as uint32:7, string:\"text\" or binary:00ff";
constexpr size_t kLongestAdvice = 80;

// The names of types in corosync-cmapctl.
constexpr std::pair<std::string_view, ValueType> kShortTypes[] = {
    {"i8", ValueType::kInt8},    {"u8", ValueType::kUInt8},   {"i16", ValueType::kInt16},
    {"u16", ValueType::kUInt16}, {"i32", ValueType::kInt32},  {"u32", ValueType::kUInt32},
    {"i64", ValueType::kInt64},  {"u64", ValueType::kUInt64}, {"flt", ValueType::kFloat},
    {"dbl", ValueType::kDouble}, {"str", ValueType::kString}, {"bin", ValueType::kBinary}};

std::optional<ValueType> TypeOfAnyName(std::string_view name) {
  const std::string lower = LowerCase(Trimmed(name));
  for (const auto& [word, type] : kShortTypes) {
    if (word == lower) return type;
  }
  return ParseValueType(lower.ends_with("_t") ? lower.substr(0, lower.size() - 2) : lower);
}

template <typename Number>
std::optional<Value> ReadFraction(ValueType type, std::string_view text) {
  Number number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || rest != text.data() + text.size()) return std::nullopt;
  return Value{type, std::string(reinterpret_cast<const char*>(&number), sizeof number)};
}

// The value that a person most likely means by this payload.
std::optional<Value> GuessIntendedValue(ValueType type, std::string_view payload) {
  payload = Trimmed(payload);
  const std::string prefix = std::string(ValueTypeName(type)) + ":";
  if (auto value = ParseValue(prefix + std::string(payload))) return value;
  if (payload.size() > 1 && (payload[0] == '\'' || payload[0] == '"') &&
      payload.back() == payload[0]) {
    payload = payload.substr(1, payload.size() - 2);
  }
  if (type == ValueType::kString) {
    const bool plain =
        payload.find_first_of("\"\\") == payload.npos && !payload.starts_with("\xe2");
    return plain ? std::optional(Value::String(payload)) : std::nullopt;
  }
  if (type == ValueType::kFloat) return ReadFraction<float>(type, payload);
  if (type == ValueType::kDouble) return ReadFraction<double>(type, payload);
  if (!payload.starts_with("0x")) return ParseValue(prefix + std::string(payload));
  if (type == ValueType::kBinary) return ParseValue(prefix + std::string(payload.substr(2)));
  const auto number = ParseNumber<uint64_t>(payload.substr(2), 16);
  return number ? ParseValue(prefix + std::to_string(*number)) : std::nullopt;
}

// The text of that value. Empty: there is none, or it is too long for a message.
std::string SuggestedText(ValueType type, std::string_view payload) {
  const auto value = GuessIntendedValue(type, payload);
  const std::string text = value ? FormatValue(*value) : "";
  return text.size() <= kLongestAdvice ? text : "";
}

std::string RangeOf(ValueType type) {
  const size_t unused_bits = 64 - 8 * FixedValueSize(type);
  if (ValueTypeName(type).starts_with('u')) {
    return "0 to " + std::to_string(UINT64_MAX >> unused_bits);
  }
  return std::to_string(INT64_MIN >> unused_bits) + " to " +
         std::to_string(INT64_MAX >> unused_bits);
}

// What is wrong with the payload of a known type, and what is expected.
std::string PayloadProblem(ValueType type, std::string_view payload) {
  const std::string advice = SuggestedText(type, payload);
  const auto expected = [&advice](std::string_view otherwise) {
    return "; expected " + (advice.empty() ? std::string(otherwise) : advice);
  };
  if (payload.starts_with(' '))
    return "has a space after the colon" + (advice.empty() ? "; remove the space" : expected(""));
  const size_t star = payload.rfind('*');
  const bool repeats = FixedValueSize(type) == 0 && star != payload.npos &&
                       ParseNumber<uint64_t>(payload.substr(star + 1));
  if (repeats || payload.size() > kMaxValueSize) {
    return "is too long or has an invalid repetition; a value is limited to 16 MiB, and * can "
           "repeat only a single byte, as in string:\"a\"*4096 or binary:61*512";
  }
  switch (type) {
    case ValueType::kString:
      if (!payload.starts_with('"')) {
        return "is not enclosed in straight double quotes" + expected("string:\"text\"");
      }
      if (payload.size() < 2 || !payload.ends_with('"')) {
        return "has no closing double quote; if the value contains # or a comma, enclose the whole "
               "value in single quotes: 'string:\"a, b\"'";
      }
      return R"(contains a double quote or a backslash; write them as \x22 and \x5c)";
    case ValueType::kBinary:
      return "is not hexadecimal" +
             expected("two digits per byte, such as binary:00ff, or binary! for an empty value");
    case ValueType::kFloat:
    case ValueType::kDouble:
      return "is not a hexadecimal bit pattern" +
             expected(
                 "a value such as float:0x3f800000 or double:0x3ff0000000000000, which both mean "
                 "1.0");
    case ValueType::kUnset:
      return "has data after the type; the type \"unset\" takes no data";
    default:
      return (advice.empty() ? "is not valid for its type" : "is not a decimal number") +
             expected("an integer from " + RangeOf(type));
  }
}

std::string CmapctlLineProblem(std::string_view line) {
  const auto pasted = ReadCmapctlLine(line);
  if (!pasted) return {};
  return "this looks like corosync-cmapctl output; write each key as a list item: - {key: " +
         pasted->key + ", value: " + pasted->value + "}";
}

// "totem {"
bool BeginsSection(std::string_view line) {
  line = Trimmed(line);
  const size_t end = line.find_first_not_of(kLetters);
  return end > 0 && end != line.npos && Trimmed(line.substr(end)).starts_with('{');
}

// A value that YAML takes apart, because it has no quotes around it.
std::optional<TypingMistake> UnquotedValueMistake(std::string_view line) {
  constexpr std::string_view kField = "value: ";
  const size_t field = line.find(kField);
  if (field == line.npos) return std::nullopt;
  const size_t begin = std::min(line.find_first_not_of(' ', field + kField.size()), line.size());
  const size_t colon = line.find(':', begin);
  const auto type = TypeOfAnyName(line.substr(begin, colon - begin));
  if (colon == line.npos || !type) return std::nullopt;
  const bool in_braces = line.find('{') < field;
  const std::string_view payload = line.substr(colon + 1);
  const int column = static_cast<int>(begin) + 1;
  if (payload.starts_with(' ')) {
    const std::string advice =
        SuggestedText(*type, payload.substr(0, payload.find_first_of(",}#")));
    return TypingMistake{0, column,
                         "space after the colon in a value; expected " +
                             (advice.empty() ? "a value " + std::string(kValues) : advice)};
  }
  const size_t end = payload.find('"', 1);
  if (!payload.starts_with('"') || end == payload.npos) return std::nullopt;
  const std::string_view text = payload.substr(0, end + 1);
  if (text.find(": ") == text.npos && text.find(" #") == text.npos &&
      (!in_braces || text.find_first_of(",[]{}?") == text.npos)) {
    return std::nullopt;
  }
  const std::string advice = SuggestedText(*type, text);
  return TypingMistake{
      0, column,
      "this value contains YAML punctuation; enclose the whole value in single quotes" +
          (advice.empty() ? "" : ", or write " + advice)};
}

std::optional<TypingMistake> TypingMistakeInLine(std::string_view line) {
  const size_t begin = line.find_first_not_of(kBlanks);
  const auto at = [](size_t index, std::string message) {
    return TypingMistake{0, static_cast<int>(index) + 1, std::move(message)};
  };
  if (BeginsSection(line)) {
    return at(begin,
              "this looks like corosync.conf syntax, not YAML; in a plan, write each key as a list "
              "item: - {key: totem.token, value: uint32:3000}");
  }
  if (std::string message = CmapctlLineProblem(line); !message.empty())
    return at(begin, std::move(message));
  if (const size_t tab = line.find('\t'); tab < begin) {
    return at(tab, "tab in the indentation; YAML must be indented with spaces");
  }
  if (line.starts_with("<<<<<<<") || line.starts_with("=======") || line.starts_with(">>>>>>>")) {
    return at(0, "merge conflict marker; resolve the conflict");
  }
  const size_t end = std::min(line.find_first_of("\"'#"), line.size());
  for (size_t i = 0; i < end; ++i) {
    const std::string_view name = HiddenCharacter(line.substr(i));
    if (!name.empty())
      return at(i, std::string(name) +
                       " is not allowed here; delete it, or replace it with an ordinary space");
  }
  return UnquotedValueMistake(line);
}

}  // namespace

std::optional<PastedKey> ReadCmapctlLine(std::string_view line) {
  const size_t close = line.find(") =");
  const size_t open = line.rfind(" (", close);
  if (close == line.npos || open == line.npos) return std::nullopt;
  const auto type = TypeOfAnyName(line.substr(open + 2, close - open - 2));
  if (!type) return std::nullopt;
  const size_t key = line.find_last_of(" \t'\"", open - 1) + 1;
  const std::string value = SuggestedText(*type, line.substr(close + 3));
  return PastedKey{std::string(line.substr(key, std::min(open - key, kLongestAdvice))),
                   value.empty() ? std::string(ValueTypeName(*type)) + ":..." : value};
}

std::optional<bool> ParseTruth(std::string_view text) {
  const std::string word = LowerCase(text);
  if (word == "yes" || word == "true" || word == "on") return true;
  if (word == "no" || word == "false" || word == "off") return false;
  return std::nullopt;
}

std::string ValueProblem(std::string_view text) {
  const size_t separator = text.find_first_of(":! =");
  const std::string_view name = text.substr(0, separator);
  const auto type = TypeOfAnyName(name);
  if (!type && separator != text.npos && text[separator] == ':') {
    std::vector<std::string_view> names;
    for (const auto& [word, known] : kShortTypes) names.push_back(ValueTypeName(known));
    return "has the unknown type " + Quoted(name) + "; expected one of " + JoinWords(names);
  }
  if (!type || separator == text.npos) {
    return "is not of the form TYPE:VALUE, " + std::string(kValues);
  }
  const std::string_view payload = text.substr(separator + 1);
  if (text.substr(separator).starts_with("!"))
    return "is not hexadecimal; expected two digits per byte after the \"!\"";
  if (name == ValueTypeName(*type) && text[separator] == ':') return PayloadProblem(*type, payload);
  const std::string prefix = std::string(ValueTypeName(*type)) + ":";
  const std::string advice = SuggestedText(*type, payload);
  return "does not begin with " + Quoted(prefix) + "; expected " +
         (advice.empty() ? "a value " + std::string(kValues) : advice);
}

std::optional<TypingMistake> FindTypingMistakeNear(std::string_view text, int line) {
  constexpr size_t kLinesLookedAt = 3;
  std::vector<std::pair<int, std::string_view>> near;
  for (int number = 1; number <= line && !text.empty(); ++number) {
    const std::string_view one = TakeTo(text, "\n");
    if (Trimmed(one).empty() || Trimmed(one).starts_with('#')) continue;
    if (near.size() == kLinesLookedAt) near.erase(near.begin());
    near.emplace_back(number, one);
  }
  for (const auto& [number, one] : near) {
    auto mistake = TypingMistakeInLine(one);
    if (!mistake) continue;
    mistake->line = number;
    return mistake;
  }
  return std::nullopt;
}

std::string_view HiddenCharacter(std::string_view text) {
  static constexpr std::pair<std::string_view, std::string_view> kHidden[] = {
      {"\u00a0", "a no-break space (U+00A0)"},   {"\u202f", "a narrow no-break space (U+202F)"},
      {"\u2009", "a thin space (U+2009)"},       {"\u3000", "a wide space (U+3000)"},
      {"\u200b", "a zero-width space (U+200B)"}, {"\u00ad", "a soft hyphen (U+00AD)"},
      {"\ufeff", "a byte order mark (U+FEFF)"}};
  for (const auto& [bytes, name] : kHidden) {
    if (text.starts_with(bytes)) return name;
  }
  return {};
}

}  // namespace core
}  // namespace cmapsim
