#include "sim/plan/yaml/key_listing.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "sim/core/files/encoding.h"
#include "sim/core/text.h"
#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace plan {
namespace {

// "totem.token (u32) = 3000", or "app.blob (bin)"
struct ListedKey {
  std::string_view key;
  ValueType type;
  std::optional<std::string_view> payload;
};

// ReadCmapctlLine shortens values for messages, so only the type is taken from it.
std::optional<ListedKey> SplitListedKey(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  const std::string_view key = TakeTo(line, " ");
  const std::string name(TakeTo(line, " "));
  const auto pasted = name.starts_with('(') ? ReadCmapctlLine("key " + name + " =") : std::nullopt;
  if (!pasted) return std::nullopt;
  const ValueType type =
      *ParseValueType(pasted->value.substr(0, pasted->value.find_first_of(":!")));
  if (type == ValueType::kBinary && Trimmed(line).empty()) return ListedKey{key, type, {}};
  // An editor may have removed the blank before an empty value.
  const std::string_view sign = TakeTo(line, " ");
  if (sign.size() != 1 || sign.front() != '=') return std::nullopt;
  return ListedKey{key, type, line};
}

std::vector<std::string> LinesOfListing(std::string_view text) {
  std::vector<std::string> lines;
  const std::string decoded = DecodeText(text).value_or("");
  for (std::string_view rest = decoded; !rest.empty();) {
    std::string_view line = TakeTo(rest, "\n");
    lines.emplace_back(TakeTo(line, "\r"));
  }
  return lines;
}

// Whether the line is empty, a comment, or a shell's prompt with or without the command. Below a
// string, a line that ends in > may be the rest of its markup, so only "me@east:~>" is a prompt.
bool IsAroundListing(std::string_view line, bool follows_string) {
  line = Trimmed(line);
  const auto has = [line](std::string_view part) { return line.find(part) != line.npos; };
  if (line.empty() || line.starts_with('#')) return true;
  if (follows_string && line.ends_with('>')) return has("@") && !has("<");
  return has("corosync-cmapctl") || std::string_view("#$%>").find(line.back()) != line.npos;
}

// corosync-cmapctl -b prints a backslash twice, and other bytes as \xNN. Where char is signed, a
// byte from 0x80 on has six further digits F.
std::optional<Value> ListedBytes(std::string_view text) {
  std::string bytes;
  while (!text.empty()) {
    constexpr std::string_view kNegative = "\\xFFFFFF";
    if (!text.starts_with('\\') || text.starts_with("\\\\")) {
      bytes += text.front();
      text.remove_prefix(text.starts_with('\\') ? 2 : 1);
      continue;
    }
    const size_t digits = text.starts_with(kNegative) ? kNegative.size() : 2;
    const auto byte = text.starts_with("\\x") ? ParseHex(text.substr(digits, 2)) : std::nullopt;
    if (!byte || byte->empty()) return std::nullopt;
    bytes += *byte;
    text.remove_prefix(digits + 2);
  }
  return Value::Binary(bytes);
}

template <typename Number>
std::optional<Value> ListedFraction(ValueType type, std::string_view text) {
  Number number = 0;
  const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc{} || rest != text.data() + text.size()) return std::nullopt;
  return Value{type, std::string(reinterpret_cast<const char*>(&number), sizeof number)};
}

std::optional<Value> ListedValue(ValueType type, std::string_view payload) {
  if (type == ValueType::kString) return Value::String(payload);
  if (type == ValueType::kBinary) return ListedBytes(payload);
  if (type == ValueType::kFloat) return ListedFraction<float>(type, Trimmed(payload));
  if (type == ValueType::kDouble) return ListedFraction<double>(type, Trimmed(payload));
  return ParseValue(std::string(ValueTypeName(type)).append(":").append(Trimmed(payload)));
}

}  // namespace

bool IsKeyListing(std::string_view text) {
  const auto is_key = [](const std::string& line) { return SplitListedKey(line).has_value(); };
  const auto begins_plan = [&is_key](const std::string& line) {
    constexpr std::string_view kFormat[] = {"cmapsim", "1"};
    const std::vector<std::string> words = SplitWords(line, " \t\"'{},:");
    return !is_key(line) && std::search(words.begin(), words.end(), std::begin(kFormat),
                                        std::end(kFormat)) != words.end();
  };
  const std::vector<std::string> lines = LinesOfListing(text);
  return std::ranges::any_of(lines, is_key) && std::ranges::none_of(lines, begins_plan);
}

Plan ReadKeyListing(std::string_view text) {
  Plan plan;
  std::vector<FirstKey>& keys = plan.keys.emplace();
  std::map<std::string, std::pair<int, Value>> earlier;  // the line and the value of each key
  YamlNode place = {.kind = YamlNode::Kind::kScalar, .line = 0, .text = {}, .children = {}};
  bool follows_string = false;
  for (const std::string& line : LinesOfListing(text)) {
    ++place.line;
    const auto listed = SplitListedKey(line);
    if (listed) follows_string = listed->type == ValueType::kString;
    if (listed ? !listed->payload : IsAroundListing(line, follows_string)) continue;
    if (!listed) {
      Fail(place, Quoted(line) +
                      " is not a line of corosync-cmapctl output; expected KEY (TYPE) = VALUE" +
                      (follows_string ? " (a listing cannot contain multi-line strings)" : ""));
    }
    place.text = listed->key;
    const std::string key = ReadFirstKeyName(place, 1);
    const auto value = ListedValue(listed->type, *listed->payload);
    if (!value) {
      Fail(place, "invalid value for " + key + "; expected a value of type " +
                      std::string(ValueTypeName(listed->type)) +
                      ", as printed by corosync-cmapctl");
    }
    CheckFirstValue(place, *value);
    const auto [first, is_new] = earlier.try_emplace(key, place.line, *value);
    if (is_new) keys.push_back({.key = key, .value = *value, .map = MapOfKey(key)});
    if (first->second.second == *value) continue;
    Fail(place, "duplicate key " + Quoted(key) + ", first defined on line " +
                    std::to_string(first->second.first));
  }
  ProtectKeysOfCorosync(plan);
  return plan;
}

std::vector<std::string> NotesOnKeyListing(std::string_view text, std::string_view file_name) {
  std::vector<std::string> notes;
  if (!IsKeyListing(text)) return notes;
  int number = 0;
  for (const std::string& line : LinesOfListing(text)) {
    ++number;
    const auto listed = SplitListedKey(line);
    if (!listed || listed->payload) continue;
    notes.push_back(AtPlace(file_name, number, 1,
                            std::string(listed->key) +
                                " is ignored, because its binary value is not in the listing; "
                                "run corosync-cmapctl with -b to include binary values"));
  }
  return notes;
}

}  // namespace plan
}  // namespace cmapsim
