#include "sim/plan/fault.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

namespace cmapsim {
inline namespace plan {
namespace {

TEST(Fault, EveryNameIsParsedToItsFault) {
  for (const std::string_view name : FaultNames()) {
    Fault fault;
    ASSERT_TRUE(ParseFaultName(name, fault)) << name;
    EXPECT_EQ(FaultName(fault), name);
    EXPECT_EQ(FindFaultRow(name), &RowOf(fault.kind)) << name;
  }
  Fault fault;
  EXPECT_FALSE(ParseFaultName("service.reply", fault));
  EXPECT_FALSE(ParseFaultName("host.*.errno", fault));
  EXPECT_FALSE(ParseFaultName("host.fly.errno", fault));
  EXPECT_FALSE(ParseFaultName("", fault));
}

TEST(Fault, EveryNameIsLayerOperationEffectOrLayerEffect) {
  std::set<std::string_view> names;
  for (const FaultRow& row : FaultTable()) {
    const auto dots = std::count(row.name.begin(), row.name.end(), '.');
    EXPECT_TRUE(dots == 1 || dots == 2) << row.name;
    EXPECT_TRUE(row.name.starts_with("service.") || row.name.starts_with("host.") ||
                row.name.starts_with("libcmap."))
        << row.name;
    EXPECT_TRUE(row.sentence.ends_with('.')) << row.name;
    EXPECT_TRUE(names.insert(row.name).second) << row.name;
  }
}

TEST(Fault, TheSentenceOfARowNamesExactlyItsFields) {
  for (const FaultRow& row : FaultTable()) {
    for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
      const std::string quoted = "`" + std::string(FaultFieldNames()[i]) + "`";
      EXPECT_EQ(row.Takes(static_cast<FaultField>(i)),
                row.sentence.find(quoted) != row.sentence.npos)
          << row.name << " " << quoted;
    }
  }
}

// Without its values, a search would leave the fault out.
TEST(Fault, ARowOfTheServiceListsItsErrnos) {
  for (const FaultRow& row : FaultTable()) {
    if (row.OfHost() || !row.Takes(FaultField::kErrno)) continue;
    EXPECT_NE(row.checked.size(), 0U) << row.name;
    for (const FaultRow::Values& values : {row.checked, row.fair, row.reported}) {
      for (const int value : values)
        EXPECT_EQ(std::ranges::count(row.swept, value), 1) << row.name << " " << value;
    }
  }
}

TEST(Fault, OnlyACallThatMovesBytesCanBeShort) {
  Fault fault;
  EXPECT_TRUE(ParseFaultName("host.recv.short", fault));
  EXPECT_FALSE(ParseFaultName("host.poll.short", fault));
  EXPECT_TRUE(ParseFaultName("host.poll.ready", fault));
  EXPECT_FALSE(ParseFaultName("host.recv.ready", fault));
  EXPECT_FALSE(ParseFaultName("host.send.end", fault));
}

}  // namespace
}  // namespace plan
}  // namespace cmapsim
