// Whose code runs on this thread: the three worlds of an interposed call (interpose.h).
#pragma once

#include <pthread.h>

#include <cerrno>
#include <csignal>
#include <cstdint>

#include "sim/host/machine/globals.h"
#include "sim/host/machine/injector.h"

namespace cmapsim::inline host {

// True while this thread runs client code on the virtual host.
[[nodiscard]] inline bool InClient() { return t_client == Caller::kVirtual; }
inline void SetClient(Caller world) { t_client = world; }

// The run is a livelock if one call into the library makes more interposed calls than this, without
// a callback.
inline constexpr int64_t kRealCallsMax = 100'000;

// A process has one such client.
void SetRealClient(const RealClient& client);
// Client code begins, or goes on after a callback.
void EnterRealClient();
// Counts a call of such a client, and returns what strikes it. Delays, jumps of the clock and
// signals have already happened when this returns. With `waits`, the caller raises the signal
// itself during its wait.
[[nodiscard]] Struck CountRealCall(LibcCall call, bool waits = false);
// These two make the first receive after a request wait a while for the reply, as on the virtual
// host. Otherwise the speed of the processors would decide how often the client polls, and so which
// call is the nth. They act only if the plan has faults.
void NoteRealRequest();
void AwaitReplyToRequest(int fd);
// Does this for the answer to a connection's set-up. A client may poll for the answer first.
void AwaitReplyToSetup(int fd);

// The harness may know that a client waits in vain, for example because the service has died. This
// signal then ends a wait that has a timeout, as if the time were up. Otherwise it does nothing.
[[nodiscard]] int EndOfWaitSignal();
void AllowEndOfWaits();  // once, in the client's process
// For WaitEndably: returns whether the signal has come since the last call.
bool HearEndOfWait(bool hear);

// Returns `time_is_up` if the signal has ended the wait.
template <typename Wait>
int WaitEndably(int time_is_up, Wait wait) {
  if (t_client != Caller::kReal || !g_real_client.ends_waits) return wait();
  HearEndOfWait(true);
  const int result = wait();
  const int error = errno;
  const bool ended = HearEndOfWait(false);
  errno = error;
  if (result >= 0 || error != EINTR || !ended) return result;
  errno = ETIMEDOUT;
  return time_is_up;
}
// How far faults have moved the real-time clock.
[[nodiscard]] Nanos RealClockJump();

// Sleeps for the whole time, whatever signals come.
void DelayReally(Nanos delay_ns);
// Raises a real signal in this thread.
void RaiseReally(int signal);

// Raises `signal` while `wait` waits. `wait` gets the signals to block meanwhile.
template <typename Wait>
int WaitForSignal(int signal, Wait wait) {
  sigset_t with_it;
  sigset_t before;
  sigemptyset(&with_it);
  sigaddset(&with_it, signal);
  SetClient(Caller::kNone);
  pthread_sigmask(SIG_BLOCK, &with_it, &before);
  RaiseReally(signal);
  sigset_t meanwhile = before;
  sigdelset(&meanwhile, signal);
  SetClient(Caller::kReal);
  const int result = wait(&meanwhile);
  const int error = errno;
  SetClient(Caller::kNone);
  pthread_sigmask(SIG_SETMASK, &before, nullptr);
  SetClient(Caller::kReal);
  errno = error;
  return result;
}

}  // namespace cmapsim::host
