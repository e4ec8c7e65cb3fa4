#include "tools/commands/driver/lessons.h"

#include <gtest/gtest.h>

#include "conformance/targets/simulated/test_support.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The genuine library passes all lessons for drivers.
TEST(Lessons, AreWhatTheLibraryDoes) {
  CMAPSIM_NEEDS_LIBCMAP();
  const auto target = OpenForTest(Transport::kShm);
  ASSERT_TRUE(target);
  for (const DriverTest& lesson : DriverLessons()) {
    const auto tried = Try(lesson, *target);
    ASSERT_TRUE(tried) << tried.error();
    EXPECT_EQ(tried->outcome, DriverTestResult::kAsExpected)
        << lesson.functions << ": " << tried->step << "\nexpected " << tried->expected << "\ngot "
        << tried->got;
  }
}

TEST(Lessons, ReportWhatDiffers) {
  CMAPSIM_NEEDS_LIBCMAP();
  const auto target = OpenForTest(Transport::kShm);
  ASSERT_TRUE(target);
  const DriverTest lesson = {"cmap_get", "- {op: get, key: test.a, buffer: 8}\n",
                             "0 CS_OK handle=h1\n1 CS_OK type=uint8 len=1 value=uint8:7\n"};
  const auto tried = Try(lesson, *target);
  ASSERT_TRUE(tried) << tried.error();
  EXPECT_EQ(tried->outcome, DriverTestResult::kOtherwise);
  EXPECT_EQ(tried->step, "get connection=0 key=test.a buffer=8");
  EXPECT_EQ(tried->got, "CS_ERR_NOT_EXIST");
}

}  // namespace
}  // namespace tools
}  // namespace cmapsim
