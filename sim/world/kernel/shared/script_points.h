// The snapshot points of a script, which calls libcmap only through its children. Each stands in
// place of a function in SnapshotState::function.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace kernel {

// The program is about to make its first pipe, pair of sockets or child.
inline constexpr std::string_view kBeforeChild = "(child)";
// The same, but the service has not read the plan yet (snapshot/gate.h). So runs from the snapshot
// may have other keys and steps, and may kill the simulated service.
inline constexpr std::string_view kBeforeChildAndService = "(child and service)";

}  // namespace kernel
}  // namespace cmapsim
