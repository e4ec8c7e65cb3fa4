#include "conformance/cluster/plan/corosync_2.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// A semicolon ends a line. Empty: the file stays as it is.
std::map<std::string, std::string> KeysOfEquivalent(std::string text) {
  std::ranges::replace(text, ';', '\n');
  return ConfigurationFile(AsCorosync3(text, {"a", "b"}).value_or("")).Keys();
}

constexpr char kTwoRings[] =
    "nodelist {;node {;ring0_addr: 10.0.0.1;ring1_addr: 10.1.0.1;};"
    "node {;ring0_addr: 10.0.0.2;ring1_addr: 10.1.0.2;};}";

TEST(Corosync2, GetsALinkForEachRingAndKeepsItsToken) {
  auto keys = KeysOfEquivalent(
      std::string("totem {;transport: udpu;rrp_mode: active;interface {;ringnumber: 1;};};") +
      kTwoRings);
  EXPECT_EQ(keys["totem.transport"] + " " + keys["totem.link_mode"] + " " + keys["totem.token"],
            "knet active 1000");
  EXPECT_EQ(keys["nodelist.node.1.name"] + keys["nodelist.node.1.nodeid"], "b2");
  EXPECT_FALSE(keys.contains("totem.interface.1.ringnumber"));
}

TEST(Corosync2, GetsANodelistFromItsMembers) {
  auto keys = KeysOfEquivalent(
      "totem {;token: 5000;transport: udpu;interface {;member {;memberaddr: 10.0.0.7;};"
      "member {;memberaddr: 10.0.0.8;};ringnumber: 0;};}");
  EXPECT_EQ(keys["nodelist.node.1.ring0_addr"] + " " + keys["totem.token"], "10.0.0.8 5000");
}

TEST(Corosync2, KeepsTheOrderOfItsIds) {
  auto keys = KeysOfEquivalent(
      "totem {;secauth: on;};quorum {;auto_tie_breaker_node: 167772172;};"
      "nodelist {;node {;ring0_addr: 10.0.0.12;};node {;ring0_addr: 10.0.0.11;};}");
  EXPECT_EQ(keys["nodelist.node.0.nodeid"] + keys["quorum.auto_tie_breaker_node"], "22");
}

TEST(Corosync2, GetsAnEncryptionThatCorosync3Accepts) {
  const auto of = [](const std::string& lines) {
    auto keys =
        KeysOfEquivalent("totem {;" + lines + ";};nodelist {;node {;ring0_addr: a;nodeid: 1;};}");
    return keys["totem.transport"] + " " + keys["totem.crypto_cipher"] + " " +
           keys["totem.crypto_hash"];
  };
  EXPECT_EQ(of("crypto_cipher: aes128"), "knet aes128 sha1");
  EXPECT_EQ(of("crypto_cipher: 3des;crypto_hash: md5"), "knet aes256 md5");
  EXPECT_EQ(of("transport: udpu;secauth: on;crypto_cipher: none"), "knet none ");
  EXPECT_EQ(of("secauth: on;crypto_cipher: aes128"), "  ");
}

TEST(Corosync2, NamesTheTokenOfAFileThatBothVersionsRead) {
  const std::string rest = "}\nnodelist {\nnode {\nring0_addr: a\nnodeid: 1\n}\n}\n";
  EXPECT_TRUE(NoteOnCorosync2("totem {\ntransport: udpu\n" + rest).starts_with("may be"));
  EXPECT_EQ(NoteOnCorosync2("totem {\ntransport: udpu\ntoken: 5000\n" + rest), "");
}

TEST(Corosync2, NamesTheOldTokenOnlyIfTheFileHasNone) {
  const std::string rest = "crypto_cipher: 3des\n}\nnodelist {\nnode {\nring0_addr: a\n}\n}\n";
  EXPECT_NE(NoteOnCorosync2("totem {\n" + rest).find("token"), std::string::npos);
  EXPECT_EQ(NoteOnCorosync2("totem {\ntoken: 5000\n" + rest).find("token"), std::string::npos);
}

TEST(Corosync2, LeavesAloneWhatCorosync3ReadsOrNothingCanRun) {
  const std::string node = "nodelist {;node {;ring0_addr: 10.0.0.1;};}";
  EXPECT_TRUE(KeysOfEquivalent("totem {;transport: udpu;};" + node).empty());
  EXPECT_FALSE(KeysOfEquivalent("totem {;transport: udpu;secauth: on;};" + node).empty());
  EXPECT_TRUE(KeysOfEquivalent(std::string("totem {;link_mode: passive;};") + kTwoRings).empty());
  EXPECT_TRUE(KeysOfEquivalent("totem {;interface {;mcastaddr: 239.1.1.1;};}").empty());
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
