// Tests which events epoll reports: level-triggered, edge-triggered, one-shot, their order, and
// several sets.
#include "sim/host/files/epoll.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include <array>
#include <memory>
#include <string>
#include <utility>

#include "sim/host/machine/test_host.h"
#include "sim/program/files/event_files.h"
#include "sim/program/files/pair_files.h"

namespace cmapsim::inline host {
namespace {

class EpollTest : public testing::Test {
 protected:
  void SetUp() override { epoll_ = Open(&epoll_fd_); }
  void TearDown() override {
    epoll_ = nullptr;
    host_->descriptors().CloseAll();
  }

  Epoll* Open(int* fd) {
    auto epoll = std::make_unique<Epoll>(host_->descriptors(), host_->tasks());
    Epoll* const made = epoll.get();
    *fd = host_->descriptors().Open(std::move(epoll));
    return made;
  }
  // An eventfd: readable after a write.
  int Counter() { return host_->descriptors().Open(std::make_unique<EventCounter>(0, false)); }
  std::array<int, 2> Pipe() {
    FilePair pipe = MakePipe();
    const int read_end = host_->descriptors().Open(std::move(pipe.first));
    return {read_end, host_->descriptors().Open(std::move(pipe.second))};
  }
  VirtualFile& File(int fd) { return *host_->descriptors().Find(fd)->object; }
  void Write(int fd) { EXPECT_EQ(File(fd).Write(std::string_view("\1\0\0\0\0\0\0\0", 8)), 8); }
  void Read(int fd) {
    char bytes[8];
    EXPECT_EQ(File(fd).Read(me(), bytes, sizeof bytes, 0), 8);
  }
  ClientThread& me() { return host_->tasks().current(); }

  static int Control(Epoll& epoll, int operation, int fd, uint32_t events) {
    struct epoll_event event = {};
    event.events = events;
    event.data.fd = fd;
    return epoll.Control(operation, fd, &event);
  }
  int Add(int fd, uint32_t events) { return Control(*epoll_, EPOLL_CTL_ADD, fd, events); }
  int Modify(int fd, uint32_t events) { return Control(*epoll_, EPOLL_CTL_MOD, fd, events); }
  int Delete(int fd) { return epoll_->Control(EPOLL_CTL_DEL, fd, nullptr); }

  // Returns "64:in 65:in,hup", in the order of the reports. Ready must agree with it.
  std::string Take(int most = 8) { return Take(*epoll_, most); }
  std::string Take(Epoll& epoll, int most = 8) {
    const bool ready = epoll.Ready(me());
    struct epoll_event events[8];
    const int count = epoll.Take(me(), events, most);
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

  TestHost& host_ = TestHost::Get();
  Epoll* epoll_ = nullptr;
  int epoll_fd_ = -1;
};

TEST_F(EpollTest, ALevelIsReportedWhileItLasts) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Take(), "");
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), In(fd));
  Read(fd);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, AnEdgeIsReportedOnce) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), "");
  Write(fd);
  EXPECT_EQ(Take(), In(fd)) << "more came, though nothing was read";
  EXPECT_EQ(Take(), "");
}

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
  EXPECT_TRUE(epoll_->Ready(me()));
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

TEST_F(EpollTest, ExclusiveIsReportedLikeAnyOther) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN | EPOLLEXCLUSIVE), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Take(), In(fd));
}

// Compares the answers with those of the kernel's epoll.
TEST_F(EpollTest, ExclusiveIsRefusedWhereTheKernelRefusesIt) {
  const int real_epoll = epoll_create1(EPOLL_CLOEXEC);
  const int real_inner = epoll_create1(EPOLL_CLOEXEC);
  const int real = eventfd(0, EFD_CLOEXEC);
  int inner = -1;
  Open(&inner);
  const int fd = Counter();
  const auto both = [&](int operation, bool nested, uint32_t events) {
    struct epoll_event event = {};
    event.events = events;
    const bool failed = epoll_ctl(real_epoll, operation, nested ? real_inner : real, &event) != 0;
    EXPECT_EQ(Control(*epoll_, operation, nested ? inner : fd, events), failed ? -errno : 0)
        << operation << " " << events;
  };
  both(EPOLL_CTL_MOD, false, EPOLLIN | EPOLLEXCLUSIVE);
  both(EPOLL_CTL_ADD, true, EPOLLIN | EPOLLEXCLUSIVE);
  both(EPOLL_CTL_ADD, false, EPOLLIN | EPOLLEXCLUSIVE | EPOLLONESHOT);
  both(EPOLL_CTL_ADD, false, EPOLLIN | EPOLLEXCLUSIVE | EPOLLET);
  both(EPOLL_CTL_ADD, false, EPOLLIN | EPOLLEXCLUSIVE);
  both(EPOLL_CTL_MOD, false, EPOLLIN | EPOLLEXCLUSIVE);
  both(EPOLL_CTL_MOD, false, EPOLLIN);
  both(EPOLL_CTL_DEL, false, EPOLLEXCLUSIVE);
  both(EPOLL_CTL_ADD, false, EPOLLIN);
  both(EPOLL_CTL_MOD, false, EPOLLOUT);
  for (const int made : {real_epoll, real_inner, real}) close(made);
}

