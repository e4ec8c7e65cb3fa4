// Disks that all nodes share. The way of each node to each disk can fail, hang or be slow. There is
// no cache, so each read and write takes that way.
#pragma once

#include <optional>

#include "sim/kernel/calls/calls.h"

namespace cmapsim {
inline namespace kernel {

inline constexpr long kDiskSize = 64 << 20;

// Before a read or write of the call's descriptor. Nothing: it is no disk, or the call can go on.
[[nodiscard]] std::optional<long> AwaitDisk(const Call& call);
[[nodiscard]] long ControlDisk(const Call& call);

// When a request that began then is over, as far as is known now. kNever: the way hangs.
[[nodiscard]] Nanos EndOfRequest(const DiskPath& path, Nanos begin);
// Waits until that instant, but not for long: nobody is woken when a way changes.
void WaitForDisk(Nanos end);

}  // namespace kernel
}  // namespace cmapsim
