// What a world and the outside tell each other of a snapshot
// (sim/world/kernel/snapshot/snapshot.h).
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace kernel {

// Where a snapshot can be taken, in the order in which a run reaches these points.
enum class SnapshotPoint : uint8_t {
  kNone,
  kService,   // the program has not started
  kMain,      // the program is at main; nobody has read the plan's steps
  kFunction,  // the program enters SnapshotState::function
};

// In place of a function: the program is at main, and the service has started.
inline constexpr std::string_view kAtStart = "(start)";

// Why a snapshot was not taken.
enum class SnapshotObstacle : uint8_t {
  kNone,
  kNeverThere,
  kNoFunction,
  kBegun,  // the program has waited or connected before main
  kChildren,
  kFiles,    // the program writes to files of the machine
  kUnread,   // data or signals are under way
  kMemory,   // too much memory, or a kind that a fork does not copy
  kRefused,  // Linux does not show what is needed
};

// The stage of the snapshot that the world has last reported to the outside.
enum class SnapshotStage : uint32_t {
  kNone,
  kTaken,  // no thread runs until the command gives the turn
  kBack,   // the run is over, and all processes are as at the snapshot
  kLost,   // the run is over, and the world ends
};

// A directory of the world that no listing shows, for sim/service/server/spare_rings.h.
inline constexpr std::string_view kSpareDirectory = "/sys/cmapsim";

// Bits: where a run has used names in the world's directory.
inline constexpr uint32_t kUsedSharedMemory = 1;  // /dev/shm, and kSpareDirectory
inline constexpr uint32_t kUsedOtherDirectories = 2;

struct SnapshotState {
  // Set by the command.
  SnapshotPoint place;
  std::array<char, 256> function;  // empty: the functions that connect to CMAP; or kAtStart

  std::atomic<SnapshotStage> news;  // a futex
  SnapshotObstacle obstacle;
  bool lost;  // a saved process has done what cannot be undone
  uint32_t used_directories;
  uint32_t used_before;  // `used_directories` at the snapshot; set by the command
};

}  // namespace kernel
}  // namespace cmapsim
