// A YAML tree as a text that is read some fifty times as fast as YAML. The build packs the clauses
// and corosync's expectations, which every check needs at its start.
//
//   const std::string packed = PackYaml(*ReadYaml(text, name));   // in the build
//   const YamlNode root = UnpackYaml(packed);
//
// Each node is a line "KIND LINE COLUMN CHILDREN SIZE", followed by its text and its children.
#pragma once

#include <string>
#include <string_view>

#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace spec {

// The deepest nesting of lists and maps in a packed file: that of the rows of a clause.
inline constexpr size_t kDepthOfRows = 6;

[[nodiscard]] std::string PackYaml(const YamlNode& root);
// `packed` must be a result of PackYaml.
[[nodiscard]] YamlNode UnpackYaml(std::string_view packed);

}  // namespace spec
}  // namespace cmapsim
