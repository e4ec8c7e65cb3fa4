#include "sim/plan/corosync/releases.h"

#include <gtest/gtest.h>

#include <string>

#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace plan {
namespace {

const std::string kExpectedVersions =
    "expected one of 3.1.7, 3.1.8, 3.1.9, 3.1.10, 3.1.10.24, 3.2.0";

// The version of the plan, or its mistake.
std::string VersionNamed(const std::string& word, InstalledVersion installed = nullptr) {
  const auto plan = ParsePlan("cmapsim: 1\ncorosync: " + word + "\n", "p", installed);
  return plan ? std::string(RowOf(plan->corosync).version) : plan.error();
}

TEST(Releases, AreFoundByWhatDaemonsAndPackagesCallThemselves) {
  using enum CorosyncRelease;
  EXPECT_EQ(FindRelease("3.1.7-1+deb12u2"), k3_1_7);
  EXPECT_EQ(FindRelease("v3.1.8"), k3_1_8);
  EXPECT_EQ(FindRelease("3.1.9"), k3_1_9);
  EXPECT_EQ(FindRelease("3.1.10"), k3_1_10);
  EXPECT_EQ(FindRelease("3.1.10.24-65235"), k3_1_10_24);
  EXPECT_EQ(FindRelease("3.2.0-1"), k3_2_0);
  for (const char* const unknown : {"", "3.1", "3.1.6", "3.1.70", "3.1.10.12", "3.1.11"}) {
    EXPECT_EQ(FindRelease(unknown), std::nullopt) << unknown;
  }
}

TEST(Releases, APlanWithoutOneIsTheSameOnEveryMachine) {
  const auto plan = ParsePlan("cmapsim: 1", "p", [] { return ErrorOr<std::string>("3.1.10"); });
  EXPECT_EQ(RowOf(plan->corosync).version, "3.1.7");
  EXPECT_EQ(FormatPlan(*plan).find("corosync"), std::string::npos);
}

TEST(Releases, AMistakeNamesThoseThatThereAre) {
  EXPECT_EQ(VersionNamed("3.1.10"), "3.1.10");
  EXPECT_EQ(VersionNamed("3.1.5"),
            "p:2:11: corosync \"3.1.5\" is not simulated; " + kExpectedVersions);
  EXPECT_EQ(
      VersionNamed("newest", [] { return ErrorOr<std::string>(); }),
      "p:2:11: corosync \"newest\" is not simulated; " + kExpectedVersions + ", or \"installed\"");
  EXPECT_TRUE(
      VersionNamed("[3.1.7]").starts_with("p:2:11: a list is not allowed here; expected a c"));
}

TEST(Releases, InstalledBecomesTheVersionThatIsFound) {
  const auto plan = ParsePlan("cmapsim: 1\ncorosync: installed", "p",
                              [] { return ErrorOr<std::string>("3.1.9"); });
  EXPECT_NE(FormatPlan(*plan).find("\ncorosync: 3.1.9\n"), std::string::npos);
  EXPECT_EQ(VersionNamed("installed", [] { return ErrorOr<std::string>("3.2.0"); }), "3.2.0");
  EXPECT_EQ(VersionNamed("installed", [] { return ErrorOr<std::string>("3.1.2"); }),
            "p:2:11: the installed corosync \"3.1.2\" is not simulated; " + kExpectedVersions);
  EXPECT_EQ(VersionNamed("installed", [] { return ErrorOr<std::string>(Error("none here")); }),
            "p:2:11: none here; " + kExpectedVersions);
  EXPECT_EQ(VersionNamed("installed"),
            "p:2:11: \"installed\" is supported only by cmapsim commands, not by test programs; " +
                kExpectedVersions);
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
