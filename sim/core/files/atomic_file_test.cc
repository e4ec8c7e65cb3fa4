#include "sim/core/files/atomic_file.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <iterator>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace core {
namespace {

namespace fs = std::filesystem;

class AtomicFile : public testing::Test {
 protected:
  AtomicFile() : directory_(fs::path(testing::TempDir()) / "atomic_file") {
    fs::remove_all(directory_);
    fs::create_directory(directory_);
  }
  [[nodiscard]] std::string Path(const char* name) const { return directory_ / name; }

  [[nodiscard]] size_t Files() const {
    return static_cast<size_t>(
        std::distance(fs::directory_iterator(directory_), fs::directory_iterator()));
  }

  fs::path directory_;
};

TEST_F(AtomicFile, HoldsTheTextAndLeavesNoOtherFile) {
  ASSERT_TRUE(WriteFileAtomically(Path("a"), "one"));
  ASSERT_TRUE(WriteFileAtomically(Path("a"), "two"));
  EXPECT_EQ(ReadWhole(Path("a")).value_or(""), "two");
  EXPECT_EQ(Files(), 1u);
}

TEST_F(AtomicFile, HasTheModeOfAnOrdinaryNewFile) {
  ASSERT_TRUE(WriteFileAtomically(Path("a"), "text"));
  std::ofstream(Path("b")) << "text";
  EXPECT_EQ(fs::status(Path("a")).permissions(), fs::status(Path("b")).permissions());
}

TEST_F(AtomicFile, ThatFailsSaysWhyAndLeavesNoFile) {
  const auto written = WriteFileAtomically(Path("no/such/file"), "text");
  ASSERT_FALSE(written);
  EXPECT_NE(written.error().find("No such file"), std::string::npos) << written.error();
  EXPECT_EQ(Files(), 0u);
}

TEST_F(AtomicFile, OnADeviceIsWrittenInPlace) {
  EXPECT_TRUE(WriteFileAtomically("/dev/null", "text"));
  EXPECT_FALSE(fs::is_regular_file("/dev/null"));
  EXPECT_FALSE(WriteFileAtomically("/dev/full", "text"));
  EXPECT_NE(FirstWriteError(), "");
}

TEST_F(AtomicFile, ThatIsALinkToStandardOutputStays) {
  fs::create_symlink("/proc/self/fd/1", Path("stdout"));
  testing::internal::CaptureStdout();
  const bool is_written = WriteFileAtomically(Path("stdout"), "text").has_value();
  EXPECT_EQ(testing::internal::GetCapturedStdout(), "text");
  EXPECT_TRUE(is_written);
  EXPECT_TRUE(fs::is_symlink(Path("stdout")));
}

TEST_F(AtomicFile, NewDirectoriesKeepTheBitsThatTheUmaskMustNotRemove) {
  const fs::perms of_old = fs::status(Path("")).permissions();
  const mode_t before = umask(0272);
  EXPECT_TRUE(MakeDirectories(Path("a/b/"), 0777, /*always=*/0700));
  umask(before);
  for (const char* const name : {"a", "a/b"})
    EXPECT_EQ(fs::status(Path(name)).permissions() & fs::perms::all, fs::perms(0705)) << name;
  EXPECT_EQ(fs::status(Path("")).permissions(), of_old);
  std::ofstream(Path("file")).close();
  EXPECT_FALSE(MakeDirectories(Path("file"), 0777, 0));
  EXPECT_FALSE(MakeDirectories(Path("file/below"), 0777, 0));
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
