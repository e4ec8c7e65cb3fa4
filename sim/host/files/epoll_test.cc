// Tests which events epoll reports. calls/like_linux_test.cc compares plain levels and edges, and
// their order, with Linux.
#include "sim/host/files/epoll.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

#include "sim/host/files/descriptors.h"

namespace cmapsim {
inline namespace host {
namespace {

struct TestFile final : VirtualFile {
  TestFile() : VirtualFile(Kind::kOfService) {}
  short Readiness() override { return ready; }
  short ready = POLLOUT;
};

class EpollTest : public testing::Test {
 protected:
  Epoll* Open() {
    return descriptors_.Find(descriptors_.Open(std::make_unique<Epoll>()))->As<Epoll>();
  }
  // Opens a file that becomes readable after Write().
  int Counter() { return descriptors_.Open(std::make_unique<TestFile>()); }
  TestFile& File(int fd) { return static_cast<TestFile&>(*descriptors_.Find(fd)); }
  void Write(int fd) {
    File(fd).ready |= POLLIN;
    File(fd).Wake(POLLIN);
  }
  void Read(int fd) { File(fd).ready = POLLOUT; }

  int Control(Epoll& epoll, int operation, int fd, uint32_t events) {
    const epoll_event event = {events, {.fd = fd}};
    return epoll.Control(operation, File(fd), &event);
  }
  int Add(int fd, uint32_t events) { return Control(*epoll_, EPOLL_CTL_ADD, fd, events); }
  int Modify(int fd, uint32_t events) { return Control(*epoll_, EPOLL_CTL_MOD, fd, events); }
  int Delete(int fd) { return epoll_->Control(EPOLL_CTL_DEL, File(fd), nullptr); }

  // Returns "64:in 65:in,hup", in the order of the reports. Ready must agree with it.
  std::string Take(int most = 8) { return Take(*epoll_, most); }
  std::string Take(Epoll& epoll, int most = 8) {
    const bool ready = epoll.Readiness() != 0;
    struct epoll_event events[8];
    const int count = epoll.Take(events, most);
    EXPECT_EQ(ready, count > 0);
    return Text(events, count);
  }
  static std::string Text(const struct epoll_event* events, int count) {
    static constexpr std::pair<uint32_t, const char*> kNames[] = {
        {EPOLLIN, "in"}, {EPOLLOUT, "out"}, {EPOLLERR, "err"}, {EPOLLHUP, "hup"}};
    std::string text;
    for (int i = 0; i < count; ++i) {
      text += (i > 0 ? " " : "") + std::to_string(events[i].data.fd) + ":";
      std::string names;
      for (const auto& [bit, name] : kNames) {
        if ((events[i].events & bit) != 0) names += (names.empty() ? "" : ",") + std::string(name);
      }
      text += names;
    }
    return text;
  }
  static std::string In(int fd) { return std::to_string(fd) + ":in"; }

  Descriptors descriptors_;
  Epoll* const epoll_ = Open();
};

TEST_F(EpollTest, AFileThatIsReadyWhenItIsAddedIsAnEdge) {
  const int fd = Counter();
  Write(fd);
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, AnEdgeThatIsReadBeforeItsReportIsNotReported) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  Write(fd);
  EXPECT_TRUE(epoll_->Readiness() != 0);
  Read(fd);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, WithOneshotAFileIsReportedOnceUntilItIsModified) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLONESHOT), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), "");
  Write(fd);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Modify(fd, EPOLLIN | EPOLLONESHOT), 0);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, AModifiedFileIsAnEdgeAgain) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Modify(fd, EPOLLIN | EPOLLET), 0);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Modify(fd, 0), 0);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, OnlyWhatWasAskedForIsReported) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLOUT), 0);
  EXPECT_EQ(Take(), std::to_string(fd) + ":out");
  Write(fd);
  EXPECT_EQ(Take(), std::to_string(fd) + ":out");
}

