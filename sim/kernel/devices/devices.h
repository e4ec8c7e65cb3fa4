// The devices of a world: a watchdog and a trigger for sysrq on each node, and disks that all nodes
// share. A mount (shared/config.h) gives each its path.
//
// Each device is backed by a file in the world's directory, which is marked by its sticky bit.
#pragma once

#include <sys/stat.h>

#include <optional>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

struct Device {
  Mount::Kind kind = Mount::kNone;  // kNone: it is no device
  int index = 0;                    // of a disk
};

// Linux's path of the backing file. Creates the file if it is missing.
[[nodiscard]] Text<64> FileOfDevice(const Mount& mount);
[[nodiscard]] Device DeviceOf(int fd, mode_t mode);
[[nodiscard]] Device DeviceOf(int fd);

// These three return the result of the system call.
[[nodiscard]] long OpenDevice(const FileEntry& entry, int flags);
// Nothing: the descriptor has no device, or Linux carries the call out.
[[nodiscard]] std::optional<long> WriteDevice(const Call& call, mode_t mode);
[[nodiscard]] std::optional<long> ControlDevice(const Call& call);

// Makes the result of stat(2) for a backing file look like that of its device.
void ShowAsDevice(const Call& call, struct stat& status);

}  // namespace kernel
}  // namespace cmapsim
