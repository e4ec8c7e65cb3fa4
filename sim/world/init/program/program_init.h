// The first process of a world with a program. It starts the simulated CMAP service or the real
// corosync, and then the program. It reaps orphans, and ends when the program has ended.
// The outside (sim/world/world.cc) starts it as
//
//   cmapsim-first [PROGRAM ARGUMENT...]     # ARGUMENT: from argv[0] on
//
// A world that adopts its program has no PROGRAM. The calls of the first process are caught like
// those of every process of the world, but they cost no virtual time.
#pragma once

namespace cmapsim {
inline namespace init {

// With this argv[0], the executable of the first process runs ServeCorosync.
inline constexpr char kCorosyncRole[] = "cmapsim-corosync";

// The main function of the first process. Returns its exit status.
[[nodiscard]] int RunFirstProcess(int argc, char** argv);

}  // namespace init
}  // namespace cmapsim
