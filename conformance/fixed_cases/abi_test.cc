#include "conformance/fixed_cases/abi.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace fixed_cases {
namespace {

// The symbols of corosync 3.1.7's library.
DynamicSymbols Genuine() {
  DynamicSymbols symbols;
  symbols.soname = "libcmap.so.4";
  symbols.versions = {"COROSYNC_CMAP_1.0"};
  symbols.exports = {"cmap_initialize", "cmap_get", "COROSYNC_CMAP_1.0"};
  symbols.versions_of_exports = {"COROSYNC_CMAP_1.0", "", "COROSYNC_CMAP_1.0"};
  return symbols;
}

// Returns a line for each clause that differs: "soname: expected ...".
std::string DescribeDifferences(const DynamicSymbols& symbols,
                                const std::vector<std::string>& missing = {}) {
  std::string told;
  for (const WrittenCase& one : CompareAbi(symbols, missing)) {
    const std::string name = one.clause.substr(one.clause.rfind('.') + 1);
    if (one.unlike_corosync || one.seen->conformity == Conformity::kDeparts)
      told += name + ": " + one.detail + "\n";
    if (!one.tolerated.empty()) told += name + " is tolerated: " + one.detail + "\n";
  }
  return told;
}

TEST(AbiTest, CorosyncsLibraryConforms) {
  EXPECT_EQ(DescribeDifferences(Genuine()), "");
  DynamicSymbols newer = Genuine();  // 3.1.9 and later
  newer.versions_of_exports[1] = "COROSYNC_CMAP_1.0";
  EXPECT_EQ(DescribeDifferences(newer), "");
}

TEST(AbiTest, EachDifferenceIsReported) {
  DynamicSymbols soname = Genuine();
  soname.soname = "libcmap.so.5";
  EXPECT_TRUE(DescribeDifferences(soname).starts_with(
      "soname: expected the soname libcmap.so.4, got libcmap.so.5"));
  DynamicSymbols other = Genuine();
  other.versions = {"MINE_1"};
  EXPECT_TRUE(
      DescribeDifferences(other).starts_with("symbol_versions: expected the symbol version"))
      << DescribeDifferences(other);
  DynamicSymbols one = Genuine();
  one.versions_of_exports[1] = "MINE_1";
  EXPECT_NE(DescribeDifferences(one).find("got cmap_get@MINE_1"), std::string::npos)
      << DescribeDifferences(one);
  EXPECT_NE(DescribeDifferences(Genuine(), {"cmap_inc"}).find("functions: "), std::string::npos);
}

TEST(AbiTest, ALibraryWithoutSymbolVersionsWorks) {
  DynamicSymbols none = Genuine();
  none.versions = {};
  none.versions_of_exports = {"", "", ""};
  EXPECT_TRUE(DescribeDifferences(none).starts_with("symbol_versions is tolerated: "))
      << DescribeDifferences(none);
}

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
