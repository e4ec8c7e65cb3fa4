// Disks that all nodes share. The path from each node to each disk can fail, hang or be slow. There
// is no cache, so such a fault affects each read and write.
#pragma once

#include <optional>

#include "sim/world/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr long kDiskSize = 64 << 20;

// Delays a read or write as the disk's path demands. Returns -EIO, or nothing if it can go on.
[[nodiscard]] std::optional<long> AwaitDisk(const Call& call);
// Answers the ioctl(2) requests of a block device, such as BLKGETSIZE64.
[[nodiscard]] long ControlDisk(const Call& call);

// When a request from `begin` completes, if the path stays as it is. kNever: the path hangs.
[[nodiscard]] Nanos EndOfRequest(const DiskPath& path, Nanos begin);
// Waits until `end`, but at most 100 ms: a change of a path wakes nobody, so callers must poll.
void WaitForDisk(Nanos end);
// Carries out a read or write with an offset, after AwaitDisk.
[[nodiscard]] long TransferAt(Call& call);

}  // namespace kernel
}  // namespace cmapsim
