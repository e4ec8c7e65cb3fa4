#include "conformance/report/terminal/paths.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace report {
namespace {

TEST(Paths, BelowTheDirectoryAreRelative) {
  EXPECT_EQ(WithPathsFrom("/a", "/a/run --in=/a/b/c:/a/d/e '/a/b c/d'\n/a/-b/c"),
            "./run --in=b/c:d/e './b c/d'\n./-b/c");
}

TEST(Paths, ElsewhereAndInCommandsOfTheUserStay) {
  constexpr char kText[] = "/ab/c /b/a/c --driver='cd / && /a/b'";
  for (const char* const directory : {"/a", "/", ""})
    EXPECT_EQ(WithPathsFrom(directory, kText), kText);
}

}  // namespace
}  // namespace report
}  // namespace cmapsim
