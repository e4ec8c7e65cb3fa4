// Tasks by themselves, and how the virtual host chooses among them.
#include "sim/host/tasks/tasks.h"

#include <gtest/gtest.h>

#include <cerrno>
#include <string>

#include "sim/host/machine/test_host.h"
#include "sim/host/memory/stack_memory.h"

namespace cmapsim {
inline namespace host {
namespace {

std::string g_told;  // what tasks did, in order; outlives frames that are left

// --- By themselves: a task that ends gives its turn to the first one

class TasksTest : public testing::Test {
 protected:
  void SetUp() override {
    g_told.clear();
    tasks_.OnFinish([this](ClientThread& me) -> ClientThread& {
      tasks_.NoteFinished(me);
      return tasks_.first();
    });
    tasks_.BeginRun();
  }
  void TearDown() override { tasks_.EndOthers(); }

  ClientThread& Create(int number, std::function<void()> body) {
    return *tasks_.Create(number, std::move(body));
  }

  Tasks tasks_;
};

TEST_F(TasksTest, ATaskBeginsWithTheBlockedSignalsOfItsMaker) {
  tasks_.current().blocked_signals = 5;
  tasks_.current().pending_signals.mask = 2;
  const ClientThread& one = Create(1, [] {});
  EXPECT_EQ(one.blocked_signals, 5U);
  EXPECT_EQ(one.pending_signals.mask, 0U);
  tasks_.EndOthers();
  tasks_.BeginRun();
  EXPECT_EQ(tasks_.current().blocked_signals, 0U);
}

using InvariantDeathTest = TasksTest;

TEST_F(InvariantDeathTest, OneTaskRunsAtATime) {
  // Other tasks wake the new one, so its own still take their first for the current one.
  const auto wake_without_switch = [this] { Tasks().SwitchTo(Create(1, [] {})); };
  EXPECT_EXIT(wake_without_switch(), testing::ExitedWithCode(2),
              "internal error: a task is running");
}

TEST_F(InvariantDeathTest, ACaseBeginsWithOneTask) {
  const auto begin_with_two = [this] {
    Create(1, [] {});
    tasks_.BeginRun();
  };
  EXPECT_EXIT(begin_with_two(), testing::ExitedWithCode(2), "internal error: a task from");
}

TEST_F(InvariantDeathTest, TimeNeverGoesBack) {
  const auto go_back = [] {
    TestHost& host = TestHost::Get();
    host.Run([&] { host->time().AdvanceByWorkTo(-1); });
  };
  EXPECT_EXIT(go_back(), testing::ExitedWithCode(2), "internal error: virtual time went");
}

TEST_F(TasksTest, EachHasItsOwnErrnoAndAStackAtItsOwnPlace) {
  const char* where[3] = {};
  for (const int number : {1, 2}) {
    errno = 0;
    tasks_.SwitchTo(Create(number, [&where, number] {
      char here = 0;
      where[number] = &here;
      errno = ENOENT;
    }));
    EXPECT_EQ(errno, 0);
  }
  for (const int number : {1, 2}) {
    const uintptr_t stack = kStacks + static_cast<uintptr_t>(number) * kStackStep;
    const auto address = reinterpret_cast<uintptr_t>(where[number]);
    EXPECT_GT(address, stack);
    EXPECT_LE(address, stack + kStackStep);
  }
}

TEST_F(TasksTest, OneThatNeverHadATurnRunsNothingAtTheEnd) {
  Create(1, [] { g_told += "one "; });
  EXPECT_TRUE(tasks_.several());
  tasks_.EndOthers();
  EXPECT_EQ(g_told, "");
  EXPECT_FALSE(tasks_.several());
  EXPECT_EQ(tasks_.Find(1), nullptr);
}

TEST_F(TasksTest, OneThatWasJoinedOrDetachedIsForgottenWhenTheNextIsMade) {
  ClientThread& one = Create(1, [] {});
  ClientThread& two = Create(2, [] {});
  Create(3, [] {});
  for (const int number : {1, 2, 3}) tasks_.SwitchTo(*tasks_.Find(number));
  const pthread_t thread = one.thread;
  EXPECT_EQ(tasks_.FindThread(thread), &one);
  one.joined = true;
  two.detached = true;
  EXPECT_EQ(tasks_.FindThread(thread), nullptr);
  Create(4, [] {});
  EXPECT_EQ(tasks_.Find(1), nullptr);
  EXPECT_EQ(tasks_.Find(2), nullptr);
  EXPECT_NE(tasks_.Find(3), nullptr);
}

// --- On the virtual host

class HostTasks : public testing::Test {
 protected:
  void SetUp() override { g_told.clear(); }

  // Starts a task that sleeps for `seconds`, and then notes its number and the time.
  void StartSleeper(int number, int seconds) {
    host_->StartTask(number, [this, number, seconds] {
      host_->Sleep(seconds * kSecond);
      LogTaskAndTime(number);
    });
  }
  void LogTaskAndTime(int number) {
    g_told += std::to_string(number) + "@" + std::to_string(host_->Now() / kSecond) + " ";
  }
  void WaitForEver(const char* what) {
    host_->waits().Until(
        kForever, [] { return false; }, what);
  }

  TestHost& host_ = TestHost::Get();
};

TEST_F(HostTasks, SleepersGoOnInTheOrderOfTime) {
  host_.Run([&] {
    StartSleeper(1, 3);
    StartSleeper(2, 1);
    StartSleeper(3, 2);
    host_->Sleep(4 * kSecond);
    LogTaskAndTime(0);
  });
  EXPECT_EQ(g_told, "2@1 3@2 1@3 0@4 ");
}

TEST_F(HostTasks, AtTheSameInstantTheLowestNumberIsFirst) {
  host_.Run([&] {
    for (const int number : {3, 1, 2}) StartSleeper(number, 1);
    host_->Sleep(kSecond);
    LogTaskAndTime(0);
    host_->Sleep(kSecond);
  });
  EXPECT_EQ(g_told, "0@1 1@1 2@1 3@1 ");
}

TEST_F(HostTasks, AJoinWaitsForTheEnd) {
  host_.Run([&] {
    StartSleeper(1, 2);
    EXPECT_TRUE(host_->JoinTask(1));
    LogTaskAndTime(0);
    EXPECT_TRUE(host_->JoinTask(1)) << "one that has ended";
    EXPECT_FALSE(host_->JoinTask(2)) << "one that never was";
  });
  EXPECT_EQ(g_told, "1@2 0@2 ");
}

TEST_F(HostTasks, ANumberIsGivenOnce) {
  host_.Run([&] {
    EXPECT_TRUE(host_->StartTask(1, [] {}));
    EXPECT_FALSE(host_->StartTask(1, [] { g_told += "never "; }));
    host_->JoinTask(1);
  });
  EXPECT_EQ(g_told, "");
}

TEST_F(HostTasks, ItIsADeadlockIfAllWaitForEver) {
  const EndingKind ending = host_.Run([&] {
    host_->StartTask(1, [&] { WaitForEver("lock"); });
    WaitForEver("poll");
    g_told += "never ";
  });
  EXPECT_EQ(ending, EndingKind::kDeadlock);
  EXPECT_EQ(host_.ending(), "deadlock task 0: poll; task 1: lock");
  EXPECT_EQ(g_told, "");
}

TEST_F(HostTasks, AJoinOfOneThatNeverEndsIsADeadlockToo) {
  const EndingKind ending = host_.Run([&] {
    host_->StartTask(1, [&] { host_->JoinTask(0); });
    host_->JoinTask(1);
  });
  EXPECT_EQ(ending, EndingKind::kDeadlock);
  EXPECT_EQ(host_.ending(), "deadlock task 0: join; task 1: join");
}

TEST_F(HostTasks, WaitingInSlicesPastTheHorizonIsAStall) {
  Plan plan;
  plan.horizon_ns = 10 * kSecond;
  const EndingKind ending = host_.Run(plan, [&] {
    host_->StartTask(1, [&] { WaitForEver("lock"); });
    for (;;) {
      host_->waits().Until(
          host_->Now() + kSecond, [] { return false; }, "slice");
    }
  });
  EXPECT_EQ(ending, EndingKind::kStall);
  EXPECT_EQ(host_.ending(), "stall task 0: slice; task 1: lock");
  EXPECT_EQ(host_->Now(), 10 * kSecond);
}

TEST_F(HostTasks, TheRunEndsWithTheFirstTask) {
  const EndingKind ending = host_.Run([&] {
    StartSleeper(1, 9);
    host_->StartTask(2, [&] { WaitForEver("lock"); });
    host_->Sleep(kSecond);
    LogTaskAndTime(0);
  });
  EXPECT_EQ(ending, EndingKind::kFinished);
  EXPECT_EQ(g_told, "0@1 ");
}

TEST_F(HostTasks, YieldingGoesRoundByNumber) {
  host_.Run([&] {
    for (const int number : {1, 2}) {
      host_->StartTask(number, [this, number] {
        for (int i = 0; i < 2; ++i) {
          g_told += std::to_string(number);
          host_->waits().Yield();
        }
      });
    }
    for (int i = 0; i < 3; ++i) {
      g_told += "0";
      host_->waits().Yield();
    }
  });
  EXPECT_EQ(g_told, "0120120");
}

TEST_F(HostTasks, OneThatParkedFirstIsWokenFirst) {
  static const int kLock = 0;
  host_.Run([&] {
    for (const int number : {1, 2, 3}) {
      host_->StartTask(number, [this, number] {
        EXPECT_EQ(host_->waits().Park(&kLock, kForever, "lock"), WakeReason::kReady);
        g_told += std::to_string(number);
      });
    }
    host_->Sleep(kSecond);
    host_->waits().Unpark(&kLock, false);
    host_->Sleep(kSecond);
    g_told += " ";
    host_->waits().Unpark(&host_, true);
    host_->Sleep(kSecond);
    g_told += " ";
    host_->waits().Unpark(&kLock, true);
    host_->Sleep(kSecond);
  });
  EXPECT_EQ(g_told, "1  23");
}

TEST_F(HostTasks, OneThatNobodyWakesGoesOnAtItsDeadline) {
  host_.Run([&] {
    EXPECT_EQ(host_->waits().Park(this, 2 * kSecond, "lock"), WakeReason::kTimeout);
    EXPECT_EQ(host_->Now(), 2 * kSecond);
  });
}

TEST_F(HostTasks, APlansScheduleSwitchesBeforeThatCall) {
  Plan plan;
  plan.schedule.switches = {{.at = 3, .task = 1}};
  host_.Run(plan, [&] {
    host_->StartTask(1, [&] { g_told += "one "; });
    for (int call = 1; call <= 4; ++call) {
      InjectedFaults injected;
      host_->OnCall(LibcCall::poll, injected);
      g_told += std::to_string(call) + " ";
    }
  });
  EXPECT_EQ(g_told, "1 2 one 3 4 ");
  EXPECT_NE(host_.trace().find("| switch from=0 to=1 at=3\n"), std::string_view::npos)
      << host_.trace();
}

TEST_F(HostTasks, ASignalForOneTaskInterruptsThatOne) {
  host_.Run([&] {
    struct sigaction action = {};
    action.sa_handler = [](int) { g_told += "handler "; };
    host_->signals().SetAction(SIGUSR1, action);
    host_->StartTask(1, [&] {
      const WakeReason woken = host_->waits().Until(
          kForever, [] { return false; }, "lock", OnSignal::kInterrupt);
      g_told += woken == WakeReason::kInterrupted ? "interrupted " : "never ";
    });
    host_->Sleep(kSecond);
    host_->delivery().RaiseFor(*host_->tasks().Find(1), SIGUSR1);
    host_->JoinTask(1);
    LogTaskAndTime(0);
  });
  EXPECT_EQ(g_told, "handler interrupted 0@1 ");
}

TEST_F(HostTasks, AKeysDestructorRunsAtTheEndOfItsTask) {
  host_.Run([&] {
    host_->tasks().keys().push_back(
        {true, [](void* value) { g_told += static_cast<char*>(value); }});
    host_->StartTask(1, [&] {
      static char text[] = "value ";
      host_->tasks().current().values.resize(1);
      host_->tasks().current().values[0] = text;
      g_told += "body ";
    });
    host_->JoinTask(1);
    LogTaskAndTime(0);
  });
  EXPECT_EQ(g_told, "body value 0@0 ");
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
