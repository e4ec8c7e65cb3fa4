// Records which call has opened each handle of libcmap, so that the report of a leak can name it.
#pragma once

#include <cstdint>

#include "testing/fuzz/stacks/frames.h"

namespace cmapsim {
inline namespace fuzz {

enum class HandleKind : uint8_t { kConnection, kIterator, kTracker };

void ResetOpeners();
// For a connection, `handle` is 0.
void RecordOpened(HandleKind kind, uint64_t connection, uint64_t handle,
                  const void* return_address);
// Closing a connection also closes its iterators and trackers.
void RecordClosed(HandleKind kind, uint64_t connection, uint64_t handle);
// The call that has opened most of the handles of this kind that are still open.
[[nodiscard]] Frames MostFrequentOpener(HandleKind kind);

}  // namespace fuzz
}  // namespace cmapsim