TEST_F(EpollTest, AHangUpIsReportedEvenIfNotAskedFor) {
  const int reader = Counter();
  EXPECT_EQ(Add(reader, 0), 0);
  EXPECT_EQ(Take(), "");
  File(reader).ready |= POLLHUP;
  EXPECT_EQ(Take(), std::to_string(reader) + ":hup");
}

TEST_F(EpollTest, AReportedLevelMovesBehindTheOthers) {
  const int a = Counter();
  const int b = Counter();
  const int c = Counter();
  for (const int fd : {a, b, c}) EXPECT_EQ(Add(fd, EPOLLIN), 0);
  for (const int fd : {a, b, c}) Write(fd);
  EXPECT_EQ(Take(1), In(a));
  EXPECT_EQ(Take(1), In(b));
  EXPECT_EQ(Take(2), In(c) + " " + In(a));
  EXPECT_EQ(Take(), In(b) + " " + In(c) + " " + In(a));
}

TEST_F(EpollTest, EventsThatFindNoSpaceAreNotLost) {
  const int a = Counter();
  const int b = Counter();
  for (const int fd : {a, b}) EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  for (const int fd : {a, b}) Write(fd);
  EXPECT_EQ(Take(1), In(a));
  EXPECT_EQ(Take(1), In(b));
  EXPECT_EQ(Take(1), "");
}

TEST_F(EpollTest, MistakesAreErrors) {
  const int fd = Counter();
  EXPECT_EQ(Modify(fd, EPOLLIN), -ENOENT);
  EXPECT_EQ(Delete(fd), -ENOENT);
  EXPECT_EQ(epoll_->Control(EPOLL_CTL_ADD, File(fd), nullptr), -EFAULT);
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Add(fd, EPOLLIN), -EEXIST);
  EXPECT_EQ(Control(*epoll_, 77, fd, EPOLLIN), -EINVAL);
  EXPECT_EQ(Delete(fd), 0);
  EXPECT_EQ(Delete(fd), -ENOENT);
}

TEST_F(EpollTest, ADeletedFileIsNotReported) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  Write(fd);
  EXPECT_TRUE(epoll_->Readiness() != 0);
  EXPECT_EQ(Delete(fd), 0);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, AClosedFileIsForgotten) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  Write(fd);
  EXPECT_TRUE(epoll_->Readiness() != 0);
  descriptors_.Close(fd);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Counter(), fd) << "the number is given out again";
  Write(fd);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Take(), In(fd));
}

TEST_F(EpollTest, TwoSetsReportIndependently) {
  Epoll& second = *Open();
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  EXPECT_EQ(Control(second, EPOLL_CTL_ADD, fd, EPOLLIN), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Take(second), In(fd));
  EXPECT_EQ(Take(second), In(fd));
  EXPECT_EQ(Delete(fd), 0);
  EXPECT_EQ(Take(second), In(fd));
}

TEST_F(EpollTest, TheDataComesBackAsItWasGiven) {
  const int fd = Counter();
  struct epoll_event event = {};
  event.events = EPOLLIN;
  event.data.u64 = 0x1122334455667788;
  EXPECT_EQ(epoll_->Control(EPOLL_CTL_ADD, File(fd), &event), 0);
  Write(fd);
  ASSERT_EQ(epoll_->Take(&event, 1), 1);
  EXPECT_EQ(event.data.u64, 0x1122334455667788U);
}

TEST_F(EpollTest, AFaultReportsEverythingThatIsWatched) {
  const int a = Counter();
  const int b = Counter();
  EXPECT_EQ(Add(a, EPOLLIN), 0);
  EXPECT_EQ(Add(b, EPOLLOUT), 0);
  struct epoll_event events[8];
  EXPECT_EQ(Text(events, epoll_->ReportAllAsReady(events, 8, EPOLLERR)),
            std::to_string(a) + ":err " + std::to_string(b) + ":err");
  EXPECT_EQ(Text(events, epoll_->ReportAllAsReady(events, 1, EPOLLERR)),
            std::to_string(a) + ":err");
  EXPECT_EQ(epoll_->ReportAllAsReady(events, 8, EPOLLET), 0);
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
