#include "conformance/fixed_cases/written_cases.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace fixed_cases {
namespace {

TEST(WrittenCases, AGlobAsksForErrorCodesIfItMatchesOnlyThem) {
  for (const char* glob : {"*.errors.*", "cmap_[gs]et.errors.*", "*ERR_TRY*", "cmap_get.err*",
                           "cmap_set.errors.CS_ERR_TRY_AGAIN"}) {
    EXPECT_TRUE(AsksForErrorCodes(glob)) << glob;
  }
  for (const char* glob : {"*", "cmap_get.*", "cmap_get.value", "undocumented.dispatch_errno",
                           "no_such.errors.*", "cmap_get.errors.[", "*.errors.*none"}) {
    EXPECT_FALSE(AsksForErrorCodes(glob)) << glob;
  }
}

TEST(WrittenCases, AGlobForErrorsOfDispatchAsksForTheTableOfErrnos) {
  for (const char* glob : {"*.errors.*", "cmap_dispatch.err*", "*.errors.CS_ERR_INTERRUPT",
                           "undocumented.dispatch_errno", "undocumented.dispatch_[e]rrno"}) {
    EXPECT_TRUE(AsksForDispatchErrnos(glob)) << glob;
  }
  for (const char* glob : {"*", "cmap_dispatch.*", "undocumented.*", "cmap_get.errors.*",
                           "cmap_dispatch.errors.CS_ERR_TRY_AGAIN", "no.such"}) {
    EXPECT_FALSE(AsksForDispatchErrnos(glob)) << glob;
  }
}

}  // namespace
}  // namespace fixed_cases
}  // namespace cmapsim
