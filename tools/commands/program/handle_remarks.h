// What `cmapsim run` says about the handles of a program, with the places in its source.
#pragma once

#include <string>

#include "sim/world/run_result.h"

namespace cmapsim {
inline namespace tools {

// The end of a sentence about the connections that were left open: "; opened by cmap_initialize,
// called from main at client.c:12". Empty if the run's notes do not have all of them.
[[nodiscard]] std::string OpenersOfConnections(const RunResult& run);
// Empty unless a call has failed because its handle was closed.
[[nodiscard]] std::string SentenceOnClosedHandleIn(const RunResult& run);

}  // namespace tools
}  // namespace cmapsim
