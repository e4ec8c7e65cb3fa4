#include <gtest/gtest.h>

#include "conformance/programs/judges/judges.h"

namespace cmapsim {
inline namespace programs {
namespace {

TEST(SanitizerReport, IsTheLineThatNamesThePlace) {
  EXPECT_EQ(SanitizerReport("limit 7\n==7==ERROR: AddressSanitizer: heap-use-after-free on\n"
                            "SUMMARY: AddressSanitizer: heap-use-after-free a.c:3 in main\n"),
            "AddressSanitizer: heap-use-after-free a.c:3 in main");
  EXPECT_EQ(SanitizerReport("a.c:3:7: runtime error: signed integer overflow\n"),
            "a.c:3:7: runtime error: signed integer overflow");
}

TEST(SanitizerReport, IsNothingForMessagesAndLeaks) {
  EXPECT_EQ(SanitizerReport("cannot connect: error 2\n"), "");
  EXPECT_EQ(SanitizerReport("SUMMARY: AddressSanitizer: 40 byte(s) leaked in 1 allocation(s).\n"),
            "");
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
