// Signals by themselves, and how the virtual host delivers them.
#include "sim/host/tasks/signals.h"

#include <gtest/gtest.h>

#include <deque>
#include <string>

#include "sim/host/machine/test_host.h"

namespace cmapsim {
inline namespace host {
namespace {

struct sigaction Handler(void (*handler)(int), int flags = 0) {
  struct sigaction action = {};
  action.sa_handler = handler;
  action.sa_flags = flags;
  return action;
}

// --- By themselves

class SignalsTest : public testing::Test {
 protected:
  Signals signals_;
  ClientThread task_;
};

TEST_F(SignalsTest, TheLowestComesFirstWhicheverWasRaisedFirst) {
  EXPECT_FALSE(signals_.HasUnblockedPending(task_));
  EXPECT_EQ(signals_.Take(task_), 0);
  signals_.Raise(SIGTERM);
  signals_.RaiseFor(task_, SIGUSR2);
  signals_.Raise(SIGHUP);
  EXPECT_TRUE(signals_.HasUnblockedPending(task_));
  EXPECT_EQ(signals_.Take(task_), SIGHUP);
  EXPECT_EQ(signals_.Take(task_), SIGUSR2);
  EXPECT_EQ(signals_.Take(task_), SIGTERM);
  EXPECT_EQ(signals_.Take(task_), 0);
}

TEST_F(SignalsTest, OneThatIsPendingTwiceComesOnce) {
  signals_.Raise(SIGUSR1);
  signals_.Raise(SIGUSR1);
  EXPECT_EQ(signals_.Take(task_), SIGUSR1);
  EXPECT_EQ(signals_.Take(task_), 0);
}

TEST_F(SignalsTest, ARealTimeSignalComesAsOftenAsItWasSent) {
  for (int i = 0; i < 2; ++i) signals_.Raise(SIGRTMIN);
  for (const int taken : {SIGRTMIN, SIGRTMIN, 0}) EXPECT_EQ(signals_.Take(task_), taken);
  for (int i = 0; i < 2; ++i) signals_.RaiseFor(task_, SIGRTMIN);
  for (const int taken : {SIGRTMIN, SIGRTMIN, 0}) EXPECT_EQ(signals_.Take(task_), taken);
}

TEST_F(SignalsTest, OneForTheTaskAndForTheProcessComesTwice) {
  signals_.Raise(SIGUSR1);
  signals_.RaiseFor(task_, SIGUSR1);
  EXPECT_EQ(signals_.Take(task_), SIGUSR1);
  EXPECT_EQ(task_.pending_signals.mask, 0U) << "the task's own goes first";
  EXPECT_EQ(signals_.Take(task_), SIGUSR1);
  EXPECT_EQ(signals_.Take(task_), 0);
}

TEST_F(SignalsTest, OneForATaskDoesNotReachAnother) {
  ClientThread other;
  signals_.RaiseFor(task_, SIGUSR1);
  EXPECT_FALSE(signals_.HasUnblockedPending(other));
  EXPECT_EQ(signals_.PendingFor(other), 0U);
  EXPECT_EQ(signals_.Take(other), 0);
  EXPECT_EQ(signals_.Take(task_), SIGUSR1);
}

TEST_F(SignalsTest, OneForTheProcessGoesToTheFirstTaskThatTakesIt) {
  ClientThread blocks;
  ClientThread takes;
  blocks.blocked_signals = SignalBit(SIGUSR1);
  signals_.Raise(SIGUSR1);
  EXPECT_EQ(signals_.Take(blocks), 0);
  EXPECT_EQ(signals_.Take(takes), SIGUSR1);
  blocks.blocked_signals = 0;
  EXPECT_EQ(signals_.Take(blocks), 0);
}

TEST_F(SignalsTest, SomeAreIgnoredByDefaultAndOthersByRequest) {
  EXPECT_TRUE(signals_.Ignored(SIGCHLD));
  EXPECT_TRUE(signals_.Ignored(SIGWINCH));
  EXPECT_FALSE(signals_.Ignored(SIGTERM));
  signals_.SetAction(SIGTERM, Handler(SIG_IGN));
  signals_.SetAction(SIGCHLD, Handler([](int) {}));
  EXPECT_TRUE(signals_.Ignored(SIGTERM, task_));
  EXPECT_FALSE(signals_.Ignored(SIGCHLD));
  task_.blocked_signals = SignalBit(SIGTERM);
  EXPECT_FALSE(signals_.Ignored(SIGTERM, task_)) << "who blocks it may wait for it";
}

TEST_F(SignalsTest, ARunBeginsWithoutHandlersAndWithNothingPending) {
  const auto handler = [](int) {};
  signals_.SetAction(SIGUSR1, Handler(handler, SA_RESTART));
  EXPECT_EQ(signals_.action(SIGUSR1).sa_handler, static_cast<void (*)(int)>(handler));
  EXPECT_EQ(signals_.action(SIGUSR1).sa_flags, SA_RESTART);
  signals_.Raise(SIGUSR1);
  signals_.BeginRun();
  EXPECT_EQ(signals_.action(SIGUSR1).sa_handler, SIG_DFL);
  EXPECT_FALSE(signals_.HasUnblockedPending(task_));
}

TEST_F(SignalsTest, AMaskNeverHasKillOrStop) {
  sigset_t set;
  sigfillset(&set);
  EXPECT_EQ(MaskOf(set) & SignalBit(SIGKILL), 0U);
  EXPECT_EQ(MaskOf(set) & SignalBit(SIGSTOP), 0U);
  SetMask(SignalBit(SIGUSR1) | SignalBit(SIGTERM), set);
  EXPECT_EQ(sigismember(&set, SIGUSR1), 1);
  EXPECT_EQ(sigismember(&set, SIGTERM), 1);
  EXPECT_EQ(sigismember(&set, SIGHUP), 0);
  EXPECT_EQ(MaskOf(set), SignalBit(SIGUSR1) | SignalBit(SIGTERM));
}

// --- Delivered

std::string g_told;  // what handlers did, in order

void LogSignal(int signal) { g_told += std::to_string(signal) + " "; }

// Notes its run. The first run raises the same signal again from within.
void LogAndRaiseAgain(int signal) {
  g_told += "(";
  if (g_told.size() == 1) {
    TestHost::Get()->delivery().RaiseHere(signal);
    TestHost::Get()->OnReturn();
  }
  g_told += ")";
}

class DeliveredSignals : public testing::Test {
 protected:
  void SetUp() override { g_told.clear(); }

  void Set(int signal, void (*handler)(int), int flags = 0) {
    host_->signals().SetAction(signal, Handler(handler, flags));
  }
  // Raises the signal in a call, which then returns.
  void Deliver(int signal) {
    host_->delivery().RaiseHere(signal);
    host_->OnReturn();
  }
  ClientThread& me() { return host_->tasks().current(); }
  // Waits three seconds, with an alarm after one. Returns how the wait ended, and when.
  std::string WaitWithAlarm(OnSignal on_signal) {
    SendAfter(kSecond, SIGALRM);
    const WakeReason woken = host_->waits().Until(
        3 * kSecond, [] { return false; }, "wait", on_signal);
    const char* const how = woken == WakeReason::kTimeout ? "timeout" : "interrupted";
    return how + std::string(" ") + std::to_string(host_->Now() / kSecond);
  }

  void SendAfter(Nanos after_ns, int signal) {
    Step& step = sent_.emplace_back();
    step.op = Op::kSignal;
    step.signal = signal;
    step.after_ns = after_ns;
    host_->OtherStep(step);
  }

  TestHost& host_ = TestHost::Get();
  std::deque<Step> sent_;
};

TEST_F(DeliveredSignals, AHandlerRunsWhenACallIsDone) {
  host_.Run([&] {
    Set(SIGUSR1, LogSignal);
    Set(SIGUSR2, LogSignal);
    host_->delivery().RaiseHere(SIGUSR2);
    host_->delivery().RaiseHere(SIGUSR1);
    EXPECT_EQ(g_told, "");
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "10 12 ");
}

TEST_F(DeliveredSignals, AHandlersOwnSignalWaitsForItsEnd) {
  host_.Run([&] {
    Set(SIGUSR1, LogAndRaiseAgain);
    Deliver(SIGUSR1);
    EXPECT_EQ(me().blocked_signals, 0U);
  });
  EXPECT_EQ(g_told, "()()");
}

TEST_F(DeliveredSignals, WithNodeferItInterruptsTheHandler) {
  host_.Run([&] {
    Set(SIGUSR1, LogAndRaiseAgain, SA_NODEFER);
    Deliver(SIGUSR1);
  });
  EXPECT_EQ(g_told, "(())");
}

TEST_F(DeliveredSignals, AHandlersMaskHoldsWhileItRuns) {
  host_.Run([&] {
    struct sigaction action = Handler([](int) {
      TestHost::Get()->delivery().RaiseHere(SIGUSR2);
      TestHost::Get()->OnReturn();
      g_told += "end ";
    });
    SetMask(SignalBit(SIGUSR2), action.sa_mask);
    host_->signals().SetAction(SIGUSR1, action);
    Set(SIGUSR2, LogSignal);
    Deliver(SIGUSR1);
  });
  EXPECT_EQ(g_told, "end 12 ");
}

TEST_F(DeliveredSignals, WithResethandTheNextOneHasTheDefaultAction) {
  const EndingKind ending = host_.Run([&] {
    Set(SIGUSR1, LogSignal, static_cast<int>(SA_RESETHAND));
    Deliver(SIGUSR1);
    EXPECT_EQ(host_->signals().action(SIGUSR1).sa_handler, SIG_DFL);
    Deliver(SIGUSR1);
    g_told += "on ";
  });
  EXPECT_EQ(ending, EndingKind::kCrash);
  EXPECT_EQ(host_.ending(), "crash SIGUSR1");
  EXPECT_EQ(g_told, "10 ");
}

TEST_F(DeliveredSignals, WithSiginfoTheHandlerLearnsTheSender) {
  host_.Run([&] {
    struct sigaction action = {};
    action.sa_flags = SA_SIGINFO;
    action.sa_sigaction = [](int signal, siginfo_t* info, void*) {
      g_told = std::to_string(signal) + " " + std::to_string(info->si_signo) + " " +
               std::to_string(info->si_pid);
    };
    host_->signals().SetAction(SIGUSR1, action);
    Deliver(SIGUSR1);
  });
  EXPECT_EQ(g_told, "10 10 4242");
}

TEST_F(DeliveredSignals, TheKindOfWaitAndSaRestartDecideWhetherAHandlerEndsIt) {
  struct Case {
    OnSignal on_signal;
    int flags;
    const char* end;
  };
  for (const Case& c : {Case{OnSignal::kRestart, 0, "interrupted 1"},
                        Case{OnSignal::kRestart, SA_RESTART, "timeout 3"},
                        Case{OnSignal::kInterrupt, SA_RESTART, "interrupted 1"},
                        Case{OnSignal::kResume, 0, "timeout 3"}}) {
    host_.Run([&] {
      Set(SIGALRM, LogSignal, c.flags);
      EXPECT_EQ(WaitWithAlarm(c.on_signal), c.end);
    });
  }
  EXPECT_EQ(g_told, "14 14 14 14 ");
}

TEST_F(DeliveredSignals, OneHandlerWithoutRestartIsEnough) {
  host_.Run([&] {
    Set(SIGALRM, LogSignal, SA_RESTART);
    Set(SIGUSR1, LogSignal);
    host_->delivery().RaiseHere(SIGALRM);
    host_->delivery().RaiseHere(SIGUSR1);
    EXPECT_EQ(WaitWithAlarm(OnSignal::kRestart), "interrupted 0");
  });
  EXPECT_EQ(g_told, "10 14 ");
}

TEST_F(DeliveredSignals, ABlockedOneEndsNoWait) {
  host_.Run([&] {
    Set(SIGALRM, LogSignal);
    me().blocked_signals = SignalBit(SIGALRM);
    EXPECT_EQ(WaitWithAlarm(OnSignal::kInterrupt), "timeout 3");
    EXPECT_EQ(g_told, "");
    me().blocked_signals = 0;
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "14 ");
}

TEST_F(DeliveredSignals, AMaskForOneWaitHoldsForThatWait) {
  host_.Run([&] {
    Set(SIGALRM, LogSignal);
    me().blocked_signals = SignalBit(SIGALRM);
    sigset_t none;
    sigemptyset(&none);
    std::string ended;
    host_->waits().WithMask(&none, [&] {
      ended = WaitWithAlarm(OnSignal::kInterrupt);
      return 0;
    });
    EXPECT_EQ(ended, "interrupted 1");
    EXPECT_EQ(me().blocked_signals, SignalBit(SIGALRM));
  });
  EXPECT_EQ(g_told, "14 ");
}

TEST_F(DeliveredSignals, OneThatIsIgnoredInterruptsNothing) {
  host_.Run([&] {
    Set(SIGALRM, SIG_IGN);
    EXPECT_EQ(WaitWithAlarm(OnSignal::kInterrupt), "timeout 3");
  });
}

TEST_F(DeliveredSignals, AStoppedProcessRunsNoHandlerUntilItIsContinued) {
  for (const int signal : {SIGSTOP, SIGTSTP, SIGTTIN, SIGTTOU}) {
    g_told.clear();
    const EndingKind ending = host_.Run([&] {
      Set(SIGALRM, [](int) { g_told += std::to_string(TestHost::Get()->Now() / kSecond); });
      SendAfter(kMillisecond, signal);
      SendAfter(7 * kSecond, SIGCONT);
      EXPECT_EQ(WaitWithAlarm(OnSignal::kResume), "timeout 7");
    });
    EXPECT_EQ(ending, EndingKind::kFinished) << signal;
    EXPECT_EQ(g_told, "7") << signal;
  }
}

TEST_F(DeliveredSignals, AStopWithoutSigcontIsADeadlockThatOnlySigkillEnds) {
  host_.Run([&] { Deliver(SIGTSTP); });
  EXPECT_EQ(host_.ending(), "deadlock SIGTSTP");
  host_.Run([&] {
    SendAfter(kSecond, SIGHUP);
    SendAfter(2 * kSecond, SIGKILL);
    Deliver(SIGSTOP);
  });
  EXPECT_EQ(host_.ending(), "crash SIGKILL");
}

TEST_F(DeliveredSignals, SigcontDiscardsAPendingStop) {
  const EndingKind ending = host_.Run([&] {
    host_->delivery().Raise(SIGTSTP);
    host_->delivery().RaiseHere(SIGSTOP);
    Deliver(SIGCONT);
  });
  EXPECT_EQ(ending, EndingKind::kFinished);
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
