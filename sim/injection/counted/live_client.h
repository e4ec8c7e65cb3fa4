// Counts the C library calls of a client that talks to a real daemon, and injects faults into them.
// The calls then go to Linux (counted.inc).
//
//   SetRealClient({.injector = &injector, .now = &Now});      // once in a process
//   EnterRealClient();
#pragma once

#include <cstdint>

#include "sim/core/time.h"
#include "sim/injection/caller.h"
#include "sim/injection/injector.h"

namespace cmapsim {
inline namespace injection {

// The settings and the state of this process's client.
struct RealClient {
  Injector* injector = nullptr;
  Nanos (*now)() = nullptr;  // for the trace's lines
  bool faults = false;       // whether the plan has any
  bool ends_waits = false;   // EndOfWaitSignal may come
  // Called when a client makes more than kRealCallsMax calls after EnterRealClient. Does not
  // return. Null: there is no such bound.
  void (*livelock)() = nullptr;
  // Called before each call with its number: another task may get the turn. Null: none does.
  void (*take_turns)(int64_t call) = nullptr;

  int64_t calls_at_entry = 0;
  bool reply_due = false;  // the client has sent a request and not yet waited for the reply
  Nanos jump_ns = 0;       // how far faults have moved the real-time clock
};
inline RealClient g_real_client;

// The run is a livelock if one call into the library makes more interposed calls than this, without
// a callback.
inline constexpr int64_t kRealCallsMax = 100'000;

// Sets g_real_client. A process has one such client.
void SetRealClient(const RealClient& client);
// Marks this thread as running client code: at a call into the library, or after a callback.
void EnterRealClient();
// Counts a call of such a client, or of one in a world, and returns the faults injected into it.
// Delays, jumps of the clock and signals have already happened when this returns. With `waits`, the
// caller raises the signal itself during its wait.
[[nodiscard]] InjectedFaults CountRealCall(LibcCall call, bool waits = false);
// Records that a fault has cut a read or write short (InjectedFaults::WasCutShort). Leaves errno
// alone.
void NoteShortTransfer(const InjectedFaults& injected);
// Records that the client has sent a request, so that the next AwaitReplyToRequest waits.
void NoteRealRequest();
// Makes the first receive after a request wait a while for the reply, as on the virtual host.
// Otherwise the speed of the processors would decide how often the client polls, and so which call
// is the nth. It waits only if the plan has faults.
void AwaitReplyToRequest(int fd);
// Waits up to 50 ms for the answer to a connection's set-up, if the plan has faults. A client may
// poll for that answer, and the number of its calls must not depend on timing.
void AwaitReplyToSetup(int fd);

// The signal with which the harness ends a client's wait that has a timeout, as if the time were
// up, when the wait is in vain, for example because the service has died. It has no other effect.
[[nodiscard]] int EndOfWaitSignal();
// Installs the handler of EndOfWaitSignal, and blocks it. Call this once, in the client's process.
void AllowEndOfWaits();
// Unblocks (`hear`) or blocks EndOfWaitSignal. Returns whether it has come; blocking resets that.
bool UnblockEndOfWaitSignal(bool hear);

// Sleeps for the whole time, whatever signals come.
void SleepUninterrupted(Nanos delay_ns);
// Whether Linux would discard this signal for this thread. It keeps one that the thread blocks.
[[nodiscard]] bool IsIgnoredByLinux(int signal);
// Raises a real signal in this thread.
void RaiseReally(int signal);

}  // namespace injection
}  // namespace cmapsim
