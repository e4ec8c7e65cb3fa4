// A client beside a real service. Its calls are counted and subject to faults, and then they are
// real (counted.inc).
//
//   SetRealClient({.injector = &injector, .now = &Now});      // once in a process
//   EnterRealClient();
#pragma once

#include <cstdint>

#include "sim/calls/caller.h"
#include "sim/calls/injector.h"
#include "sim/core/time.h"

namespace cmapsim {
inline namespace calls {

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

// A process has one such client.
void SetRealClient(const RealClient& client);
// Client code begins, or goes on after a callback.
void EnterRealClient();
// Counts a call of such a client, or of one in a world, and returns what hits it. Delays, jumps
// of the clock and signals have already happened when this returns. With `waits`, the caller raises
// the signal itself during its wait.
[[nodiscard]] InjectedFaults CountRealCall(LibcCall call, bool waits = false);
// After a call that HasCut. Leaves errno alone.
void NoteRealCut(const InjectedFaults& injected);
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
// Lets the signal come, or not. Returns whether the signal has come since the last call.
bool HearEndOfWait(bool hear);

// Sleeps for the whole time, whatever signals come.
void DelayReally(Nanos delay_ns);
// Whether Linux would discard this signal for this thread. It keeps one that the thread blocks.
[[nodiscard]] bool IgnoresReally(int signal);
// Raises a real signal in this thread.
void RaiseReally(int signal);

}  // namespace calls
}  // namespace cmapsim
