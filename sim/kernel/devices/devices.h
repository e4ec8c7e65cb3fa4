// The devices of a world: a watchdog and a trigger for sysrq on each node, and disks that all nodes
// share. A mount (shared/config.h) gives each its path.
//
// Behind each stands a file in the directory of the world. Its sticky bit tells it from others.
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

// Linux's name of the file, which exists when this returns.
[[nodiscard]] Text<64> FileOfDevice(const Mount& mount);
[[nodiscard]] Device DeviceOf(int fd, mode_t mode);
[[nodiscard]] Device DeviceOf(int fd);

// These return what the call does.
[[nodiscard]] long OpenDevice(const FileEntry& entry, int flags);
// Nothing: the descriptor has no device, or Linux carries the call out.
[[nodiscard]] std::optional<long> WriteDevice(const Call& call, mode_t mode);
[[nodiscard]] std::optional<long> ControlDevice(const Call& call);

// For the result of stat(2). The descriptor is the call's first argument, if it has no name.
void ShowAsDevice(const Call& call, struct stat& status);

}  // namespace kernel
}  // namespace cmapsim
