// The part of YAML that plans use, as a tree of nodes with their lines and columns.
//
//   auto root = ReadYaml("seed: 7\n", "a.yaml", kMaxDepth);
//   root->children[0].text == "seed"; root->children[1].line == 1
//   ReadYaml("{", "a.yaml", kMaxDepth).error() ==
//       "a.yaml:1:1: invalid YAML: a { before this place is not closed; ..."
//
// The text is one document of maps, lists and scalars, in an encoding that DecodeText reads.
// Anchors, aliases and tags are refused: plans do not need them, and a short text with aliases can
// expand without end.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace cmapsim {
inline namespace core {

struct YamlNode {
  enum class Kind { kNull, kScalar, kList, kMap };
  Kind kind = Kind::kNull;
  int line = 1;                    // from 1
  int column = 1;                  // from 1, in bytes
  std::string text;                // of a scalar; of a null "null", unless nothing stands there
  std::vector<YamlNode> children;  // of a list; of a map: key, value, key, value, ...
};

// Parses `text` and returns its root. Lists and maps may nest up to `max_depth` deep. The project's
// own lists of records need four levels. An error is one line: file:line:column: what.
[[nodiscard]] tl::expected<YamlNode, std::string> ReadYaml(std::string_view text,
                                                           std::string_view file_name,
                                                           size_t max_depth = 4);

// "file:line:column: message" for a mistake in `text`. If FindTypingMistakeNear finds a cause
// there, the result has this cause instead.
[[nodiscard]] std::string AtCause(std::string_view text, std::string_view file_name, int line,
                                  int column, std::string_view message);

// "file:line:column: message"
[[nodiscard]] std::string AtPlace(std::string_view file_name, int line, int column,
                                  std::string_view message);

}  // namespace core
}  // namespace cmapsim
