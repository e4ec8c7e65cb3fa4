#include "conformance/cluster/generate/configuration_table.h"

#include <gtest/gtest.h>

#include <array>
#include <set>
#include <string>

#include "conformance/cluster/plan/plan_text.h"

namespace cmapsim {
inline namespace cluster {

namespace {

std::set<std::array<size_t, 4>> PairsInRows(const ConfigurationTable& table, size_t rows) {
  std::set<std::array<size_t, 4>> pairs;
  for (size_t nth = 0; nth < rows; ++nth) {
    const std::vector<size_t> choices = table.Nth(nth).choices;
    for (size_t one = 0; one < choices.size(); ++one) {
      for (size_t other = 0; other < one; ++other)
        pairs.insert({one, choices[one], other, choices[other]});
    }
  }
  return pairs;
}

TEST(ConfigurationTable, HasEachAcceptedPairInTheRunsOfADefaultCheck) {
  const auto accepted = PairsInRows(ConfigurationTable(100, {}), 1000);
  for (uint64_t seed = 1; seed <= 3; ++seed) {
    const ConfigurationTable table(seed, {});
    EXPECT_LT(table.rows_of_all_pairs(), 90U);
    EXPECT_EQ(PairsInRows(table, table.rows_of_all_pairs()), accepted) << seed;
  }
}

TEST(ConfigurationTable, SuitsABuildThatNeedsKnetAndACipher) {
  const ConfigurationTable table(1, {.has_udpu = false, .needs_cipher = true});
  EXPECT_LE(table.rows_of_all_pairs(), 40U) << "a default check of such a build has no more";
  for (size_t nth = 0; nth < 100; ++nth) {
    const ConfigurationRow row = table.Nth(nth);
    EXPECT_FALSE(row.has_udpu());
    EXPECT_TRUE(row["totem.crypto_cipher"].starts_with("aes") ||
                (row["totem.crypto_cipher"].empty() && row["totem.secauth"] == "on"));
  }
}

// A finding is repeated from its text: that must be the plan that ran.
TEST(ProbeOf, IsItsTextAndHasEachPart) {
  const ConfigurationTable table(1, {});
  for (size_t nth = 0; nth < 100; ++nth) {
    const ClusterPlan plan = ProbeOf(table.Nth(nth), nth, {.has_other = nth % 2 == 0});
    const std::string text = FormatClusterPlan(plan);
    const auto read = ParseClusterPlan(text, "a.yaml", {});
    ASSERT_TRUE(read) << read.error() << text;
    ASSERT_EQ(*read, plan) << text;
    for (const char* const part :
         {"reload: \"", "cut: ", "heal: all", "unsynced: lost", "corosync: \"totem"})
      EXPECT_NE(text.find(part), text.npos) << part << "\n" << text;
  }
}

}  // namespace

}  // namespace cluster
}  // namespace cmapsim
