#include "sim/runtime/defects/library_defects.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace runtime {
namespace {

// testing/tests/library_defects_test.cc triggers the defects.
TEST(LibraryDefects, AreInTheOrderOfTheirIds) {
  for (const LibraryDefect& defect : LibraryDefects()) EXPECT_EQ(&RowOf(defect.id), &defect);
  EXPECT_EQ(LibraryDefects().back().id, DefectId::kUnterminatedString);
}

}  // namespace
}  // namespace runtime
}  // namespace cmapsim
