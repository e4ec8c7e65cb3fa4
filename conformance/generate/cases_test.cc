#include "conformance/generate/cases.h"

#include <gtest/gtest.h>

#include <numeric>
#include <set>

#include "conformance/generate/script.h"
#include "conformance/properties/properties.h"

namespace cmapsim {
inline namespace generate {
namespace {

// Writes a sleep of a generated duration, and a list of further steps.
void WriteSleepAndSteps(suite::Script& s) {
  s.Add(suite::Sleep(s.Any32()));
  s.Repeat(0, 100, [&] { s.Add(suite::FdGet()); });
}

Property PropertyNamed(const std::string& name) {
  return {.name = name, .clauses = {}, .sentence = "", .write = &WriteSleepAndSteps};
}

Plan Case(const std::string& name, uint64_t seed, int64_t index) {
  return GenerateCase(PropertyNamed(name), {}, seed, index, 100);
}

TEST(Cases, DifferBySeedPropertyAndNumber) {
  std::set<Nanos> generated;
  for (const uint64_t seed : {1u, 2u}) {
    for (const char* name : {"a", "b", "dispatch/one/a"}) {
      for (int64_t i = 0; i < 50; ++i) generated.insert(Case(name, seed, i).steps[0].duration_ns);
    }
  }
  EXPECT_EQ(generated.size(), 2u * 3 * 50);
}

TEST(Cases, AreLargerLive) {
  const auto longest_list = [](bool live) {
    size_t most = 0;
    for (uint64_t seed = 0; seed < 2000; ++seed) {
      most = std::max(
          most, GenerateCase(PropertyNamed("a"), {.live = live}, seed, 50, 101).steps.size() - 1);
    }
    return most;
  };
  EXPECT_EQ(longest_list(false), 50u);
  EXPECT_EQ(longest_list(true), 200u);
}

// Otherwise shrinking would begin with another plan than the one that failed.
TEST(Cases, AreTheSameWhenTheyAreGeneratedForShrinking) {
  for (const Property& property : AllProperties()) {
    for (const bool live : {false, true}) {
      EXPECT_TRUE(GenerateShrinkableCase(property, {.live = live}, 1, 2, 4).value() ==
                  GenerateCase(property, {.live = live}, 1, 2, 4))
          << property.name;
    }
  }
}

TEST(Cases, ArePlansWhoseSeedIsTheirNumber) { EXPECT_EQ(Case("a", 1, 17).seed, 17u); }

TEST(Cases, GrowFromNothingToTheNominalSize) {
  for (const int64_t count : {2, 3, 50, 100, 101, 102, 150, 500}) {
    EXPECT_EQ(SizeOfCase(0, count), 0) << count;
    int largest = 0;
    for (int64_t i = 0; i < count; ++i) {
      const int size = SizeOfCase(i, count);
      EXPECT_GE(size, 0);
      EXPECT_LE(size, rc::kNominalSize);
      largest = std::max(largest, size);
    }
    EXPECT_EQ(largest, rc::kNominalSize) << count;
  }
}

TEST(Cases, ASingleOneHasHalfTheSize) { EXPECT_EQ(SizeOfCase(0, 1), rc::kNominalSize / 2); }

TEST(Cases, AreSpreadEvenlyAndCompletely) {
  for (const int64_t total : {0, 1, 7, 100, 12345}) {
    const std::vector<int64_t> counts = SpreadCases(total, 7);
    EXPECT_EQ(std::accumulate(counts.begin(), counts.end(), int64_t{0}), total);
    EXPECT_LE(counts.front() - counts.back(), 1);
  }
}

TEST(Cases, OfAFixedTableRunOnceAndLeaveTheRestToOthers) {
  Property generated;
  Property table;
  table.table = 2;
  EXPECT_EQ(SpreadCases(102, {&generated, &table, &generated}), (std::vector<int64_t>{50, 2, 50}));
  EXPECT_EQ(SpreadCases(3, {&generated, &table, &generated}), (std::vector<int64_t>{1, 1, 1}));
  EXPECT_EQ(SpreadCases(100, {&table}), (std::vector<int64_t>{2}));
  EXPECT_TRUE(SpreadCases(100, std::vector<const Property*>()).empty());
}

}  // namespace
}  // namespace generate
}  // namespace cmapsim
