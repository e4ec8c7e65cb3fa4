// Does pieces of work in processes of their own, several at a time, and gives their results in the
// order of their numbers. So the number of processes never changes what a caller sees.
//
//   InProcesses(100, 2, [](int64_t i) { return Work(i); },
//               [](int64_t i, const std::string& result) { return /*goes on=*/true; });
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// Calls `work` for 0 to count - 1, in up to `jobs` child processes at a time, and passes each
// result to `take` until that returns false. The caller must have no threads, and no other
// children. After Ctrl-C it returns at once.
[[nodiscard]] ErrorOr<void> InProcesses(
    int64_t count, int jobs, const std::function<std::string(int64_t)>& work,
    const std::function<bool(int64_t, const std::string&)>& take);

}  // namespace cluster
}  // namespace cmapsim
