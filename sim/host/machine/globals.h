// The globals of interposition. The parameters of the C library's functions and of signal handlers
// are fixed. So interposed calls and handlers find the host here. All other code gets it as a
// parameter.
#pragma once

#include <atomic>
#include <csignal>
#include <cstdint>

#include "sim/core/time.h"

// How often a program has written something by stdio (sim/program/calls/program_output.cc).
extern "C" [[gnu::visibility("hidden")]] uint64_t cmapsim_outputs;

namespace cmapsim::inline host {

class Injector;
struct RealCalls;
class TargetMemory;
class VirtualHost;

enum class Caller : uint8_t {
  kNone,     // the harness: interposed calls pass through
  kVirtual,  // client code on the virtual host
  kReal,     // client code beside a real service, or in a world: its calls are counted and struck
             // by faults
};

// Says whose code runs on this thread. Each interposed call reads it first. It is in the initial
// thread-local storage, because malloc reads it too, and so reading it must not allocate.
inline thread_local constinit Caller t_client __attribute__((tls_model("initial-exec"))) =
    Caller::kNone;

// The C library's own functions (real_calls.h). Null until they are looked up.
[[gnu::visibility("hidden")]] inline constinit std::atomic<const RealCalls*> g_real_calls = nullptr;

// The host of this process, on which interposed calls are carried out. Null: there is none yet.
[[gnu::visibility("hidden")]] inline constinit VirtualHost* g_current_host = nullptr;

// Where client code's malloc allocates, and the pages whose faults the handler of SIGSEGV lets
// through. Null: no target is loaded.
[[gnu::visibility("hidden")]] inline constinit TargetMemory* g_target_memory = nullptr;

// The number of blocks that a program has allocated and not freed. For a plan's client, the arena
// counts. Only the thread that has the turn changes it.
inline int64_t g_program_blocks = 0;

// The state that counts the calls of a client beside a real service (caller.h).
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
// Set by the handler of EndOfWaitSignal.
inline volatile sig_atomic_t g_wait_ended = 0;

}  // namespace cmapsim::host
