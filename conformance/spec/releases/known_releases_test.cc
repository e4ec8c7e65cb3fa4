#include "conformance/spec/releases/known_releases.h"

#include <gtest/gtest.h>

#include <string>

#include "conformance/spec/expectations.h"
#include "conformance/spec/keys/read_only_keys.h"
#include "sim/plan/corosync/releases.h"

namespace cmapsim {
inline namespace spec {
namespace {

TEST(KnownReleases, DecideWhichKeyADaemonProtects) {
  for (const char* const version : {"3.1.5", "3.1.7.12-abcd", "3.1.9-2"})
    EXPECT_EQ(FixedKeyOfVersion(version), "totem.rrp_mode") << version;
  for (const char* const version : {"3.1.10", "3.1.10.3-abcd", "3.2.0", "99.0.0"})
    EXPECT_EQ(FixedKeyOfVersion(version), "totem.ip_dscp") << version;
  for (const char* const version : {"", "UNKNOWN", "3.1.9.20-abcd"})
    EXPECT_EQ(FixedKeyOfVersion(version), "") << version;
}

TEST(KnownReleases, HaveNoFixedKeyThatTheJudgeRequiresOfAll) {
  for (const ReleaseRow& row : ReleaseTable()) EXPECT_FALSE(IsAlwaysReadOnly(row.fixed_key));
}

TEST(KnownReleases, OnlyANewerVersionGetsANote) {
  const std::string newest(ReleaseTable().back().version);
  EXPECT_EQ(JudgedVersion("99.0.0"), newest);
  EXPECT_NE(NoteOnNewerVersion("corosync", newest + ".1-abcd"), "");
  for (const std::string& version : {newest, newest + "-1", std::string("3.1.5"), std::string()})
    EXPECT_EQ(NoteOnNewerVersion("corosync", version), "") << version;
}

TEST(KnownReleases, ShippedExpectationsHoldForTheNewestAndBeyond) {
  for (Expectation entry : CorosyncExpectations().list()) {
    if (!entry.IsRequiredOf({"3.1.10", "2.0.6"}) || entry.versions.empty()) continue;
    EXPECT_TRUE(entry.IsRequiredOf({"99.0.0", "2.0.6"})) << entry.line;
    entry.is_shipped = false;
    EXPECT_FALSE(entry.IsRequiredOf({"99.0.0", "2.0.6"})) << entry.line;
  }
}

}  // namespace
}  // namespace spec
}  // namespace cmapsim