TEST_F(EpollTest, OnlyWhatWasAskedForIsReported) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLOUT), 0);
  EXPECT_EQ(Take(), std::to_string(fd) + ":out");
  Write(fd);
  EXPECT_EQ(Take(), std::to_string(fd) + ":out");
}

TEST_F(EpollTest, AHangUpIsReportedEvenIfNotAskedFor) {
  const auto [reader, writer] = Pipe();
  EXPECT_EQ(Add(reader, 0), 0);
  EXPECT_EQ(Take(), "");
  host_->descriptors().Close(writer);
  EXPECT_EQ(Take(), std::to_string(reader) + ":hup");
}

TEST_F(EpollTest, FilesAreReportedInTheOrderInWhichTheyBecameReady) {
  const int a = Counter();
  const int b = Counter();
  const int c = Counter();
  for (const int fd : {a, b, c}) EXPECT_EQ(Add(fd, EPOLLIN | EPOLLET), 0);
  for (const int fd : {c, a, b}) Write(fd);
  EXPECT_EQ(Take(), In(c) + " " + In(a) + " " + In(b));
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

TEST_F(EpollTest, EventsThatFindNoRoomAreNotLost) {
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
  EXPECT_EQ(epoll_->Control(EPOLL_CTL_ADD, fd, nullptr), -EFAULT);
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Add(fd, EPOLLIN), -EEXIST);
  EXPECT_EQ(Control(*epoll_, 77, fd, EPOLLIN), -EINVAL);
  EXPECT_EQ(Add(epoll_fd_, EPOLLIN), -EINVAL);
  EXPECT_EQ(Delete(fd), 0);
  EXPECT_EQ(Delete(fd), -ENOENT);
  host_->descriptors().Close(fd);
  EXPECT_EQ(Add(fd, EPOLLIN), -EBADF);
}

TEST_F(EpollTest, AFileCannotBeWatched) {
  EXPECT_EQ(
      Add(host_->descriptors().Open(std::make_unique<PathFile>("/dev/shm", true, 0)), EPOLLIN),
      -EPERM);
}

TEST_F(EpollTest, ADeletedFileIsNotReported) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  Write(fd);
  EXPECT_TRUE(epoll_->Ready(me()));
  EXPECT_EQ(Delete(fd), 0);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, AClosedFileIsForgotten) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  Write(fd);
  EXPECT_TRUE(epoll_->Ready(me()));
  host_->descriptors().Close(fd);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Counter(), fd) << "the number is given out again";
  Write(fd);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Take(), In(fd));
}

// epoll(7), Q6.
TEST_F(EpollTest, AFileUnderAnotherNumberIsStillReportedAsTheClosedOne) {
  const int fd = Counter();
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  const int other = host_->descriptors().Duplicate(fd, 0, false);
  host_->descriptors().Close(fd);
  Write(other);
  EXPECT_EQ(Take(), In(fd));
  EXPECT_EQ(Delete(fd), -EBADF);
  host_->descriptors().Close(other);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, OneFileIsWatchedUnderEachOfItsNumbers) {
  const int fd = Counter();
  const int other = host_->descriptors().Duplicate(fd, 0, false);
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Add(other, EPOLLIN), 0);
  Write(fd);
  EXPECT_EQ(Take(), In(fd) + " " + In(other));
}

