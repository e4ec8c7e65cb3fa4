#include "sim/plan/corosync/configuration_file.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace plan {
namespace {

constexpr char kFile[] =
    "# ours\r\ntotem {\r\n\ttoken : 3000\r\n interface {\n linknumber: 1\n mcastport: 7\n }\n}\n"
    "nodelist {\n node {\n name: a\n }\n node {\n name: b\n }\n}\ntotem {\n token: 4000\n}\n";

TEST(ConfigurationFile, SetsAKeyOnceInItsSection) {
  ConfigurationFile file(kFile);
  file.Set("totem.token", "5000");
  file.Set("totem.interface.1.mcastport", "8");
  file.Delete("nodelist.");
  EXPECT_EQ(file.Text(),
            "totem {\n  token: 5000\n  interface {\n    linknumber: 1\n    mcastport: 8\n  }\n}\n"
            "totem {\n}\n");
}

TEST(ConfigurationFile, MakesTheSectionsThatAKeyNeeds) {
  ConfigurationFile file("");
  file.Set("quorum.device.model", "net");
  file.Set("logging.logger_subsys.CMAP.debug", "on");
  EXPECT_EQ(file.Text(),
            "quorum {\n  device {\n    model: net\n  }\n}\n"
            "logging {\n  logger_subsys {\n    subsys: CMAP\n    debug: on\n  }\n}\n");
}

TEST(ConfigurationFile, KeepsThePlacesOfNodesWhileItIsEdited) {
  ConfigurationFile file(kFile);
  file.Delete("nodelist.node.0.");
  file.Set("nodelist.node.1.nodeid", "2");
  file.Set("nodelist.node.2.name", "c");
  const auto nodes = ConfigurationFile(file.Text()).Nodes();
  using Settings = decltype(nodes[0].settings);
  ASSERT_EQ(nodes.size(), 2U);
  EXPECT_EQ(nodes[0].settings, (Settings{{"name", "b"}, {"nodeid", "2"}}));
  EXPECT_EQ(nodes[1].settings, (Settings{{"name", "c"}}));
}

TEST(WithSections, RemovesEachLineOfASettingAndKeepsTheOthersInPlace) {
  const std::string link = "totem {\ninterface {\nlinknumber: 1\nttl: ";
  const std::string file =
      WithSections("# a\ntotem {\ntoken: 1\njoin: 2\ninterface {\nlinknumber: 0\nttl: 3\n}\n}\n",
                   "totem {\ntoken: 4\n}\n" + link + "5\n}\n}\n");
  const std::string fewer = WithSections(file, "totem {\ntoken: null\n}\n" + link + "null\n}\n}\n");
  EXPECT_EQ(ConfigurationFile(file).Keys().at("totem.token"), "4");
  EXPECT_EQ(ConfigurationFile(fewer).Keys(),
            (std::map<std::string, std::string>{{"totem.join", "2"},
                                                {"totem.interface.0.linknumber", "0"},
                                                {"totem.interface.0.ttl", "3"},
                                                {"totem.interface.1.linknumber", "1"}}));
  EXPECT_TRUE(fewer.starts_with("# a\ntotem {\n\njoin: 2\n"));
}

TEST(WithSections, RemovesAWholeSectionAndOnlyWhatCameBefore) {
  const auto keys =
      ConfigurationFile(
          WithSections("totem {\ntoken: 1\ninterface {\nlinknumber: 01\nttl: 3\n}\n}\n",
                       "totem {\ninterface: null\ntoken: null\ntoken: 5\n}\n"))
          .Keys();
  EXPECT_EQ(keys, (std::map<std::string, std::string>{{"totem.token", "5"}}));
  EXPECT_TRUE(ConfigurationFile("totem {\ninterface {\nlinknumber: 01\nttl: 3\n}\n}\n")
                  .Keys()
                  .contains("totem.interface.1.ttl"));
}

TEST(ConfigurationFile, KeepsLineNumbers) {
  const ConfigurationFile file(kFile);
  EXPECT_EQ(file.settings().at(2).key, "totem.interface.mcastport");
  EXPECT_EQ(file.settings().at(2).line, 6);
  EXPECT_EQ(file.Nodes().at(1).first_line, 13);
  EXPECT_EQ(file.Nodes().at(1).last_line, 15);
  EXPECT_EQ(file.Keys().at("totem.token"), "4000");
}

TEST(ConfigurationFile, RefusesAFileBeyondItsLimits) {
  std::string nested;
  for (int i = 0; i < 16; ++i) nested = "a {\n" + nested + "}\n";
  EXPECT_TRUE(ConfigurationFile::Check(nested));
  nested.clear();
  for (int i = 0; i < 200'000; ++i) nested += "a {\n";
  EXPECT_TRUE(ConfigurationFile::Check(nested).error().starts_with("line 17 is nested too"));
  EXPECT_FALSE(ConfigurationFile::Check(std::string(300, 'a') + " {\n}\n"));
  EXPECT_TRUE(ConfigurationFile::Check(std::string(1 << 20, '\n')));
  EXPECT_FALSE(ConfigurationFile::Check(std::string((1 << 20) + 1, '\n')));
}

TEST(ConfigurationFile, NamesTheLineOfAMistake) {
  EXPECT_TRUE(ConfigurationFile::Check("# {\r\ntotem {\r\n\ttoken: 1\r\n}"));
  const std::pair<std::string, std::string> mistakes[] = {
      {"\ntotem {\nnodelist {\n}\n", "line 2 opens a section that is never closed"},
      {"totem {\n}\n}\n", "line 3 has an unmatched `}`"},
      {"nodelist { # id: 1\n}\n", "line 1 is \"nodelist { # id: 1\"; expected `section {`"},
      {"totem\n{\n}\n", "line 1 is \"totem\""}};
  for (const auto& [text, message] : mistakes) {
    const auto checked = ConfigurationFile::Check(text);
    EXPECT_TRUE(!checked && checked.error().starts_with(message)) << text;
  }
}

TEST(ConfigurationFile, HasOnlyIntegersAndLines) {
  EXPECT_EQ(SettingOf(Value::Integer(ValueType::kUInt32, 7)), "7");
  EXPECT_EQ(SettingOf({ValueType::kString, "a b"}), "a b");
  EXPECT_EQ(SettingOf({ValueType::kString, "a\ntoken: 1"}), std::nullopt);
  EXPECT_EQ(SettingOf({ValueType::kBinary, "a"}), std::nullopt);
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
