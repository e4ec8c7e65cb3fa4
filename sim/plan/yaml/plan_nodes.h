// Reads the nodes of a plan's YAML: numbers, durations, keys, maps of known fields.
//
//   const FieldMap fields(node, {"nth", "steps"}, "a reaction");
//   if (const YamlNode* nth = fields["nth"]) reaction.nth = ReadNumber<int64_t>(*nth, 0);
//
// Each function throws a Mistake if its node is not what it expects. The readers of a plan are
// nested too deep to return errors through all of them. Whoever calls them must catch the Mistake,
// as ParsePlan and ParseClusterPlan (conformance/cluster) do.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace plan {

// The exception for an error in a plan's text.
struct Mistake {
  int line;
  int column;
  std::string message;
};

// Throws a Mistake at the node's position.
[[noreturn]] void Fail(const YamlNode& node, std::string message);
// Throws a Mistake: the node's word is not one of `known`. The message suggests the nearest one.
[[noreturn]] void FailUnknown(const YamlNode& node, std::string_view what, std::string_view word,
                              std::span<const std::string_view> known);
// Throws a Mistake: the node is not what `expected` describes.
[[noreturn]] void FailExpected(const YamlNode& node, std::string_view expected);

[[nodiscard]] inline bool IsNull(const YamlNode& node) {
  return node.kind == YamlNode::Kind::kNull;
}

[[nodiscard]] std::string_view ReadScalar(const YamlNode& node, std::string_view expected);
[[nodiscard]] const std::vector<YamlNode>& ReadList(const YamlNode& node,
                                                    std::string_view expected);

[[nodiscard]] bool ReadBool(const YamlNode& node);
[[nodiscard]] Nanos ReadDuration(const YamlNode& node);
// Reads the name of a CMAP key, and resolves its \xNN escapes.
[[nodiscard]] std::string ReadKey(const YamlNode& node);
// Reads the name of an initial key. Unlike ReadKey, it accepts only names that corosync can hold.
[[nodiscard]] std::string ReadFirstKeyName(const YamlNode& node, size_t shortest = 3);
// Throws a Mistake at `node` if corosync cannot hold this value of an initial key.
void CheckFirstValue(const YamlNode& node, const Value& value);

// Parses a decimal number, or a hexadecimal one behind 0x.
template <typename T>
[[nodiscard]] std::optional<T> ParseAnyNumber(std::string_view text) {
  if (!text.starts_with("0x")) return ParseNumber<T>(text);
  const auto number = ParseNumber<uint64_t>(text.substr(2), 16);
  if (!number || !std::in_range<T>(*number)) return std::nullopt;
  return static_cast<T>(*number);
}

template <typename T>
[[nodiscard]] T ReadNumber(const YamlNode& node, T least = std::numeric_limits<T>::min(),
                           T greatest = std::numeric_limits<T>::max()) {
  const auto expected = [&] {
    return "a number from " + std::to_string(least) + " to " + std::to_string(greatest);
  };
  if (node.kind != YamlNode::Kind::kScalar) FailExpected(node, expected());
  const auto number = ParseAnyNumber<T>(node.text);
  if (!number || *number < least || *number > greatest) FailExpected(node, expected());
  return *number;
}

// Looks up the fields of a YAML map. The map may have only those of `names`, each at most once.
class FieldMap {
 public:
  FieldMap(const YamlNode& map, std::span<const std::string_view> names, std::string_view what);

  // The value of a field; nullptr if the map has no such field.
  [[nodiscard]] const YamlNode* operator[](std::string_view name) const;
  // The value of a field that must be there, or the node of its name.
  [[nodiscard]] const YamlNode& Needed(std::string_view name) const;
  [[nodiscard]] const YamlNode& Name(std::string_view name) const { return *(&Needed(name) - 1); }

 private:
  void Add(size_t at, std::span<const std::string_view> names);

  const YamlNode& map_;
  std::vector<size_t> found_;  // where the names of the fields are among the map's children
};

}  // namespace plan
}  // namespace cmapsim
