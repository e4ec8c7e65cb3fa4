#include "sim/host/files/descriptors.h"

#include <fcntl.h>
#include <gtest/gtest.h>

#include <string>

#include "sim/host/service/stream_buffer.h"

namespace cmapsim {
inline namespace host {
namespace {

TEST(StreamBufferTest, HoldsAsManySmallMessagesAsTheKernel) {
  StreamBuffer buffer;
  int sent = 0;
  while (buffer.CanSend()) {
    buffer.Push("x", 1);
    ++sent;
  }
  EXPECT_EQ(sent, 278) << "observed, Linux 6.18: messages of 1 and of 100 bytes alike";
  char out[3];
  EXPECT_EQ(buffer.Pull(out, 3, false), 3U);
  EXPECT_TRUE(buffer.CanSend()) << "what was read makes space";
}

TEST(StreamBufferTest, PeekingTakesNothing) {
  StreamBuffer buffer;
  buffer.Push("abc", 3);
  buffer.Push("de", 2);
  char out[8] = {};
  EXPECT_EQ(buffer.Pull(out, 4, true), 4U);
  EXPECT_EQ(std::string(out, 4), "abcd");
  EXPECT_EQ(buffer.Pull(out, 8, false), 5U);
  EXPECT_EQ(std::string(out, 5), "abcde");
  EXPECT_EQ(buffer.size(), 0U);
}

TEST(StreamBufferTest, LentBytesAreReadLikePushedOnes) {
  for (const bool more : {false, true}) {
    StreamBuffer buffer;
    buffer.PushWithoutCopy("abcd");
    char out[8] = {};
    EXPECT_EQ(buffer.Pull(out, 3, false), 3U);
    EXPECT_EQ(std::string(out, 3), "abc");
    if (more) buffer.Push("ef", 2);
    EXPECT_EQ(buffer.size(), more ? 3U : 1U);
    EXPECT_EQ(std::string(out, buffer.Pull(out, 8, false)), more ? "def" : "d");
    buffer.Push("g", 1);
    EXPECT_EQ(std::string(out, buffer.Pull(out, 8, false)), "g");
  }
}

std::unique_ptr<VirtualFile> MakeAnyFile() {
  return std::make_unique<VirtualFile>(VirtualFile::Kind::kDirectory);
}

TEST(DescriptorsTest, TheLowestFreeNumberIsGivenOut) {
  Descriptors descriptors;
  const int a = descriptors.Open(MakeAnyFile());
  const int b = descriptors.Open(MakeAnyFile());
  EXPECT_EQ(a, Descriptors::kFirst);
  EXPECT_EQ(b, Descriptors::kFirst + 1);
  descriptors.Close(a);
  EXPECT_EQ(descriptors.Find(a), nullptr);
  EXPECT_EQ(descriptors.Open(MakeAnyFile()), a);
  EXPECT_EQ(descriptors.open_count(), 2);
}

TEST(DescriptorsTest, AreHighAfterTheLowOnesWereFilled) {
  Descriptors descriptors;
  const int low = descriptors.Open(MakeAnyFile());
  descriptors.ReserveNumbersBelow(1500);
  EXPECT_EQ(descriptors.Open(MakeAnyFile()), 1500);
  EXPECT_EQ(descriptors.Close(low), 0);
  EXPECT_EQ(descriptors.Open(MakeAnyFile()), 1501);
  descriptors.CloseAll();
  EXPECT_EQ(descriptors.Open(MakeAnyFile()), low);
}

TEST(DescriptorsTest, RunOut) {
  Descriptors descriptors;
  for (int i = 0; i < Descriptors::kMost; ++i)
    ASSERT_EQ(descriptors.Open(MakeAnyFile()), Descriptors::kFirst + i);
  EXPECT_EQ(descriptors.Open(MakeAnyFile()), -EMFILE);
}

TEST(DescriptorsTest, ARealFileThatClientCodeLeftOpenIsClosedAfterTheRun) {
  Descriptors descriptors;
  const int fd = open("/dev/null", O_RDONLY);
  ASSERT_TRUE(descriptors.RecordRealOpen(fd));
  descriptors.CloseAll();
  EXPECT_EQ(fcntl(fd, F_GETFD), -1);
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