TEST_F(EpollTest, TwoSetsReportIndependently) {
  int second_fd = -1;
  Epoll& second = *Open(&second_fd);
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

TEST_F(EpollTest, ASetInASetIsReadyWhenSomethingInItIs) {
  int inner_fd = -1;
  Epoll& inner = *Open(&inner_fd);
  const int fd = Counter();
  EXPECT_EQ(Control(inner, EPOLL_CTL_ADD, fd, EPOLLIN), 0);
  EXPECT_EQ(Add(inner_fd, EPOLLIN), 0);
  EXPECT_EQ(Take(), "");
  Write(fd);
  EXPECT_EQ(Take(), In(inner_fd));
  EXPECT_EQ(Take(inner), In(fd));
  Read(fd);
  EXPECT_EQ(Take(), "");
}

TEST_F(EpollTest, SetsDoNotWatchEachOtherInACircle) {
  int inner_fd = -1;
  Epoll& inner = *Open(&inner_fd);
  EXPECT_EQ(Add(inner_fd, EPOLLIN), 0);
  EXPECT_EQ(Control(inner, EPOLL_CTL_ADD, epoll_fd_, EPOLLIN), -ELOOP);
}

TEST_F(EpollTest, SetsNestFiveDeep) {
  int watched = epoll_fd_;
  for (int depth = 1; depth < 5; ++depth) {
    int fd = -1;
    EXPECT_EQ(Control(*Open(&fd), EPOLL_CTL_ADD, watched, EPOLLIN), 0) << depth;
    watched = fd;
  }
  int fd = -1;
  EXPECT_EQ(Control(*Open(&fd), EPOLL_CTL_ADD, watched, EPOLLIN), -ELOOP);
}

TEST_F(EpollTest, TheDataComesBackAsItWasGiven) {
  const int fd = Counter();
  struct epoll_event event = {};
  event.events = EPOLLIN;
  event.data.u64 = 0x1122334455667788;
  EXPECT_EQ(epoll_->Control(EPOLL_CTL_ADD, fd, &event), 0);
  Write(fd);
  ASSERT_EQ(epoll_->Take(me(), &event, 1), 1);
  EXPECT_EQ(event.data.u64, 0x1122334455667788U);
}

TEST_F(EpollTest, ASignalFileIsReadyForTheTaskThatHasTheSignal) {
  const int fd =
      host_->descriptors().Open(std::make_unique<SignalFile>(host_->signals(), SignalBit(SIGTERM)));
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  ClientThread other;
  other.pending_signals = SignalBit(SIGTERM);
  EXPECT_FALSE(epoll_->Ready(me()));
  EXPECT_TRUE(epoll_->Ready(other));
}

TEST_F(EpollTest, AFaultReportsEverythingThatIsWatched) {
  const int a = Counter();
  const int b = Counter();
  EXPECT_EQ(Add(a, EPOLLIN), 0);
  EXPECT_EQ(Add(b, EPOLLOUT), 0);
  struct epoll_event events[8];
  EXPECT_EQ(Text(events, epoll_->Pretend(events, 8, EPOLLERR)),
            std::to_string(a) + ":err " + std::to_string(b) + ":err");
  EXPECT_EQ(Text(events, epoll_->Pretend(events, 1, EPOLLERR)), std::to_string(a) + ":err");
  EXPECT_EQ(epoll_->Pretend(events, 8, EPOLLET), 0);
}

TEST_F(EpollTest, RealDescriptorsAreReportedBesideVirtualOnes) {
  int real[2];
  ASSERT_EQ(pipe2(real, O_CLOEXEC), 0);
  const int fd = Counter();
  EXPECT_EQ(Add(real[0], EPOLLIN), 0);
  EXPECT_EQ(Add(real[0], EPOLLIN), -EEXIST);
  EXPECT_EQ(Add(fd, EPOLLIN), 0);
  EXPECT_EQ(Take(), "");
  EXPECT_EQ(write(real[1], "x", 1), 1);
  EXPECT_EQ(Take(), In(real[0]));
  Write(fd);
  EXPECT_EQ(Take(), In(real[0]) + " " + In(fd));
  EXPECT_EQ(Delete(real[0]), 0);
  EXPECT_EQ(Delete(real[0]), -ENOENT);
  EXPECT_EQ(Take(), In(fd));
  for (const int end : real) close(end);
}

}  // namespace
}  // namespace cmapsim::host
