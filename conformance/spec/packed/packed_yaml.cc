#include "conformance/spec/packed/packed_yaml.h"

#include <array>
#include <charconv>

namespace cmapsim {
inline namespace spec {
namespace {

YamlNode TakePackedNode(std::string_view& rest) {
  std::array<size_t, 5> numbers = {};
  for (size_t& number : numbers) {
    const char* const end = std::from_chars(rest.data(), rest.data() + rest.size(), number).ptr;
    rest.remove_prefix(static_cast<size_t>(end - rest.data()) + 1);
  }
  const auto [kind, line, column, children, size] = numbers;
  YamlNode node = {static_cast<YamlNode::Kind>(kind),
                   static_cast<int>(line),
                   static_cast<int>(column),
                   std::string(rest.substr(0, size)),
                   {}};
  rest.remove_prefix(size);
  node.children.reserve(children);
  for (size_t i = 0; i < children; ++i) node.children.push_back(TakePackedNode(rest));
  return node;
}

}  // namespace

std::string PackYaml(const YamlNode& root) {
  std::string packed;
  for (const size_t number : {static_cast<size_t>(root.kind), static_cast<size_t>(root.line),
                              static_cast<size_t>(root.column), root.children.size()})
    packed += std::to_string(number) + " ";
  packed += std::to_string(root.text.size()) + "\n" + root.text;
  for (const YamlNode& child : root.children) packed += PackYaml(child);
  return packed;
}

YamlNode UnpackYaml(std::string_view packed) { return TakePackedNode(packed); }

}  // namespace spec
}  // namespace cmapsim
