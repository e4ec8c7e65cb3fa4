#include "sim/injection/counted/live_client.h"

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <ctime>
#include <utility>

#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/injection/signal_actions.h"

namespace cmapsim {
inline namespace injection {
namespace {

volatile sig_atomic_t g_wait_ended = 0;

void AwaitReply(int fd) {
  constexpr int kLongestMs = 50;
  const int before = errno;
  struct pollfd reply = {fd, POLLIN, 0};
  Real().poll(&reply, 1, kLongestMs);
  errno = before;
}

}  // namespace

void SleepUninterrupted(Nanos delay_ns) {
  struct timespec left = ToTimespec(delay_ns);
  while (Real().nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

void SetRealClient(const RealClient& client) { g_real_client = client; }

void EnterRealClient() {
  if (g_real_client.injector != nullptr)
    g_real_client.calls_at_entry = g_real_client.injector->calls();
  SetClient(Caller::kClient);
}

InjectedFaults CountRealCall(LibcCall call, bool waits) {
  if (g_world_client != nullptr) return CountInWorld(call);
  Injector* const injector = g_real_client.injector;
  if (injector == nullptr) return {};
  if (g_real_client.take_turns != nullptr) {
    SetClient(Caller::kHarness);
    g_real_client.take_turns(injector->calls() + 1);
    SetClient(Caller::kClient);
  }
  const bool armed = injector->Count(call);
  if (g_real_client.livelock != nullptr &&
      injector->calls() - g_real_client.calls_at_entry > kRealCallsMax) {
    SetClient(Caller::kHarness);
    g_real_client.livelock();
  }
  if (!armed) return {};
  const int before = errno;
  SetClient(Caller::kHarness);
  const InjectedFaults injected = injector->Take(call, g_real_client.now(), &IsIgnoredByLinux);
  g_real_client.jump_ns += injected.jump_ns;
  if (injected.delay_ns > 0) SleepUninterrupted(injected.delay_ns);
  SetClient(Caller::kClient);
  if (injected.signal != 0 && !waits) RaiseReally(injected.signal);
  errno = before;
  return injected;
}

void NoteShortTransfer(const InjectedFaults& injected) {
  const HarnessScope harness;
  const int before = errno;
  injected.short_of->RecordShortTransfer(
      injected, g_world_client != nullptr ? SyncTraceAndGetTime() : g_real_client.now());
  errno = before;
}

bool IsIgnoredByLinux(int signal) {
  const UntimedCalls unnoticed;
  struct sigaction action = {};
  sigset_t blocked;
  if (Real().sigaction(signal, nullptr, &action) != 0) return false;
  Real().pthread_sigmask(SIG_BLOCK, nullptr, &blocked);
  return IgnoresSignal(action, signal) && sigismember(&blocked, signal) == 0;
}

void RaiseReally(int signal) {
  syscall(SYS_tgkill, syscall(SYS_getpid), syscall(SYS_gettid), signal);
}

void NoteRealRequest() { g_real_client.reply_due = g_real_client.faults; }

void AwaitReplyToRequest(int fd) {
  if (std::exchange(g_real_client.reply_due, false)) AwaitReply(fd);
}

void AwaitReplyToSetup(int fd) {
  if (g_real_client.faults) AwaitReply(fd);
}

int EndOfWaitSignal() { return SIGRTMAX; }

void AllowEndOfWaits() {
  UnblockEndOfWaitSignal(false);
  struct sigaction action = {};
  action.sa_handler = [](int) { g_wait_ended = 1; };
  Real().sigaction(EndOfWaitSignal(), &action, nullptr);
}

bool UnblockEndOfWaitSignal(bool hear) {
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, EndOfWaitSignal());
  Real().pthread_sigmask(hear ? SIG_UNBLOCK : SIG_BLOCK, &signals, nullptr);
  const bool ended = g_wait_ended != 0;
  if (!hear) g_wait_ended = 0;
  return ended;
}

}  // namespace injection
}  // namespace cmapsim
