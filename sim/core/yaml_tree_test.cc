#include "sim/core/yaml_tree.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace core {
namespace {

std::string ErrorOf(std::string_view text) {
  const auto root = ReadYaml(text, "a.yaml", 4);
  return root ? "no error" : root.error();
}

TEST(YamlTree, DistinguishesNullFromTheWordNull) {
  const auto root = ReadYaml("[null, ~, 'null', \"~\", '']", "a.yaml", 4);
  ASSERT_TRUE(root) << root.error();
  EXPECT_EQ(root->children[0].kind, YamlNode::Kind::kNull);
  EXPECT_EQ(root->children[1].kind, YamlNode::Kind::kNull);
  for (size_t i = 2; i < 5; ++i) EXPECT_EQ(root->children[i].kind, YamlNode::Kind::kScalar);
  EXPECT_EQ(root->children[2].text, "null");
}

TEST(YamlTree, SyntaxErrorsAreOneLineWithTheirPlace) {
  EXPECT_EQ(ErrorOf("{"),
            "a.yaml:1:1: invalid YAML: a { before this place is not closed; add the missing } or a "
            "comma between fields");
  EXPECT_EQ(ErrorOf("a: b\n c: d\n").substr(0, 12), "a.yaml:2:3: ");
  EXPECT_EQ(ErrorOf("a: \"b").find('\n'), std::string::npos);
}

TEST(YamlTree, LimitsTheDepthOfNesting) {
  EXPECT_EQ(ErrorOf("[[[[1]]]]"), "no error");
  EXPECT_EQ(ErrorOf("[[[[[1]]]]]"),
            "a.yaml:1:5: lists and maps are nested too deeply; expected at most 4 levels");
  EXPECT_NE(ErrorOf(std::string(100'000, '[')), "no error");
  EXPECT_NE(ErrorOf(std::string(100'000, '{')), "no error");
}

TEST(YamlTree, RefusesAnchorsAliasesAndTags) {
  EXPECT_EQ(
      ErrorOf("[&a 1, *a]"),
      "a.yaml:1:2: YAML anchors are not supported; a string that starts with & must be quoted");
  EXPECT_NE(ErrorOf("[*a]"), "no error");
  EXPECT_EQ(ErrorOf("!!binary aaaa"),
            "a.yaml:1:1: YAML tags are not supported; a string that starts with ! must be quoted");
}

TEST(YamlTree, RequiresExactlyOneDocument) {
  EXPECT_EQ(ErrorOf(""), "a.yaml:1:1: the input is empty; expected fields of the form name: value");
  EXPECT_EQ(ErrorOf("# nothing\n"),
            "a.yaml:1:1: the input is empty; expected fields of the form name: value");
  EXPECT_EQ(ErrorOf("a: 1\n---\na: 2\n"),
            "a.yaml:3:1: unexpected second YAML document; a file may contain only one");
  EXPECT_EQ(ErrorOf("--- \na: 1\n"), "no error");
}

// yaml-cpp 0.7 reads \x04 as the end of the text. Without this check, the rest would be lost
// without an error.
TEST(YamlTree, RefusesControlCharacters) {
  EXPECT_EQ(ErrorOf("a: 1\nb: \x04 2\n"),
            "a.yaml:2:4: unexpected control character; write it as \\xNN");
  EXPECT_NE(ErrorOf(std::string_view("a: \0", 4)), "no error");
  EXPECT_EQ(ErrorOf("a:\t1\r\nb: 2\r\n"), "no error");
}

TEST(YamlTree, ReadsOtherEncodingsOrNamesThem) {
  EXPECT_EQ(ReadYaml(std::string_view("\xff\xfex\0", 4), "a.yaml")->text, "x");
  EXPECT_EQ(ReadYaml("\xef\xbb\xbfx", "a.yaml")->text, "x");
  EXPECT_TRUE(ErrorOf("\xff\xfex").starts_with("a.yaml:1:1: the input is UTF-16"));
  EXPECT_TRUE(ErrorOf("a: K\xf6ln").starts_with("a.yaml:1:4: this string contains the byte \\xf6"));
}

TEST(YamlTree, NamesTheCodeFenceOfMarkdown) {
  EXPECT_TRUE(ErrorOf("```yaml\na: 1\n```\n").ends_with("Markdown code fence"));
}

TEST(YamlTree, RefusesAnEscapeThatWouldBeTwoBytes) {
  EXPECT_NE(ErrorOf("a: \"x\\xffy\""), "no error");
  EXPECT_NE(ErrorOf("a: \"\\\\\\x80\""), "no error");
  EXPECT_EQ(ErrorOf("a: \"\\x7f\""), "no error");
  EXPECT_EQ(ErrorOf("a: \"\\\\xff\""), "no error");
  EXPECT_EQ(ErrorOf("a: '\\xff'"), "no error");
  EXPECT_EQ(ErrorOf("a: \\xff"), "no error");
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
