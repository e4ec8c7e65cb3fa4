// A program in a world. Like those of a client beside a real service, its calls
// are counted and subject to faults, and then they are real. But the same calls count as on
// the virtual host, and the trace shows them.
//
//   g_world_client = new WorldClient{...};      // once in a process
//   if (InWorld()) ...                          // this thread runs such a program
//
// All processes of a world write to one trace. Only one thread of them runs at a time, and a line
// is written without a system call.
#pragma once

#include <pthread.h>
#include <sys/epoll.h>

#include <array>
#include <cstdint>
#include <map>

#include "sim/calls/caller.h"
#include "sim/calls/injector.h"
#include "sim/client/trace_writer.h"
#include "sim/client/worker_protocol.h"
#include "sim/kernel/shared/program_state.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan.h"

// How often a program has written something by stdio (sim/process/program_output.cc).
extern "C" [[gnu::visibility("hidden")]] uint64_t cmapsim_outputs;

namespace cmapsim {
inline namespace calls {

struct GuestMapping {
  size_t size;
  bool has_file;  // in some part of it; otherwise it is only memory
};

struct WorldClient {
  SharedState& shared;
  TraceWriter trace;
  NamedProgram& program;
  bool traces;                              // the host level
  bool lists_calls;                         // a line before each call has its number
  Plan plan;                                // as FaultsOf gave it,
  size_t faults_size;                       // when World had this size for it: a guest adds faults
  Injector of_first{trace};                 // faults without `process`
  Injector of_program{trace};               // faults that name this program
  std::array<bool, 1 << 16> counted_fds{};  // by descriptor: on the virtual host it is virtual
  std::map<uintptr_t, GuestMapping> mappings = {};  // by address
  int32_t last_task = 0;
  int64_t calls = 0;                       // of the first process
  uint64_t outputs = 0;                    // cmapsim_outputs at the last call
  void (*note_injections)() = nullptr;     // ProgramState::unnoted_injections
  void (*note_place)(LibcCall) = nullptr;  // is called for each call that is counted
  void (*before_connecting)() = nullptr;   // is called once
};

// Null: this process is in no world, or nothing of it is counted.
[[gnu::visibility("hidden")]] inline constinit WorldClient* g_world_client = nullptr;

[[nodiscard]] inline bool InWorld() { return InClient() && g_world_client != nullptr; }

// The number of blocks that client code has allocated and not freed. Only the thread that has the
// turn changes it.
inline int64_t g_program_blocks = 0;

// Whether this is the process that the command has started.
[[nodiscard]] bool IsFirstProcess();

// While it exists, system calls take no time, and the thread keeps its turn. For what cmapsim does
// only in some runs of a plan.
class UntimedCalls {
 public:
  UntimedCalls();
  ~UntimedCalls();
  UntimedCalls(const UntimedCalls&) = delete;
  UntimedCalls& operator=(const UntimedCalls&) = delete;

 private:
  Work work_ = {};
  uint64_t calls_ = 0;
  bool keeps_turn_ = false;
};

// The program's exit handlers and destructors are about to run.
inline void NoteExit() {
  if (InWorld() && IsFirstProcess()) g_world_client->shared.phase = ProgramPhase::kExits;
}

// Whether the virtual host would carry out calls on this descriptor. Only such calls are counted.
[[nodiscard]] inline bool IsCounted(int fd) {
  const auto& counted = g_world_client->counted_fds;
  return fd >= 0 && static_cast<size_t>(fd) < counted.size() && counted[static_cast<size_t>(fd)];
}
void SetCounted(int fd, bool counted);

// Begins a line. The caller ends it.
[[nodiscard]] TraceWriter& WorldLine(char mark);
// Ends a call, and begins its line of the host level. Null where it is not wanted.
[[nodiscard]] TraceWriter* WorldLine(LibcCall call);
// The number of the running thread: in the first process 0, 1 and so on, in the order in which
// threads began. In others it is what gettid(2) returns.
[[nodiscard]] int32_t WorldTask();

// A thread sleeps until another one releases the spin lock. So one that nobody releases is a
// deadlock, as on the virtual host.
void AwaitUnlock(pthread_spinlock_t* lock);
void NoteUnlock(pthread_spinlock_t* lock);

// A call that no fault counts. It takes time too, and may end the turn (sim/kernel/work.h).
void WorkInWorld();
// Before a call: counts it, and returns what hits it. Delays, jumps of the clock and signals are
// taken care of.
[[nodiscard]] InjectedFaults CountInWorld(LibcCall call);
// Before an injector writes a line: catches up with the trace, and returns the line's time.
[[nodiscard]] Nanos FollowWorld();
// Counts a point of a fault of the service that only the client sees. Tells whether it is injected.
[[nodiscard]] bool InjectsInClient(FaultKind kind);

inline constexpr const int64_t* kNoArgument = nullptr;

// After a call: writes its line, and remembers a descriptor that it has opened. Leaves errno alone.
void NoteRealCall(LibcCall call, const int64_t* argument, int64_t result);
void NoteRealCall(LibcCall call, const char* path, int64_t result);
// The same for calls that store two descriptors in `fds`.
void NotePair(const int* fds);
// After mmap(2) and munmap(2).
void NoteMapping(const void* address, size_t size, bool is_there, bool has_file = false);
// After epoll_ctl(2).
void NoteWatched(int epoll, int operation, int fd, const struct epoll_event* event);
// What a fault makes of a wait in an epoll: all descriptors are ready for `revents`.
int PretendWatched(int epoll, struct epoll_event* events, int most, short revents);
// From now on the plan decides before which calls another thread gets the turn.
void ScheduleTurns(const Plan& plan);

// Starts a thread whose calls are counted, too.
int StartInWorld(pthread_t* thread, const pthread_attr_t* attributes, void* (*start)(void*),
                 void* argument);

}  // namespace calls
}  // namespace cmapsim
