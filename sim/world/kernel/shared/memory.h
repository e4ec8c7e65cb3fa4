// The memory that all processes of a world share with each other and with the outside. It has one
// struct for each owner, which is named beside it. Others read that struct, and write to it only
// where its comments say so.
//
//   TheClock().now;                 // inside a world
//   memory.clock.now;               // outside, where it is mapped at another address
//
// Only one thread of a world runs at a time, so nothing here needs a lock. A new world is all
// zeros.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/world/kernel/shared/adopted_process.h"
#include "sim/world/kernel/shared/capacity.h"
#include "sim/world/kernel/shared/checkpoint_state.h"
#include "sim/world/kernel/shared/config.h"
#include "sim/world/kernel/shared/device_state.h"
#include "sim/world/kernel/shared/end_state.h"
#include "sim/world/kernel/shared/network_state.h"
#include "sim/world/kernel/shared/program_state.h"
#include "sim/world/kernel/shared/scheduler_state.h"
#include "sim/world/kernel/shared/snapshot_state.h"
#include "sim/world/kernel/shared/stop_state.h"

namespace cmapsim {
inline namespace kernel {

// The type of an entry of a program's auxiliary vector (getauxval(3)): 1 if its calls are counted.
inline constexpr uint64_t kIsCounted = 0x636d6170;

// The most bytes that one event of a node takes in the trace.
inline constexpr size_t kLongestEvent = 1 << 16;

inline constexpr Nanos kNever = INT64_MAX;
// 2027-01-15 08:00:00 UTC: the date at which each world begins.
inline constexpr Nanos kEpoch = 1'800'000'000 * kSecond;

// What CLOCK_BOOTTIME of a node shows when the world begins, and when the node has lost its power
// and starts again. Programs take 0 for "never", so no program finds a clock near it.
inline constexpr Nanos kFirstUptime = 1000 * kSecond;
inline constexpr Nanos kUptimeAfterBoot = 60 * kSecond;

inline constexpr int kMostTimers = 4096;
inline constexpr int kRememberedProcesses = 1 << 16;
inline constexpr int kRememberedSockets = 256;
inline constexpr int kBufferedRecords = 1 << 14;

// The plan and seed of a run. Runs from one snapshot differ only in these.
struct ScenarioState {
  uint64_t plans;      // counts the plans that the world has got
  uint64_t seed;       // of the scheduler's random numbers, from the gate on
  size_t plan_size;    // at kPlanAt
  size_t faults_size;  // at kFaultsAt (PutFaults); an adopted process adds faults
};

// What the first process tells of the program and the service.
struct InitState {
  int program;       // the program's pid in the world; 0: it has not started
  int status;        // as from wait
  int exec_error;    // errno if the program could not be executed
  bool no_service;   // the service did not start, and said why on standard error
  bool keys_hold;    // the service has stored its keys, and has done nothing since
  size_t keys_size;  // of the service's final keys, which are stored after the plan
  Nanos program_start;
};

// A timer that sends a signal, or a descriptor of timerfd_create (descriptors/timer_descriptors.h).
struct Timer {
  int pid;  // 0: free
  int id;
  int signal;  // 0: `id` is a descriptor; -1: it sends none
  int tid;     // the only thread that gets the signal, or 0
  int clock;
  bool tells;  // the signal carries `value` in its siginfo
  bool rang;
  uint64_t value;  // for a timerfd: equal in all descriptors that share the timer
  Nanos due;
  Nanos interval;
  Nanos expired;  // for a timerfd: since when it is readable, or kNever
  int overruns;   // further expirations before its signal was taken
};

// The last start of a node. The first process writes it.
struct Boot {
  uint64_t restarts;
  Nanos at;
};

// The virtual time, the faults of clocks, and all timers of a world.
struct ClockState {
  Nanos now;
  Nanos jumped;   // how far faults have moved CLOCK_REALTIME
  int suspended;  // a process whose CLOCK_MONOTONIC is behind
  Nanos suspended_for;
  std::array<Boot, kInitNode + 1> boots;
  uint64_t timer_files;  // counts the calls of timerfd_create
  int timer_top;         // timers from here on are free
  std::array<Timer, kMostTimers> timers;
};

// Maps Linux's id of a process or thread to the world's. The entry stays after that has ended.
struct ProcessName {
  int pid;
  int number;
  int process;
  int parent;  // the number of the process that has started it
  int node;
  bool is_own;             // it is one of cmapsim's own (IsOwn in proc/process_table.h)
  bool is_gone;            // it has ended, and is no zombie
  uint32_t program;        // where its file is named in ProcessTable::programs
  Nanos uptime;            // of its node, when it began
  uint64_t most_resident;  // pages, of the process or of a child that it has reaped
};

// The ids and programs of a world's processes, and the settings that all of them inherit.
struct ProcessTable {
  bool by_filter;                   // system calls are caught by seccomp, and not by prctl
  bool filtered;                    // that filter is installed: it stays over fork and exec
  std::array<uint64_t, 16> limits;  // the machine's soft ones, by RLIMIT_*
  int last_number;
  uint32_t named;
  uint32_t programs_size;
  std::array<char, 256 << 10> programs;                 // file names, separated by zero bytes
  std::array<ProcessName, kRememberedProcesses> names;  // the last ones

  // The newest entry that `fits`, or null. Linux reuses pids, so older ones may fit too.
  template <typename Fits>
  [[nodiscard]] ProcessName* Find(Fits fits) {
    for (uint32_t i = named; i-- > 0 && i + names.size() >= named;) {
      if (ProcessName& name = names[i % names.size()]; fits(name)) return &name;
    }
    return nullptr;
  }
};

// Combines a file's device and inode into one number, which is never 0.
[[nodiscard]] inline uint64_t IdentityOf(uint64_t device, uint64_t inode) {
  return inode ^ (device << 40) ^ (uint64_t{1} << 63);
}

// A pipe, socket or terminal that the world shares with the machine (descriptors/outside.h).
struct SharedChannel {
  uint64_t device;
  uint64_t inode;
  bool is_read;  // which ends of a pipe the world has had
  bool is_written;
  int held_ms;  // for how long virtual time has stood still since the outside last acted
};

// What the kernel tracks of files: inherited ones, bound sockets, copies in layers, and pipes.
struct FileState {
  std::array<uint64_t, 3> outside;    // inodes of the descriptors that the world was started with
  uint64_t written;                   // bytes written, other than to sockets
  FixedText<256> changed_by_program;  // the first of the machine's files, or empty
  bool changed_layer;                 // a layer has more than directories
  uint32_t sockets;
  std::array<uint64_t, kRememberedSockets> socket_files;  // inodes of sockets that were bound here
  // The machine's files that a layer has copied (files/copies.h).
  struct Origin {
    uint64_t copy;  // the inode of the copy
    uint64_t device;
    uint64_t inode;
  };
  uint64_t device;  // of the layers, once they have a file
  uint32_t origin_top;
  std::array<Origin, 4096> origins;
  // Two hash tables into `origins`. Each entry is an index plus 1.
  std::array<uint16_t, 8192> by_copy;
  std::array<uint16_t, 8192> by_original;
  bool has_opaque;  // a layer may have a directory with kOpaque
  // Each array has the last ones of those that were counted.
  uint32_t channel_count;
  uint32_t own_pipe_count;
  std::array<SharedChannel, 256> channels;
  std::array<uint64_t, 1024> own_pipes;  // identities of the named pipes that programs have made
};

// One system call. `data` is a hash of the bytes that it read or wrote.
struct LogRecord {
  Nanos at;
  int32_t thread;
  int32_t call;
  int64_t result;
  uint64_t data;
};

// The buffer of the log of system calls (sim/world/kernel/log.h).
struct LogState {
  uint64_t recorded;
  std::array<LogRecord, kBufferedRecords> records;  // the last ones
};

struct WorldMemory {
  WorldConfig config;                     // the outside
  ScenarioState scenario;                 // the outside
  InitState init;                         // the first process
  StopState stops;                        // stops.cc
  SchedulerState scheduler;               // scheduler.cc
  WakeupState wakeups;                    // descriptors/wakeups.cc
  ClockState clock;                       // clock.cc
  EndState end;                           // closing.cc
  ProcessTable processes;                 // calls/processes.cc, proc/process_table.cc
  FileState files;                        // the calls on files
  NodeTable nodes;                        // the outside, and then the first process
  NetworkState network;                   // network.cc; the first process changes its links
  DeviceState devices;                    // devices/
  LogState log;                           // log.cc
  SnapshotState snapshot;                 // snapshot/
  CheckpointState checkpoint;             // checkpoint/
  AdoptedProcess adopted;                 // adoption.cc
  ProgramState program;                   // the library that counts the program's calls
  std::array<uint64_t, 1 << 14> service;  // the first process; the kernel does not look into it
};

// After WorldMemory, its file has the trace (a SharedState), the faults and the encoded plan.
inline constexpr size_t kTraceAt = (sizeof(WorldMemory) + 4095) & ~size_t{4095};
inline constexpr size_t kFaultsAt = kTraceAt + kTraceFileSize;
inline constexpr size_t kFaultsCapacity = size_t{16} << 20;
inline constexpr size_t kPlanAt = kFaultsAt + kFaultsCapacity;
inline constexpr size_t kPlanCapacity = size_t{64} << 20;
inline constexpr size_t kWorldSize = kPlanAt + kPlanCapacity;

// Each process of the world maps that file at this address.
inline constexpr uint64_t kWorldAddress = 0x7e8100000000;
[[nodiscard]] inline WorldMemory& TheMemory() {
  return *reinterpret_cast<WorldMemory*>(kWorldAddress);
}
[[nodiscard]] inline const WorldConfig& TheConfig() { return TheMemory().config; }
[[nodiscard]] inline const ScenarioState& TheScenario() { return TheMemory().scenario; }
[[nodiscard]] inline InitState& TheInit() { return TheMemory().init; }
[[nodiscard]] inline SchedulerState& TheScheduler() { return TheMemory().scheduler; }
[[nodiscard]] inline WakeupState& TheWakeups() { return TheMemory().wakeups; }
[[nodiscard]] inline ClockState& TheClock() { return TheMemory().clock; }
[[nodiscard]] inline EndState& TheEnd() { return TheMemory().end; }
[[nodiscard]] inline ProcessTable& TheProcesses() { return TheMemory().processes; }
[[nodiscard]] inline FileState& TheFiles() { return TheMemory().files; }
[[nodiscard]] inline NodeTable& TheNodes() { return TheMemory().nodes; }
[[nodiscard]] inline NetworkState& TheNetwork() { return TheMemory().network; }
[[nodiscard]] inline DeviceState& TheDevices() { return TheMemory().devices; }
[[nodiscard]] inline LogState& TheLog() { return TheMemory().log; }
[[nodiscard]] inline SnapshotState& TheSnapshot() { return TheMemory().snapshot; }
[[nodiscard]] inline CheckpointState& TheCheckpoint() { return TheMemory().checkpoint; }
[[nodiscard]] inline StopState& TheStops() { return TheMemory().stops; }
[[nodiscard]] inline AdoptedProcess& TheAdopted() { return TheMemory().adopted; }
[[nodiscard]] inline ProgramState& TheProgram() { return TheMemory().program; }

// The head of the trace, and its text.
[[nodiscard]] inline SharedState& TheTrace() {
  return *reinterpret_cast<SharedState*>(kWorldAddress + kTraceAt);
}
[[nodiscard]] inline char* TheTraceText() {
  return reinterpret_cast<char*>(kWorldAddress + kTraceAt + kTraceTextOffset);
}
// Appends an event to the trace. From the first one that does not fit, none is written: a gap would
// look like a defect.
inline void AppendToTrace(std::string_view line) {
  auto& size = TheTrace().trace_size;
  if (size + kLongestEvent > kTraceTextCapacity) return;
  size += line.copy(TheTraceText() + size, kLongestEvent);
}

// The entries of the table of threads that were ever used. Some may be free again.
[[nodiscard]] inline std::span<Thread> UsedThreads() {
  return {TheScheduler().threads.data(), static_cast<size_t>(TheScheduler().top)};
}
[[nodiscard]] inline std::span<Timer> UsedTimers() {
  return {TheClock().timers.data(), static_cast<size_t>(TheClock().timer_top)};
}
[[nodiscard]] inline Thread& ThreadAt(int index) {
  return TheScheduler().threads[static_cast<size_t>(index)];
}
[[nodiscard]] inline Machine& MachineAt(int node) {
  return TheNodes().all[static_cast<size_t>(node)];
}
[[nodiscard]] inline NodeDevices& DevicesAt(int node) {
  return TheDevices().nodes[static_cast<size_t>(node)];
}
// The thread that has the turn. It is for code outside the kernel, which cannot call Me().
[[nodiscard]] inline Thread& RunningThread() { return ThreadAt(TheScheduler().running); }
// Lets code outside the kernel pause the world (sim/world/kernel/stops.h), if the outside has asked
// for stops with this reason. It takes no virtual time. `subject` is the index of the thread that
// the stop is about; by default the calling one.
inline void OfferStop(StopReason reason, int subject = -1) {
  if (!TheStops().request.Has(reason)) return;
  TheStops().subject = subject;
  CallKernel(kOfferStop, static_cast<long>(reason));
}

}  // namespace kernel
}  // namespace cmapsim
