// The devices of the nodes (sim/kernel/devices/devices.h).
#pragma once

#include <array>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

struct WatchdogState {
  Nanos timeout;    // 0: no program has opened it since the node started
  Nanos due;        // then the first process resets the node; 0: it does not run
  bool may_stop;    // the last write had the magic "V", so it stops when it is closed
  bool is_of_step;  // a step `run` has opened it
};

// What a program has asked of its node, by reboot(2) or by sysrq.
enum class Halt : uint8_t { kNone, kRestart, kPowerOff, kCrash };

// The way of one node to one disk. The first process writes it.
struct DiskPath {
  bool fails;
  bool hangs;
  Nanos delay;
};

struct NodeDevices {
  WatchdogState watchdog;
  Halt halt;                    // the node stands still until the first process acts on it
  std::array<char, 16> halter;  // the program that has asked
  bool is_reset_asked;          // by a step `run`, and it has not happened yet
  std::array<DiskPath, kMostDisks> disks;
};

struct DeviceState {
  bool has_bad_paths;        // the first process has set a DiskPath
  bool has_message_of_step;  // it has written as sbd does, since the last request to fence
  std::array<NodeDevices, kMostNodes + 1> nodes;
};

}  // namespace kernel
}  // namespace cmapsim
