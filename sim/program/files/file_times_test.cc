#include "sim/program/files/file_times.h"

#include <gtest/gtest.h>

#include <ctime>

namespace cmapsim::inline program {
namespace {

constexpr Nanos kClockStart = 1'700'000'000 * kSecond;

Nanos RealNow() { return std::time(nullptr) * kSecond; }

struct stat ChangedAt(Nanos ns, ino_t file = 1) {
  struct stat status = {};
  status.st_ino = file;
  status.st_atim = status.st_mtim = status.st_ctim = {ns / kSecond, ns % kSecond};
  return status;
}

class FileTimesTest : public testing::Test {
 protected:
  FileTimesTest() { times_.Begin(kClockStart); }

  Nanos Shown(struct stat status, Nanos now_ns) {
    times_.Show(status, now_ns);
    return status.st_mtim.tv_sec * kSecond + status.st_mtim.tv_nsec;
  }

  FileTimes times_;
  const Nanos after_start_ns_ = RealNow() + 5 * kSecond;  // later than the run's begin
};

TEST_F(FileTimesTest, AFileThatIsOlderThanTheClockIsShownAsItIs) {
  EXPECT_EQ(Shown(ChangedAt(kClockStart - 7), kClockStart), kClockStart - 7);
}

TEST_F(FileTimesTest, FilesFromBeforeTheRunAreOlderThanTheClockAndKeepTheirOrder) {
  Nanos last_ns = 0;
  for (const Nanos later_ns : {0 * kSecond, 1 * kSecond, 3600 * kSecond, 20'000'000 * kSecond}) {
    const Nanos shown_ns = Shown(ChangedAt(kClockStart + later_ns), kClockStart);
    EXPECT_LT(last_ns, shown_ns);
    EXPECT_LT(shown_ns, kClockStart);
    last_ns = shown_ns;
  }
}

TEST_F(FileTimesTest, AChangeShowsTheInstantAtWhichItIsFirstSeen) {
  const Nanos hour_ns = kClockStart + 3600 * kSecond;
  EXPECT_EQ(Shown(ChangedAt(after_start_ns_), hour_ns), hour_ns);
  EXPECT_EQ(Shown(ChangedAt(after_start_ns_), 2 * hour_ns), hour_ns) << "unchanged since";
  EXPECT_EQ(Shown(ChangedAt(after_start_ns_ + 1), 2 * hour_ns), 2 * hour_ns) << "changed again";
  EXPECT_EQ(Shown(ChangedAt(after_start_ns_, 2), 2 * hour_ns), 2 * hour_ns) << "another file";
}

TEST_F(FileTimesTest, AFileThatIsOpenedToWriteShowsThatInstant) {
  times_.NoteChange(ChangedAt(after_start_ns_), kClockStart);
  EXPECT_EQ(Shown(ChangedAt(after_start_ns_), kClockStart + kSecond), kClockStart);
}

}  // namespace
}  // namespace cmapsim::program
