// What `cmapsim run` says about the handles of a program, with the places in its source.
#pragma once

#include <cstddef>
#include <string>

#include "sim/runtime/calls/handle_notes.h"

namespace cmapsim {
inline namespace tools {

// The end of a sentence about the connections that were left open: "; opened by cmap_initialize,
// called from main at client.c:12". Empty unless the notes have all `left` of them.
[[nodiscard]] std::string OpenersOfConnections(const NotedHandles& handles, size_t left);
// Empty unless a call has failed because its handle was closed.
[[nodiscard]] std::string SentenceOnClosedHandleIn(const NotedHandles& handles);

}  // namespace tools
}  // namespace cmapsim
