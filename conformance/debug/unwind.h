// Reads call stacks with libdw. Lines come from the files' own debugging information, or from that
// of a -dbgsym package. No ptrace(2) is needed.
#pragma once

#include <string>
#include <vector>

#include "conformance/search/findings/call_frames.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace debug {

// Of a thread of a world that has stopped. It has no frames if Linux does not show the process.
[[nodiscard]] CallStack StackOf(const WorldStop& stop, const StoppedThread& thread);
// Of the first thread.
[[nodiscard]] CallStack StackOf(const ProcessView& view);
// From RunResult::frames.
[[nodiscard]] CallStack StackOf(const std::vector<std::string>& frames);

}  // namespace debug
}  // namespace cmapsim
