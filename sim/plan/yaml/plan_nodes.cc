#include "sim/plan/yaml/plan_nodes.h"

#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/plan/yaml/duration_problem.h"

namespace cmapsim {
inline namespace plan {
namespace {

constexpr std::string_view kDurationHelp =
    "a number and a unit (ns, us, ms, s, m, h or d), such as 250us";

constexpr std::string_view kKeyNameCharacters =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:";

// If nothing stands behind these fields, for example because their items are comments, they are as
// if they were not there.
constexpr std::string_view kMayBeEmpty[] = {"steps",      "faults",       "tasks",
                                            "added_keys", "removed_keys", "on_callback",
                                            "on_signal",  "deleted",      "switches"};
// These fields can only say null.
constexpr std::string_view kOnlyNull[] = {"output", "notify", "type"};

std::string DescribeInvalid(const YamlNode& node) {
  switch (node.kind) {
    case YamlNode::Kind::kNull:
      return "null is not allowed here";
    case YamlNode::Kind::kScalar:
      return "invalid value " + Quoted(node.text);
    case YamlNode::Kind::kList:
      return "a list is not allowed here";
    case YamlNode::Kind::kMap:
      return "a map is not allowed here";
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
  Fail(node, DescribeInvalid(node) + "; expected " + std::string(expected));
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
  if (!key)
    FailExpected(node,
                 "a key in which every backslash starts a \\xNN escape (write \\x5c for a literal "
                 "backslash)");
  if (key->find('\0') != key->npos) FailExpected(node, "a key without null bytes");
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
    Fail(node, "corosync does not accept the key name " + Quoted(key) + "; expected " +
                   std::to_string(shortest) + " to 255 characters from a-z A-Z 0-9 . _ - / :");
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
    if (value.bytes.find('\0') < size - 1 && size > 0) expected = "a string without null bytes";
  } else if (value.type != ValueType::kBinary && size != FixedValueSize(value.type)) {
    expected = "a size that matches its type";
  }
  if (expected != nullptr)
    Fail(node, std::string("corosync does not accept this value; expected ") + expected);
}

FieldMap::FieldMap(const YamlNode& map, std::span<const std::string_view> names,
                   std::string_view what)
    : map_(map) {
  if (map.kind != YamlNode::Kind::kMap) {
    FailExpected(map, std::string(what) + ", which is a map with the fields " + JoinWords(names));
  }
  for (size_t i = 0; i < map.children.size(); i += 2) Add(i, names);
}

void FieldMap::Add(size_t at, std::span<const std::string_view> names) {
  const YamlNode& name = map_.children[at];
  const YamlNode& value = map_.children[at + 1];
  const std::string_view word = ReadScalar(name, "a field name");
  const auto index = FindWord(word, names);
  if (const size_t colon = word.find(':'); !index && FindWord(word.substr(0, colon), names)) {
    Fail(name, "missing space after the colon in " + Quoted(word) + "; expected " +
                   Quoted(std::string(word).insert(colon + 1, " ")));
  }
  if (!index) FailUnknown(name, "field", word, names);
  if ((*this)[word] != nullptr) {
    Fail(name, "duplicate field " + Quoted(word));
  }
  if (IsNull(value) && value.text.empty() && !FindWord(word, kOnlyNull)) {
    if (FindWord(word, kMayBeEmpty)) return;
    Fail(name,
         "the field " + Quoted(word) + " has no value; add one, or write null for a null pointer");
  }
  found_.push_back(at);
}

const YamlNode* FieldMap::operator[](std::string_view name) const {
  for (const size_t at : found_) {
    if (map_.children[at].text == name) return &map_.children[at + 1];
  }
  return nullptr;
}

const YamlNode& FieldMap::Needed(std::string_view name) const {
  if (const YamlNode* value = (*this)[name]) return *value;
  Fail(map_, "missing field " + Quoted(name));
}

}  // namespace plan
}  // namespace cmapsim
