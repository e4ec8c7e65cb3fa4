// What a world knows of the program that it runs, and of its children. The kernel, the
// library that counts their calls (sim/injection/counted/world_client.h) and the service write
// it. The command reads it at the end.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

// What a thread has done without waiting, for the detection of busy waits (work.h).
struct Work {
  Nanos owed;        // time that its calls have cost, and that has not passed yet
  uint64_t of_turn;  // calls since others could run
  uint64_t idle;     // calls since it read or wrote data
  uint64_t busy;     // like `idle`, but a request resets it too (NoteWork)
  uint64_t still;    // calls since time passed while it waited

  void AddCall(Nanos cost) {
    owed += cost;
    ++of_turn;
    ++idle;
    ++busy;
    ++still;
  }
  void NoteData() { idle = busy = 0; }
};
inline constexpr uint64_t kCallsOfATurn = 1'000;

// The system call with which cmapsim's code in a program speaks to the kernel: tuxcall(2), which
// Linux does not have. Its argument is one of these.
inline constexpr long kOwnCall = 184;
// What cmapsim's code in a program can ask of the kernel: the first argument of kOwnCall.
enum OwnRequest : uint64_t {
  kEndTurn = 0x636d617001,  // the thread has made kCallsOfATurn calls
  kSpins,                   // the thread polls a clock in a busy wait
  kSwitch,                  // the thread with the index in the second argument goes on
  kTraceIsFull,             // does not return
  kLetOthersFinish,         // all that can run at this instant do so first
  kFlushed,                 // a closing process has flushed its output; does not return
  kReachSnapshotPoint,      // the SnapshotPoint in the second argument
  kAwaitGate,               // these three: snapshot/gate.h
  kPassGate,
  kOpenGate,
  kLoseUnsynced,        // of the calling thread's node (files/syncs.h)
  kTakeCheckpoint,      // checkpoint/checkpoint.h
  kStopClosedWatchdog,  // of the calling thread's node (devices/watchdog.h)
  kOfferStop,           // the StopReason in the second argument (stops.h)
  kDeferGate,           // snapshot/gate.h
  kMakeDirectories,     // for the calling thread's node, which is new (files/layer.h)
  kGiveUp,              // see EndWorldWithError; does not return
};
// Sends a request to the kernel, by the system call kOwnCall.
inline void CallKernel(OwnRequest request, long argument = 0) {
  long result = kOwnCall;
  asm volatile("syscall" : "+a"(result) : "D"(request), "S"(argument) : "rcx", "r11", "memory");
}
// Ends the world at once. The run is not judged, and the command fails with this message.
inline void EndWorldWithError(const char* message) {
  CallKernel(kGiveUp, reinterpret_cast<long>(message));
}

using CallCounts = std::array<int64_t, kLibcCallCount>;
using PointCounts = std::array<int64_t, kFaultKindCount>;

// The call counts of all processes that run the program with this name.
struct NamedProgram {
  ProgramName name;
  int processes;
  bool has_first;  // the first process of the program is one of them
  bool is_client;  // one of them has connected to the service, or tried to
  CallCounts counts;
};
inline constexpr size_t kMostPrograms = 256;

// The virtual times of a file that the world has changed or read.
struct FileTimes {
  enum Kind : uint8_t { kAccess, kModification, kChange, kBirth, kKinds };

  uint64_t file;                    // device and inode
  std::array<timespec, kKinds> at;  // by Kind
  uint8_t known;                    // a bit for each Kind that `at` has
  bool is_read;                     // since its last change
};
// A ring buffer, in which a further file replaces the oldest one.
struct RecentFiles {
  uint64_t count;
  std::array<FileTimes, 1024> times;
};

inline constexpr size_t kNotesCapacity = size_t{16} << 20;

// The counters and notes about the program under test, which all its processes share.
struct ProgramState {
  // Set by the command.
  Nanos call_cost;
  bool takes_notes;  // a search wants the `notes`

  Nanos worked;  // all time that work has taken: what clocks of processor time show

  // The counts by which faults are placed: the calls of the first process, whichever program it
  // runs, and the service's fault points. Then the values of both at the last injection.
  CallCounts counts;
  PointCounts points;
  CallCounts counts_at_injection;
  PointCounts points_at_injection;
  std::array<uint32_t, 4096> libcmap_calls;  // by fault: the calls of libcmap that match it
  int injections;
  int unnoted_injections;  // into the service; the next client to run notes its call stack
  int spinners;            // threads that wait for a spin lock
  size_t programs;
  std::array<NamedProgram, kMostPrograms> named;

  // For the trace: the next number of a call of libcmap, and the last ones of what has names there.
  int64_t next_call;
  int64_t handles;
  int64_t trackers;
  int64_t iterators;
  uint64_t untraced;  // calls since the last line

  uint64_t handled;  // a mask of the signals for which the first process has a handler
  int64_t open_fds;  // of the first process, that faults count
  int64_t blocks;    // memory blocks that the first process still has at its end
  bool tracks;       // some process has called cmap_track_add
  bool dispatches;   // some process has called cmap_dispatch
  bool has_events;   // the service has sent an event
  Nanos last_event;  // the time of the last request, or step of others
  int crash;         // the signal that has ended a counted process first
  int lacking_call;  // the first system call that has failed because a world lacks it; 0: none
  int64_t signs;     // signals that the program's processes have sent to others
  bool reboots;      // some process has called reboot(2)
  RecentFiles changed;
  RecentFiles only_read;  // apart, because Linux decides which files get here (file_times.cc)
  size_t written_files;
  std::array<uint64_t, 1024> written;  // hashes of the names that the notes have

  // What the trace leaves out, mostly because addresses differ from build to build. Its lines:
  //   struck libqb.so.0+0xd7c2 libcmap.so.4:cmap_get app+0x31f0   a fault was injected here
  //   crashed libc.so.6:strlen app+0x1234        a signal ended the program here
  //   aborted SENTENCE                           why cmapsim has aborted a process
  //   ended libcmap.so.4:cmap_dispatch app+0x12  the world ended it here, as by a deadlock
  //   waited libcmap.so.4:cmap_get tool+0x12     another client was here at that time
  //   succeeded                                  a process that a fault has hit exits with 0
  //   handler SIGTERM                            it had a handler for this signal
  //   wrote /srv/app.state                       a file that it created or replaced
  //   edges 17.1 18.3                            edges of its code that it took (edges.h)
  //   tracks 7 app.level                         a tracker that only the service has seen
  //   systemd                                    it has looked for systemd or systemctl
  //   misused closed 7 SENTENCE                  call 7 had a `closed` or an `unknown` handle
  //   opened, closed, stale                      see sim/runtime/calls/handle_notes.h
  //   sanitizer TEXT                             a sanitizer wrote it (sanitizer_output.h)
  //   allocator app first                        this program defines malloc; in the first process
  //   told SENTENCE, refused SERVICE             for the user
  size_t notes_size;
  std::array<char, kNotesCapacity> notes;

  // Returns whether to note the call stack: only a few times, as a fault may hit every call.
  [[nodiscard]] bool NoteInjection() {
    constexpr int kInjectionsNoted = 4;
    counts_at_injection = counts;
    points_at_injection = points;
    return injections++ < kInjectionsNoted;
  }
  // Appends to the notes, unless there is no space for all of `lines`.
  void Note(std::string_view lines) {
    if (lines.size() > notes.size() - notes_size) return;
    std::copy(lines.begin(), lines.end(), notes.data() + notes_size);
    notes_size += lines.size();
  }
};

}  // namespace kernel
}  // namespace cmapsim
