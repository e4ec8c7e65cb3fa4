// What the outside writes before a world begins. From then on it is only read.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "sim/core/time.h"

namespace cmapsim {
inline namespace kernel {

// A text of at most kSize - 1 bytes. All zeros: it is empty.
template <size_t kSize>
struct FixedText {
  std::array<char, kSize> bytes;

  // Truncates a text that is too long.
  FixedText& operator=(std::string_view text) {
    bytes[text.copy(bytes.data(), kSize - 1)] = '\0';
    return *this;
  }
  [[nodiscard]] const char* c_str() const { return bytes.data(); }
  [[nodiscard]] std::string_view view() const { return bytes.data(); }
  [[nodiscard]] bool empty() const { return bytes[0] == '\0'; }
};
using FixedPath = FixedText<4096>;

// What a path and all below it mean in a world. The first matching row of the table applies. A path
// that matches none is the machine's.
struct Mount {
  enum Kind : uint8_t {
    kNone,     // the end of the table
    kMachine,  // the machine's own files, writable
    // The same for the files whose paths begin with `path` and end with `source`. If `source` is
    // empty, they end with a digit, as after a pid. Landlock allows them only to adopted processes.
    kMachineFiles,
    kReadOnly,
    kProc,
    kHidden,  // no path with this prefix exists
    kAlias,   // acts like a symbolic link to `source`
    // Devices of the world (sim/world/kernel/devices/devices.h).
    kWatchdog,
    kSysrq,
    kDisk,  // `source` is its number
    // A directory that each node has for itself, and that begins empty.
    kVolatile,  // emptied by a power failure
    kPersistent,
    // The machine's files, with the changes of a layer (sim/world/kernel/files/layer.h).
    kLayer,        // each node has its own
    kSharedLayer,  // all nodes have the same
  };
  Kind kind;
  FixedText<512> path;  // without symbolic links; the root directory is the empty text
  FixedText<32> source;

  [[nodiscard]] bool is_device() const { return kind >= kWatchdog && kind <= kDisk; }
  [[nodiscard]] bool is_own() const { return kind == kVolatile || kind == kPersistent; }
  [[nodiscard]] bool is_layer() const { return kind >= kLayer; }
};
inline constexpr size_t kMostMounts = 80;

// Names in the directory of a world. Those of the nodes are their indices.
inline constexpr std::string_view kSharedLayerName = "/shared";
inline constexpr std::string_view kSyncedName = "/synced";
// In a layer, a symbolic link with this target hides the machine's file.
inline constexpr char kWhiteout[] = "/proc/removed by the world";
// A whiteout with this name hides all that the machine has in its directory.
inline constexpr std::string_view kOpaque = "/.cmapsim-opaque";

struct WorldConfig {
  FixedText<16> directory;  // "/cmapsim-AbCdEf": in /dev/shm, with the directories of all nodes
  FixedPath kernel;         // the file that each exec executes
  FixedPath init;           // the first process's file; empty: its calls cost time like others
  std::array<Mount, kMostMounts> mounts;
  Nanos real_start;  // files that change after this have virtual times

  bool tracks_syncs;  // a power failure can lose data (sim/world/kernel/files/syncs.h)

  // The world's environment.
  bool has_namespaces;   // System V's objects and message queues are private to the world
  bool needs_keeper;     // nobody outside ends its processes (sim/world/kernel/adoption.h)
  bool simulates_users;  // sim/world/kernel/nodes/users.h
  bool can_halt;         // a program may switch its node off
  bool has_disks;
  bool shares_pipes;  // programs may wait for the machine (sim/world/kernel/descriptors/outside.h)
  bool real_time;     // virtual time passes no faster than real time

  // How some calls are answered.
  bool large_pages;           // for large memory of the service
  bool lazy_zeros;            // sim/world/kernel/calls/zeros.h
  bool exact_wakeups;         // sim/world/kernel/descriptors/wakeups.h
  bool ignores_full_shm;      // fallocate(2) never notices that /dev/shm is nearly full
  bool answers_system_log;    // the program reaches /dev/log (sim/world/kernel/files/reactions.h)
  bool outlives_program;      // a run goes on with the orphans of the program's first process
  FixedPath counted_service;  // a service program into whose calls faults are injected, or empty

  // What is recorded.
  bool logs;         // each system call (log.h)
  bool traces;       // the trace has the host level
  bool lists_calls;  // the trace numbers the interposed calls
  bool wants_keys;   // the service's keys at the end of the run
  bool plans_input;  // the program's standard input comes from the plan

  // 0: no limit.
  uint64_t call_limit;  // calls without a wait
  uint64_t idle_limit;  // calls without a wait and without data
  Nanos processor_limit;
  uint64_t data_limit;    // RunBounds::data_limit
  uint64_t output_limit;  // bytes
};

}  // namespace kernel
}  // namespace cmapsim
