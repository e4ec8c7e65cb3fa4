// Large parts of a restored process's memory stay in the checkpoint, and are mapped from there: a
// daemon fills tables at its start that it hardly uses. They differ from other memory only for
// calls that change mappings, so they are copied before such a call.
#pragma once

#include <cstdint>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/checkpoint/image.h"

namespace cmapsim {
inline namespace kernel {

[[nodiscard]] bool CanBorrowFrom(const SavedRegion& region);
// For an extent of such a region. False: it must be read.
[[nodiscard]] bool Borrow(const Extent& extent);
// Before each call of a program.
void CopyBorrowedFor(const Call& call);
// Before the kernel changes mappings. `keeps_bytes`: false if those of the range are about to go.
void CopyBorrowed(uint64_t begin, uint64_t size, bool keeps_bytes);

}  // namespace kernel
}  // namespace cmapsim
