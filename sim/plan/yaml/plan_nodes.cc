#include "sim/plan/yaml/plan_nodes.h"

#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/plan/yaml/duration_problem.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr std::string_view kDurationHelp = "a number and one of ns us ms s m h d, such as 250us";

constexpr std::string_view kKeyNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:";

// If nothing stands behind these fields, for example because their items are comments, they are as
// if they were not there.
constexpr std::string_view kMayBeEmpty[] = {"steps",       "faults",    "tasks",   "added_keys",
                                            "on_callback", "on_signal", "deleted", "switches"};
// These fields can only say null.
constexpr std::string_view kOnlyNull[] = {"output", "notify", "type"};

std::string Describe(const YamlNode& node) {
  switch (node.kind) {
    case YamlNode::Kind::kNull:
      return "null";
    case YamlNode::Kind::kScalar:
      return Quoted(node.text);
    case YamlNode::Kind::kList:
      return "a list";
    case YamlNode::Kind::kMap:
      return "a map";
  }
  return {};
}

}  // namespace

void Fail(const YamlNode& node, std::string message) {
  throw Mistake{node.line, node.column, std::move(message)};
}

void FailUnknown(const YamlNode& node, std::string_view what, std::string_view word,
                 std::span<const std::string_view> known) {
  Fail(node, "unknown " + std::string(what) + " " + Quoted(word) + "; " + Suggestion(word, known));
}

void FailExpected(const YamlNode& node, std::string_view expected) {
  Fail(node, Describe(node) + " is out of place; expected " + std::string(expected));
}

std::string_view ReadScalar(const YamlNode& node, std::string_view expected) {
  if (node.kind != YamlNode::Kind::kScalar) FailExpected(node, expected);
  return node.text;
}

const std::vector<YamlNode>& ReadList(const YamlNode& node, std::string_view expected) {
  if (node.kind != YamlNode::Kind::kList) FailExpected(node, expected);
  return node.children;
}

bool ReadBool(const YamlNode& node) {
  constexpr std::string_view kExpected = "true or false";
  const auto truth = ParseTruth(ReadScalar(node, kExpected));
  if (!truth) FailExpected(node, kExpected);
  return *truth;
}

Nanos ReadDuration(const YamlNode& node) {
  const std::string_view text = ReadScalar(node, kDurationHelp);
  const auto duration_ns = ParseDuration(text);
  if (!duration_ns) Fail(node, Quoted(text) + " " + DurationProblem(text));
  return *duration_ns;
}

std::string ReadKey(const YamlNode& node) {
  auto key = Unescape(ReadScalar(node, "a key"));
  if (!key) FailExpected(node, "a key whose backslashes begin \\xNN (\\x5c is a backslash)");
  if (key->find('\0') != key->npos) FailExpected(node, "a key without zero bytes");
  if (key->size() > kMaxKeySize) {
    FailExpected(node, "a key of at most " + std::to_string(kMaxKeySize) + " bytes");
  }
  return *std::move(key);
}

std::string ReadFirstKeyName(const YamlNode& node, size_t shortest) {
  constexpr size_t kLongest = 255;
  std::string key = ReadKey(node);
  if (key.size() < shortest || key.size() > kLongest ||
      key.find_first_not_of(kKeyNameCharacters) != key.npos) {
    Fail(node, "corosync cannot hold a key with the name " + Quoted(key) +
                   "; expected 3 to 255 of the characters a-z A-Z 0-9 . _ - / :");
  }
  return key;
}

void CheckFirstValue(const YamlNode& node, const Value& value) {
  constexpr size_t kLongest = 16384;
  const size_t size = value.bytes.size();
  const char* expected = nullptr;
  if (size > kLongest) {
    expected = "at most 16384 bytes";
  } else if (value.type == ValueType::kString) {
    if (value.bytes.find('\0') < size - 1 && size > 0) expected = "a string without zero bytes";
  } else if (value.type != ValueType::kBinary && size != FixedValueSize(value.type)) {
    expected = "as many bytes as its type has";
  }
  if (expected != nullptr)
    Fail(node, std::string("corosync cannot hold this value; expected ") + expected);
}

Fields::Fields(const YamlNode& map, std::span<const std::string_view> names, std::string_view what)
    : map_(map), names_(names), found_(names.size()) {
  if (map.kind != YamlNode::Kind::kMap) {
    FailExpected(map, std::string(what) + ", a map of " + JoinWords(names));
  }
  for (size_t i = 0; i < map.children.size(); i += 2) Add(map.children[i], map.children[i + 1]);
}

void Fields::Add(const YamlNode& name, const YamlNode& value) {
  const std::string_view word = ReadScalar(name, "the name of a field");
  const auto index = FindWord(word, names_);
  if (const size_t colon = word.find(':'); !index && FindWord(word.substr(0, colon), names_)) {
    Fail(name, Quoted(word) + " lacks a blank after its colon; expected " +
                   Quoted(std::string(word).insert(colon + 1, " ")));
  }
  if (!index) FailUnknown(name, "field", word, names_);
  if (Name(*index) != nullptr) {
    Fail(name, "the field " + Quoted(word) + " stands here twice; expected it once");
  }
  if (IsNull(value) && value.text.empty() && !FindWord(word, kOnlyNull)) {
    if (FindWord(word, kMayBeEmpty)) return;
    Fail(name, "there is nothing after the field " + Quoted(word) +
                   "; expected its value, or null if NULL is meant");
  }
  found_[*index] = {&name, &value};
}

const YamlNode& Fields::Needed(size_t index) const {
  if (Value(index) == nullptr) {
    Fail(map_, "the field " + Quoted(names_[index]) + " is missing; expected it in this map");
  }
  return *Value(index);
}

}  // namespace plan
}  // namespace cmapsim
