#include "conformance/cluster/plan/cluster_files.h"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "conformance/cluster/plan/plan_text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Members = std::map<std::string, std::string>;

std::string ReportWith(const Members& members) {
  static int number = 0;
  const std::filesystem::path root = ::testing::TempDir() + "report-" + std::to_string(++number);
  for (const auto& [member, text] : members) {
    std::filesystem::create_directories((root / member).parent_path());
    std::ofstream(root / member) << text;
  }
  return root;
}

std::string ChosenText(const Members& members, ClusterFileKind kind = ClusterFileKind::kCib) {
  const auto text = ReadClusterFile(ReportWith(members), kind);
  if (text) return *text;
  const size_t begin = text.error().find(' ') + 1;
  return text.error().substr(begin, text.error().find(';') - begin);
}

TEST(ClusterFiles, AreNamedWithTheirMember) {
  const std::string report = ReportWith({{"a\33/cib.xml", "<cib/>"}});
  EXPECT_EQ(NameOfClusterFile(report, ClusterFileKind::kCib), report + "/a?/cib.xml");
  EXPECT_EQ(NameOfClusterFile("plain.xml", ClusterFileKind::kCib), "plain.xml");
}

TEST(ClusterFiles, PreferTheLiveCibAndTheUsualPath) {
  const std::string disk = "var/lib/pacemaker/cib/cib.xml";
  const std::string live = "sos_commands/pacemaker/crm_report/a/cib.xml.live";
  EXPECT_EQ(ChosenText({{disk, "disk"}, {live, "live"}}), "live");
  EXPECT_EQ(ChosenText({{disk, "disk"}, {live, ""}, {"root/cib.xml", "<node_state"}}), "disk");
  EXPECT_EQ(ChosenText({{"a/cib.xml", ""}, {"b/cib.xml", "b"}, {"b/backup/cib.xml", "old"}}), "b");
}

TEST(ClusterFiles, RankCibsAsPacemakerDoes) {
  const std::string cibs[] = {"<cib epoch='9' num_updates='7'><node_state/></cib>",
                              "<cib admin_epoch='0'\n\tepoch = '10'/>",
                              "<cib epoch='10' num_updates='1'/>",
                              "<!-- <cib epoch='0'> --><cib epoch=\"5\" admin_epoch=\"1\"/>"};
  for (size_t i = 1; i < std::size(cibs); ++i)
    EXPECT_EQ(ChosenText({{"a/cib.xml", cibs[i - 1]}, {"b/cib.xml", cibs[i]}}), cibs[i]);
  EXPECT_EQ(ChosenText({{"corosync.conf", "totem 1"}, {"etc/corosync/corosync.conf", "totem 2"}},
                       ClusterFileKind::kConfiguration),
            "totem 2");
}

TEST(ClusterFiles, DoNotReplaceADamagedCibByAnOlderOne) {
  const std::string whole = "<cib epoch='5'><configuration/></cib>";
  for (const std::string cut : {"<cib epoch='9'><configura", "<cib epoch='9' num_up"})
    EXPECT_EQ(ChosenText({{"a/cib.xml", cut}, {"b/cib.xml", whole}}), cut);
  for (const std::string other : {"<cib epoch='4'><configura", "Could not connect to the CIB"})
    EXPECT_EQ(ChosenText({{"a/cib.xml", other}, {"b/cib.xml", whole}}), whole);
}

TEST(ClusterFiles, AreFoundInUtf16) {
  const std::string utf16("\xff\xfet\0o\0t\0e\0m\0", 12);
  constexpr ClusterFileKind kKind = ClusterFileKind::kConfiguration;
  EXPECT_EQ(ChosenText({{"a/corosync.conf", utf16}}, kKind), "totem");
  EXPECT_EQ(ChosenText({{"corosync.conf", utf16 + "x"}}, kKind),
            "\"corosync.conf\" is UTF-16 and cannot be converted");
}

TEST(ClusterFiles, GetANoteIfCorosyncCannotReadTheirEncoding) {
  const auto notes = [](const std::string& bytes) {
    std::vector<std::string> added;
    EXPECT_TRUE(ReadConfigurationWithNotes(ReportWith({{"corosync.conf", bytes}}), added));
    return added.size();
  };
  for (const std::string bytes : {"totem {\n}\n", "totem {\r\n}\r\n", "totem {\r\n}\r"})
    EXPECT_EQ(notes(bytes), 0U) << bytes;
  EXPECT_EQ(notes("\xef\xbb\xbftotem {\n}\n"), 1U);
  EXPECT_EQ(notes("totem {\r}\r"), 1U);
  EXPECT_EQ(notes(std::string("\xff\xfet\0o\0t\0e\0m\0", 12)), 1U);
}

