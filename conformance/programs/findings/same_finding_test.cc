#include "conformance/programs/findings/same_finding.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace programs {
namespace {

using Pairs = std::vector<std::optional<size_t>>;

TEST(PairFindings, NeedsTheSameFunctionAndTheSameId) {
  EXPECT_EQ(PairFindings({{"a-x", "show"}}, {{"a-x", "show"}}), Pairs{0});
  EXPECT_EQ(PairFindings({{"a-x", "show"}}, {{"a-x", "list"}}), Pairs{std::nullopt});
  EXPECT_EQ(PairFindings({{"a-x", "show"}}, {{"a-y", "show"}}), Pairs{std::nullopt});
}

TEST(PairFindings, FollowsAFindingWhoseNumberChanges) {
  EXPECT_EQ(PairFindings({{"a-x", "show"}, {"a-x-2", "list"}}, {{"a-x", "list"}}), Pairs{1});
  EXPECT_EQ(PairFindings({{"crash-x-in-f", "f"}}, {{"crash-x-in-g", "g"}, {"crash-x-2-in-f", "f"}}),
            (Pairs{std::nullopt, 0}));
}

TEST(PairFindings, ASecondDefectInOneFunctionIsNew) {
  EXPECT_EQ(PairFindings({{"a-x", "show"}}, {{"a-x", "show"}, {"a-x-2", "show"}}),
            (Pairs{0, std::nullopt}));
}

TEST(PairFindings, ComparesOnlyIdsIfAFunctionIsUnknown) {
  EXPECT_EQ(PairFindings({{"a-x", ""}}, {{"a-x", "show"}, {"a-x-2", "list"}}),
            (Pairs{0, std::nullopt}));
  EXPECT_EQ(PairFindings({{"a-x", "show"}}, {{"a-x-2", ""}, {"a-x", ""}}),
            (Pairs{std::nullopt, 0}));
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
