// Reads call stacks with libdw. Lines come from the files' own debugging information, or from that
// of a -dbgsym package. No ptrace(2) is needed.
#pragma once

#include <string>
#include <vector>

#include "conformance/search/findings/call_frames.h"
#include "sim/stacks/stuck_threads.h"
#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace debug {

// Returns the stack of a thread in a stopped world. It is empty if Linux does not show the process.
[[nodiscard]] CallStack StackOf(const WorldStop& stop, const StoppedThread& thread);
// Returns the stack of the first thread in `view.threads`.
[[nodiscard]] CallStack StackOf(const ProcessView& view);
// Looks up functions and lines for the "0x1234 /path/of/module" frames of RunResult::frames.
[[nodiscard]] CallStack StackOf(const std::vector<std::string>& frames);

// Returns the title of each thread, and below it the frames of the user's code, indented.
[[nodiscard]] std::vector<std::string> LinesOf(const std::vector<StuckThread>& threads);

}  // namespace debug
}  // namespace cmapsim
