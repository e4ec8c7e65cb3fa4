// pack_yaml FILE...: prints a packed map (packed_yaml.h) from the name of each file to its tree.
#include <iostream>

#include "conformance/spec/packed/packed_yaml.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"

int main(int argc, char** argv) {
  using cmapsim::YamlNode;
  YamlNode files;
  files.kind = YamlNode::Kind::kMap;
  for (int i = 1; i < argc; ++i) {
    auto root =
        cmapsim::ReadYaml(cmapsim::ReadWhole(argv[i]).value_or(""), argv[i], cmapsim::kDepthOfRows);
    if (!root) {
      std::cerr << root.error() << "\n";
      return 1;
    }
    YamlNode& name = files.children.emplace_back();
    name.kind = YamlNode::Kind::kScalar;
    name.text = cmapsim::BaseNameOf(argv[i]);
    files.children.push_back(std::move(*root));
  }
  return std::cout << cmapsim::PackYaml(files) << std::flush ? 0 : 1;
}