TEST(ClusterFiles, AreDecodedUnlessTheyAreXml) {
  const std::string utf16("\xff\xfet\0", 4);
  const std::string path = ReportWith({{"file", utf16}}) + "/file";
  EXPECT_EQ(ReadClusterFile(path, ClusterFileKind::kConfiguration), "t");
  EXPECT_EQ(ReadClusterFile(path, ClusterFileKind::kCib), utf16);
  EXPECT_EQ(ChosenText({{"sbd", "\xef\xbb\xbfSBD_A=1\r"}}, ClusterFileKind::kSbd), "SBD_A=1\n");
}

TEST(ClusterFiles, ArePackedIfLibarchiveKnowsTheirFormat) {
  const std::string damaged("\x1f\x8b\x08\0\0\0\0\0\0\3\xff\xff", 12);
  const std::string root = ReportWith({{"empty", ""}, {"text", "BZh: 1\n"}, {"gzip", damaged}});
  EXPECT_FALSE(IsPacked(root + "/empty"));
  EXPECT_FALSE(IsPacked(root + "/text"));
  EXPECT_TRUE(IsPacked(root + "/gzip"));
  EXPECT_NE(ReadPacked(root + "/gzip").error().find("cannot be unpacked"), std::string::npos);
}

TEST(ClusterFiles, TakeNoUnreadableCibForAMissingOne) {
  EXPECT_EQ(ChosenText({{"a/cib.xml", "\n"}}), "\"a/cib.xml\" is empty");
  EXPECT_EQ(ChosenText({{"a/cib.xml.gz", "x"}}), "\"a/cib.xml.gz\" is compressed");
  EXPECT_EQ(ChosenText({{"a/other.xml", "x"}}), "contains no CIB");
}

TEST(ClusterFiles, AreKnownWhateverTheirCommentsSay) {
  for (const std::string comment : {"# cmapsim: ok\n", " # see <configuration>\n", "#totem {\n"}) {
    EXPECT_EQ(KindOfText(comment + "totem {\n}\n"), ClusterFileKind::kConfiguration) << comment;
    EXPECT_EQ(KindOfText(comment + "SBD_DEVICE=x\n"), ClusterFileKind::kSbd) << comment;
  }
  EXPECT_EQ(KindOfText("cmapsim: 1\ncorosync: |\n  totem {\n  }\n"), std::nullopt);
}

TEST(ClusterFiles, MayHaveTheCommandOfADump) {
  const std::string dump = "Timeout (msgwait)  : 30\n";
  for (const std::string before : {"# ", "a:~ # ", "$ sudo ", "SBD_DEVICE=/dev/sdb\n"})
    EXPECT_EQ(KindOfText((before + "sbd -d $SBD_DEVICE dump\n").append(dump)),
              ClusterFileKind::kSbdDump)
        << before;
  EXPECT_EQ(KindOfText("SBD_DEVICE=/dev/sdb\n# " + dump), ClusterFileKind::kSbd);
  EXPECT_EQ(KindOfText("SBD_DELAY_START=yes\n" + dump), ClusterFileKind::kSbd)
      << "a setting must not be lost";
}

TEST(ClusterFiles, GiveSbdTheTimeoutsOfItsDisk) {
  const auto with = [](const std::string& dump, const std::string& more = "") {
    PlanSource source;
    const std::string report =
        ReportWith({{"sbd", "SBD_DEVICE=/dev/sdb\n" + more}, {"sbd.txt", dump}});
    const auto plan = ParseClusterPlan("cmapsim: 1\nnodes: 2\nsbd: " + report, "", {}, &source);
    if (!plan) return plan.error();
    return plan->OfSbd("watchdog") + " " + plan->OfSbd("msgwait") +
           (source.assumes_msgwait ? "?" : "");
  };
  EXPECT_EQ(with("Timeout (watchdog) : 60\r\nTimeout (msgwait)  : 130\r\n"), "60 130");
  EXPECT_EQ(with("sbd: not found\n"), " 10?");
  EXPECT_NE(with("", "SBD_X=" + std::string(40'000, 'x')).find("the limit is 32 KiB"),
            std::string::npos);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
