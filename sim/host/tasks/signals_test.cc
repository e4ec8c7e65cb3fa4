// Signals by themselves, and how the virtual host delivers them.
#include "sim/host/tasks/signals.h"

#include <gtest/gtest.h>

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

TEST(Signals, TheLowestComesFirstWhicheverWasRaisedFirst) {
  Signals signals;
  ClientThread task;
  EXPECT_FALSE(signals.Concerns(task));
  EXPECT_EQ(signals.Take(task), 0);
  signals.Raise(SIGTERM);
  signals.RaiseFor(task, SIGUSR2);
  signals.Raise(SIGHUP);
  EXPECT_TRUE(signals.Concerns(task));
  EXPECT_EQ(signals.Take(task), SIGHUP);
  EXPECT_EQ(signals.Take(task), SIGUSR2);
  EXPECT_EQ(signals.Take(task), SIGTERM);
  EXPECT_EQ(signals.Take(task), 0);
}

TEST(Signals, OneThatIsPendingTwiceComesOnce) {
  Signals signals;
  ClientThread task;
  signals.Raise(SIGUSR1);
  signals.Raise(SIGUSR1);
  EXPECT_EQ(signals.Take(task), SIGUSR1);
  EXPECT_EQ(signals.Take(task), 0);
}

TEST(Signals, ARealTimeSignalComesAsOftenAsItWasSent) {
  Signals signals;
  ClientThread task;
  for (int i = 0; i < 2; ++i) signals.Raise(SIGRTMIN);
  for (const int taken : {SIGRTMIN, SIGRTMIN, 0}) EXPECT_EQ(signals.Take(task), taken);
}

TEST(Signals, OneForTheTaskAndForTheProcessComesTwice) {
  Signals signals;
  ClientThread task;
  signals.Raise(SIGUSR1);
  signals.RaiseFor(task, SIGUSR1);
  EXPECT_EQ(signals.Take(task), SIGUSR1);
  EXPECT_EQ(task.pending_signals, 0U) << "the task's own goes first";
  EXPECT_EQ(signals.Take(task), SIGUSR1);
  EXPECT_EQ(signals.Take(task), 0);
}

TEST(Signals, ABlockedOneWaitsUntilItIsUnblocked) {
  Signals signals;
  ClientThread task;
  task.blocked_signals = SignalBit(SIGUSR1);
  signals.Raise(SIGUSR1);
  EXPECT_FALSE(signals.Concerns(task));
  EXPECT_EQ(signals.Take(task), 0);
  EXPECT_EQ(signals.PendingFor(task), SignalBit(SIGUSR1));
  task.blocked_signals = 0;
  EXPECT_TRUE(signals.Concerns(task));
  EXPECT_EQ(signals.Take(task), SIGUSR1);
}

TEST(Signals, OneForATaskDoesNotReachAnother) {
  Signals signals;
  ClientThread task;
  ClientThread other;
  signals.RaiseFor(task, SIGUSR1);
  EXPECT_FALSE(signals.Concerns(other));
  EXPECT_EQ(signals.PendingFor(other), 0U);
  EXPECT_EQ(signals.Take(other), 0);
  EXPECT_EQ(signals.Take(task), SIGUSR1);
}

TEST(Signals, OneForTheProcessGoesToTheFirstTaskThatTakesIt) {
  Signals signals;
  ClientThread blocks;
  ClientThread takes;
  blocks.blocked_signals = SignalBit(SIGUSR1);
  signals.Raise(SIGUSR1);
  EXPECT_EQ(signals.Take(blocks), 0);
  EXPECT_EQ(signals.Take(takes), SIGUSR1);
  blocks.blocked_signals = 0;
  EXPECT_EQ(signals.Take(blocks), 0);
}

TEST(Signals, SomeAreIgnoredByDefaultAndOthersByRequest) {
  Signals signals;
  ClientThread task;
  EXPECT_TRUE(signals.Ignored(SIGCHLD));
  EXPECT_TRUE(signals.Ignored(SIGWINCH));
  EXPECT_FALSE(signals.Ignored(SIGTERM));
  signals.SetAction(SIGTERM, Handler(SIG_IGN));
  signals.SetAction(SIGCHLD, Handler([](int) {}));
  EXPECT_TRUE(signals.Ignored(SIGTERM, task));
  EXPECT_FALSE(signals.Ignored(SIGCHLD));
  task.blocked_signals = SignalBit(SIGTERM);
  EXPECT_FALSE(signals.Ignored(SIGTERM, task)) << "who blocks it may wait for it";
}

TEST(Signals, ARunBeginsWithoutHandlersAndWithNothingPending) {
  Signals signals;
  ClientThread task;
  const auto handler = [](int) {};
  signals.SetAction(SIGUSR1, Handler(handler, SA_RESTART));
  EXPECT_EQ(signals.action(SIGUSR1).sa_handler, static_cast<void (*)(int)>(handler));
  EXPECT_EQ(signals.action(SIGUSR1).sa_flags, SA_RESTART);
  signals.Raise(SIGUSR1);
  signals.Begin();
  EXPECT_EQ(signals.action(SIGUSR1).sa_handler, SIG_DFL);
  EXPECT_FALSE(signals.Concerns(task));
}

