// The devices of a world: a watchdog and a trigger for sysrq on each node, and disks that all nodes
// share. A mount (shared/config.h) gives each its path.
//
// Each device is backed by a file in the world's directory, which is marked by its sticky bit.
#pragma once

#include <sys/stat.h>

#include <optional>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// Identifies a simulated device.
struct Device {
  Mount::Kind kind = Mount::kNone;  // kNone: it is no device
  int index = 0;                    // of a disk
};

// Linux's path of the backing file. Creates the file if it is missing.
[[nodiscard]] Text<64> FileOfDevice(const Mount& mount);
// The device that `fd` refers to, if any. `mode` is its st_mode, if the caller has that already.
[[nodiscard]] Device DeviceOf(int fd, mode_t mode);
[[nodiscard]] Device DeviceOf(int fd);

// open(2) for a device. Opening the watchdog starts it. Returns the descriptor, or -errno.
[[nodiscard]] long OpenDevice(const FileEntry& entry, int flags);
// Handles a write if its descriptor, whose st_mode is `mode`, is a device. Returns the result, or
// nullopt if Linux must carry the call out.
[[nodiscard]] std::optional<long> WriteDevice(const Call& call, mode_t mode);
// Handles an ioctl(2) on the watchdog or a disk. Returns the result, or nullopt for any other.
[[nodiscard]] std::optional<long> ControlDevice(const Call& call);

// Makes the result of stat(2) for a backing file look like that of its device.
void ShowAsDevice(const Call& call, struct stat& status);

}  // namespace kernel
}  // namespace cmapsim
