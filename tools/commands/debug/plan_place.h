// Finds the line of a trace at which --gdb stops a library's plan.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/judge.h"
#include "sim/plan/trace/line.h"
#include "tools/commands/debug/debug_place.h"

namespace cmapsim {
inline namespace tools {

// The number, from 1, of the trace line for `place`. Fails if the run does not come there.
[[nodiscard]] ErrorOr<int64_t> LineAt(const DebugStop& place, const std::vector<TraceLine>& trace,
                                      const std::vector<Observation>& observations);
// The library function whose call begins in this line, such as "cmap_get". Empty: none.
[[nodiscard]] std::string FunctionCalledIn(const TraceLine& line);
// Whether the line ends a run in which the client crashed or a signal ended the service.
[[nodiscard]] bool ShowsCrash(const TraceLine& line);

}  // namespace tools
}  // namespace cmapsim
