// Counts and traces the C library calls of a program in a world, and injects faults into them. The
// calls are then made for real. The same calls count as on the virtual host.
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

#include "sim/injection/caller.h"
#include "sim/injection/injector.h"
#include "sim/plan/client/trace_writer.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan.h"
#include "sim/world/kernel/shared/program_state.h"

// How often a program has written something by stdio (sim/preload/program_output.cc).
extern "C" [[gnu::visibility("hidden")]] uint64_t cmapsim_outputs;

namespace cmapsim {
inline namespace injection {

// A memory mapping of client code, recorded so that it can be reported as a leak.
struct GuestMapping {
  size_t size;
  bool has_file;  // some part of it maps a file; otherwise it is anonymous
};

// The state for counting, tracing and injecting faults in one process of a world.
struct WorldClient {
  SharedState& shared;
  TraceWriter trace;
  NamedProgram& program;
  bool traces;                              // whether the trace has the host level
  bool lists_calls;                         // a line before each call has its number
  Plan plan;                                // the faults, as FaultsOf gave them
  size_t faults_size;                       // their size then; it changes when a guest adds some
  Injector of_first{trace};                 // faults without `process`
  Injector of_program{trace};               // faults that name this program
  std::array<bool, 1 << 16> counted_fds{};  // by descriptor
  std::map<uintptr_t, GuestMapping> mappings = {};  // by address
  int32_t last_task = 0;
  int64_t calls = 0;                       // of the first process
  uint64_t outputs = 0;                    // cmapsim_outputs at the last call
  bool last_send_was_refused = false;      // with EAGAIN
  void (*note_injections)() = nullptr;     // ProgramState::unnoted_injections
  void (*note_place)(LibcCall) = nullptr;  // is called for each call that is counted
  void (*around_call)() = nullptr;         // is called before and after each such call
  void (*before_connecting)() = nullptr;   // is called once
  void (*before_child)() = nullptr;        // is called once, before a pipe or a process is made
};

// Null: this process is in no world, or nothing of it is counted.
[[gnu::visibility("hidden")]] inline constinit WorldClient* g_world_client = nullptr;

// Whether this thread runs client code in a world that counts its calls.
[[nodiscard]] inline bool InWorld() { return InClient() && g_world_client != nullptr; }

// While it is set, the plan's schedule does not switch away from this thread.
[[gnu::visibility("hidden"),
  gnu::tls_model("initial-exec")]] inline thread_local constinit bool t_ignores_schedule = false;

// The number of blocks that client code has allocated and not freed. Only the thread that has the
// turn changes it.
inline int64_t g_program_blocks = 0;

// Whether the present call comes from a runtime that writes coverage, and so is not counted. Null:
// the process cannot tell (sim/preload/facts/coverage_runtime.cc).
[[gnu::visibility("hidden")]] inline bool (*g_coverage_runtime_calls)() = nullptr;
// Whether a sanitizer makes the present call for itself. Null: the process has no sanitizer
// (sim/preload/facts/sanitizer_runtime.cc).
[[gnu::visibility("hidden")]] inline bool (*g_sanitizer_calls)() = nullptr;
// Whether this process runs its exit handlers and destructors.
[[gnu::visibility("hidden")]] inline constinit bool g_process_exits = false;

// Whether this is the process of the program under test itself, and not one of its children.
[[nodiscard]] bool IsMainProcessOfProgram();

// While it exists, system calls take no time, and the thread keeps its turn. This is for calls that
// cmapsim makes only in some runs of a plan, which must not change the run.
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

// Records that the program's exit handlers and destructors are about to run.
inline void NoteExit() {
  g_process_exits = true;
  if (InWorld() && IsMainProcessOfProgram()) g_world_client->shared.phase = ProgramPhase::kExits;
}

// Whether the virtual host would carry out calls on this descriptor. Only such calls are counted.
[[nodiscard]] inline bool IsCounted(int fd) {
  const auto& counted = g_world_client->counted_fds;
  return fd >= 0 && static_cast<size_t>(fd) < counted.size() && counted[static_cast<size_t>(fd)];
}
// Counts the calls on a new descriptor.
void SetCounted(int fd);
// Stops counting them, when the descriptor is closed.
void SetUncounted(int fd);

// Begins a line of the trace with the current time and `mark`. The caller ends it.
[[nodiscard]] TraceWriter& WorldLine(char mark);
// Ends an interposed call, and begins its line in the trace. Null if the trace leaves it out.
[[nodiscard]] TraceWriter* WorldLine(LibcCall call);
// The number of the running thread: in the first process 0, 1 and so on, in the order in which
// threads began. In others it is what gettid(2) returns.
[[nodiscard]] int32_t WorldTask();

// Sleeps until another thread releases the spin lock. So one that nobody releases is a deadlock, as
// on the virtual host.
void AwaitUnlock(pthread_spinlock_t* lock);
// Wakes the threads that wait for this spin lock in AwaitUnlock.
void WakeSpinLockWaiters(pthread_spinlock_t* lock);

// Charges virtual time for a call that is not counted. This may end the turn
// (sim/world/kernel/work.h).
void ChargeUncountedCall();
// Counts a call before it is made, and returns the faults injected into it. The caller need not
// apply delays, jumps of the clock or signals.
[[nodiscard]] InjectedFaults CountInWorld(LibcCall call);
// Moves this process's trace writer past the lines of others, and returns the time for a new line.
[[nodiscard]] Nanos SyncTraceAndGetTime();
// Counts a fault point of the service that is simulated in the client's process, such as a refused
// multicast. Returns whether the plan injects the fault here.
[[nodiscard]] bool InjectsInClient(FaultKind kind);
// Call these two around a program's call of libcmap. The first applies the delay of its faults, and
// returns the error that replaces the call, or 0. The second raises a signal that no wait has got.
[[nodiscard]] int BeginLibcmapCall(LibraryFunction function, const char* key);
void EndLibcmapCall();

inline constexpr const int64_t* kNoArgument = nullptr;

// After a call: writes its line, and remembers a descriptor that it has opened. Leaves errno alone.
void NoteRealCall(LibcCall call, const int64_t* argument, int64_t result);
// The same for a call on a path: writes its line, and remembers a descriptor that it has opened.
void NoteRealCall(LibcCall call, const char* path, int64_t result);
// Marks the two descriptors of a new pipe or pair of sockets as counted.
void SetPairCounted(const int* fds);
// Records a mapping after mmap(2) (`is_there`), or forgets it after munmap(2), to detect leaks.
void NoteMapping(const void* address, size_t size, bool is_there, bool has_file = false);
// Records after epoll_ctl(2) which descriptors an epoll watches, for ReportAllReadyInEpoll.
void RecordEpollInterest(int epoll, int operation, int fd, const struct epoll_event* event);
// For a fault: reports `revents` for up to `most` descriptors of the epoll. Returns their number.
int ReportAllReadyInEpoll(int epoll, struct epoll_event* events, int most, short revents);
// From now on the plan decides before which calls another thread gets the turn.
void ScheduleTurns(const Plan& plan);

// Starts a thread whose calls are counted, too. `create` replaces the C library's pthread_create.
int StartInWorld(pthread_t* thread, const pthread_attr_t* attributes, void* (*start)(void*),
                 void* argument, decltype(&pthread_create) create = nullptr);

}  // namespace injection
}  // namespace cmapsim
