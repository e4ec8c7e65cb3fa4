#include "conformance/generate/choices.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <numeric>
#include <set>

namespace cmapsim {
inline namespace generate {
namespace {

using Lists = std::vector<std::vector<uint32_t>>;

// Generates one to five lists of up to six numbers.
Lists GenerateLists(Choices& choices) {
  Lists lists;
  choices.Repeat(1, 5, [&] {
    lists.emplace_back();
    choices.Repeat(0, 6, [&] { lists.back().push_back(choices.Below(1000)); });
  });
  return lists;
}

uint64_t Sum(const Numbers& numbers) {
  return std::accumulate(numbers.begin(), numbers.end(), uint64_t{0});
}

TEST(Choices, AreAllThatTheirBoundsAllow) {
  Choices choices(rc::Random(1), 0);
  std::set<int32_t> generated;
  for (int i = 0; i < 200; ++i) generated.insert(choices.Between(-1, 2));
  EXPECT_EQ(generated, (std::set<int32_t>{-1, 0, 1, 2}));
}

TEST(Choices, ListsGrowWithTheSizeBetweenTheirBounds) {
  std::set<size_t> lengths;
  for (uint64_t seed = 0; seed < 500; ++seed) {
    EXPECT_EQ(Choices(rc::Random(seed), 0).Repeat(2, 30, [] {}), 2u);
    lengths.insert(Choices(rc::Random(seed), rc::kNominalSize).Repeat(2, 30, [] {}));
  }
  EXPECT_EQ(*lengths.begin(), 2u);
  EXPECT_EQ(*lengths.rbegin(), 30u);
}

TEST(Choices, AreTheSimplestWhereGivenNumbersDoNotFit) {
  Choices choices(Numbers{2, 7});
  EXPECT_EQ(choices.Pick({'a', 'b', 'c'}), 'c');
  EXPECT_EQ(choices.Pick({'a', 'b', 'c'}), 'a');
  EXPECT_FALSE(choices.OneIn(2));
}

TEST(Choices, EveryShrinkIsSmallerAndCanBeReadAsItIs) {
  for (uint64_t seed = 0; seed < 50; ++seed) {
    Choices generated(rc::Random(seed), 100);
    GenerateLists(generated);
    for (const Numbers& smaller : generated.Shrinks()) {
      Choices again(smaller, 100);
      GenerateLists(again);
      EXPECT_EQ(again.numbers(), smaller);
      EXPECT_LT(Sum(smaller), Sum(generated.numbers()));
    }
  }
}

TEST(Choices, AGivenCountShrinksToTheLeastThatStillFails) {
  Choices best(rc::Random(1), 100);
  EXPECT_EQ(best.AtMost(1100), 1100U);
  for (rc::Seq<Numbers> shrinks = best.Shrinks(); const auto next = shrinks.next();) {
    Choices smaller(*next, 100);
    if (smaller.AtMost(1100) < 257) continue;
    best = smaller;
    shrinks = best.Shrinks();
  }
  EXPECT_EQ(best.numbers(), Numbers{257});
}

TEST(Choices, ShrinkToTheSmallestThatStillFails) {
  const auto fails = [](Choices& choices) {
    const Lists lists = GenerateLists(choices);
    return std::any_of(lists.begin(), lists.end(), [](const auto& list) {
      return std::any_of(list.begin(), list.end(), [](uint32_t number) { return number >= 77; });
    });
  };
  for (uint64_t seed = 0; seed < 100; ++seed) {
    Choices best(rc::Random(seed), 100);
    if (!fails(best)) continue;
    for (rc::Seq<Numbers> shrinks = best.Shrinks(); const auto next = shrinks.next();) {
      Choices smaller(*next, 100);
      if (!fails(smaller)) continue;
      best = smaller;
      shrinks = best.Shrinks();
    }
    Choices smallest(best.numbers(), 100);
    EXPECT_EQ(GenerateLists(smallest), Lists{{77}});
  }
}

}  // namespace
}  // namespace generate
}  // namespace cmapsim