TEST(Signals, AMaskNeverHasKillOrStop) {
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

void Tell(int signal) { g_told += std::to_string(signal) + " "; }

// Notes its run. The first run raises the same signal again from within.
void TellAgain(int signal) {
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
  ClientThread& me() { return host_->tasks().current(); }
  // Waits three seconds, with an alarm after one. Returns how the wait ended, and when.
  std::string WaitBesideAlarm(OnSignal on_signal) {
    alarm_.op = Op::kSignal;
    alarm_.signal = SIGALRM;
    alarm_.after_ns = kSecond;
    host_->OtherStep(alarm_);
    const Woken woken = host_->waits().Until(
        3 * kSecond, [] { return false; }, "wait", on_signal);
    const char* const how = woken == Woken::kTimeout ? "timeout" : "interrupted";
    return how + std::string(" ") + std::to_string(host_->Now() / kSecond);
  }

  TestHost& host_ = TestHost::Get();
  Step alarm_;
};

TEST_F(DeliveredSignals, AHandlerRunsWhenACallIsDone) {
  host_.Run([&] {
    Set(SIGUSR1, Tell);
    Set(SIGUSR2, Tell);
    host_->delivery().RaiseHere(SIGUSR2);
    host_->delivery().RaiseHere(SIGUSR1);
    EXPECT_EQ(g_told, "");
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "10 12 ");
}

TEST_F(DeliveredSignals, AHandlersOwnSignalWaitsForItsEnd) {
  host_.Run([&] {
    Set(SIGUSR1, TellAgain);
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
    EXPECT_EQ(me().blocked_signals, 0U);
  });
  EXPECT_EQ(g_told, "()()");
}

TEST_F(DeliveredSignals, WithNodeferItInterruptsTheHandler) {
  host_.Run([&] {
    Set(SIGUSR1, TellAgain, SA_NODEFER);
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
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
    Set(SIGUSR2, Tell);
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "end 12 ");
}

TEST_F(DeliveredSignals, WithResethandTheNextOneHasTheDefaultAction) {
  const EndingKind ending = host_.Run([&] {
    Set(SIGUSR1, Tell, static_cast<int>(SA_RESETHAND));
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
    EXPECT_EQ(host_->signals().action(SIGUSR1).sa_handler, SIG_DFL);
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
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
    host_->delivery().RaiseHere(SIGUSR1);
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "10 10 4242");
}

TEST_F(DeliveredSignals, AWaitThatMayBeRestartedEndsWithoutRestart) {
  host_.Run([&] {
    Set(SIGALRM, Tell);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kRestart), "interrupted 1");
  });
  EXPECT_EQ(g_told, "14 ");
}

TEST_F(DeliveredSignals, WithRestartTheWaitGoesOn) {
  host_.Run([&] {
    Set(SIGALRM, Tell, SA_RESTART);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kRestart), "timeout 3");
  });
  EXPECT_EQ(g_told, "14 ");
}

TEST_F(DeliveredSignals, OneHandlerWithoutRestartIsEnough) {
  host_.Run([&] {
    Set(SIGALRM, Tell, SA_RESTART);
    Set(SIGUSR1, Tell);
    host_->delivery().RaiseHere(SIGALRM);
    host_->delivery().RaiseHere(SIGUSR1);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kRestart), "interrupted 0");
  });
  EXPECT_EQ(g_told, "10 14 ");
}

TEST_F(DeliveredSignals, SomeWaitsAlwaysEndAndOthersNever) {
  host_.Run([&] {
    Set(SIGALRM, Tell, SA_RESTART);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kInterrupt), "interrupted 1");
  });
  host_.Run([&] {
    Set(SIGALRM, Tell);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kResume), "timeout 3");
  });
  EXPECT_EQ(g_told, "14 14 ");
}

TEST_F(DeliveredSignals, ABlockedOneEndsNoWait) {
  host_.Run([&] {
    Set(SIGALRM, Tell);
    me().blocked_signals = SignalBit(SIGALRM);
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kInterrupt), "timeout 3");
    EXPECT_EQ(g_told, "");
    me().blocked_signals = 0;
    host_->OnReturn();
  });
  EXPECT_EQ(g_told, "14 ");
}

TEST_F(DeliveredSignals, AMaskForOneWaitHoldsForThatWait) {
  host_.Run([&] {
    Set(SIGALRM, Tell);
    me().blocked_signals = SignalBit(SIGALRM);
    sigset_t none;
    sigemptyset(&none);
    std::string ended;
    host_->waits().WithMask(&none, [&] {
      ended = WaitBesideAlarm(OnSignal::kInterrupt);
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
    EXPECT_EQ(WaitBesideAlarm(OnSignal::kInterrupt), "timeout 3");
  });
}

TEST_F(DeliveredSignals, WithoutAHandlerTheRunEnds) {
  EXPECT_EQ(host_.Run([&] { WaitBesideAlarm(OnSignal::kResume); }), EndingKind::kCrash);
  EXPECT_EQ(host_.ending(), "crash SIGALRM");
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
