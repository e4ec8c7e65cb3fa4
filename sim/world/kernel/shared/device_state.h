// The devices of the nodes (sim/world/kernel/devices/devices.h).
#pragma once

#include <array>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

struct WatchdogState {
  Nanos timeout;           // 0: no program has opened the watchdog since the node started
  Nanos due;               // when the first process resets the node; 0: the watchdog is off
  bool may_stop;           // the last write had the magic "V", so closing stops the watchdog
  bool is_opened_by_step;  // a plan's step `run` has opened it, so its reset is intended
};

// What a program has asked of its node, by reboot(2) or by sysrq.
enum class ShutdownRequest : uint8_t { kNone, kRestart, kPowerOff, kCrash };

// The path from one node to one disk. The first process sets its faults.
struct DiskPath {
  bool fails;
  bool hangs;
  Nanos delay;
};

// The state of one node's watchdog, power and paths to the disks.
struct NodeDevices {
  WatchdogState watchdog;
  ShutdownRequest halt;         // the node stands still until the first process acts on it
  std::array<char, 16> halter;  // the program that has asked for the halt
  bool is_reset_asked;          // the plan has asked for a reset that has not happened yet
  std::array<DiskPath, kMostDisks> disks;
};

struct DeviceState {
  bool has_bad_paths;        // the first process has set a DiskPath
  bool has_message_of_step;  // a step wrote to a disk as sbd does, since the last fence request
  std::array<NodeDevices, kMostNodes + 1> nodes;
};

}  // namespace kernel
}  // namespace cmapsim
