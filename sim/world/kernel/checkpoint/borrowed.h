// Borrowed memory: large parts of a restored process's memory are mapped from the checkpoint's file
// instead of being read, since a daemon fills tables at its start that it hardly uses. They differ
// from other memory only for calls that change mappings, so they are copied before such a call.
#pragma once

#include <cstdint>

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

// Whether the region may be mapped from the checkpoint: it is anonymous, readable and writable.
[[nodiscard]] bool CanBorrowFrom(const SavedRegion& region);
// Maps an extent of such a region from the checkpoint. False: the caller must read it instead.
[[nodiscard]] bool BorrowExtentFromCheckpoint(const Extent& extent);
// Call before each system call of a program: copies the borrowed memory that it would change.
void CopyBorrowedFor(const Call& call);
// Copies the borrowed memory in this range, before the kernel itself changes its mappings.
// `keeps_bytes`: false if the range is discarded.
void CopyBorrowed(uint64_t begin, uint64_t size, bool keeps_bytes);

}  // namespace kernel
}  // namespace cmapsim
