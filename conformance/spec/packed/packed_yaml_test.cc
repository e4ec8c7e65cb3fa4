#include "conformance/spec/packed/packed_yaml.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace spec {
namespace {

TEST(PackedYamlTest, KeepsKindsPlacesAndTextsThatLookLikeItsOwnLines) {
  const auto read = ReadYaml("a: [\"1 2 3 4 5\\n6\", '', {}]\nb:\n", "a.yaml");
  ASSERT_TRUE(read.has_value()) << read.error();
  const YamlNode root = UnpackYaml(PackYaml(*read));
  ASSERT_EQ(root.children.size(), 4U);
  const YamlNode& list = root.children[1];
  EXPECT_EQ(list.kind, YamlNode::Kind::kList);
  ASSERT_EQ(list.children.size(), 3U);
  EXPECT_EQ(list.children[0].text, "1 2 3 4 5\n6");
  EXPECT_EQ(list.children[0].column, 5);
  EXPECT_EQ(list.children[1].kind, YamlNode::Kind::kScalar);
  EXPECT_EQ(list.children[2].kind, YamlNode::Kind::kMap);
  EXPECT_EQ(root.children[2].line, 2);
  EXPECT_EQ(root.children[3].kind, YamlNode::Kind::kNull);
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
