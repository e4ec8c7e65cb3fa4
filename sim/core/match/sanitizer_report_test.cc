#include "sim/core/match/sanitizer_report.h"

#include <gtest/gtest.h>

#include <string>

namespace cmapsim {
inline namespace core {
namespace {

TEST(UbsanReport, BeginsWithAPlace) {
  const auto is_place = [](const std::string& text) {
    return HasUbsanReport(text + ": runtime error: overflow");
  };
  for (const char* text : {"a.c:7:3", "a.c++:7", "a.f90:7:3", "/usr/include/array:7:3", "<unknown>",
                           "(/bin/app+0x12ab)", "app: runtime error: no\na.c:7"}) {
    EXPECT_TRUE(is_place(text)) << text;
  }
  for (const char* text : {"", "app", "app:", "app2", "main()", "12:00:05", "Jan 1 12:00:05",
                           "2027-01-01T12:00:05", "10.0.0.1:80"}) {
    EXPECT_FALSE(is_place(text)) << text;
  }
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
