// The first process of a world with a program. It starts the simulated CMAP service or the real
// corosync, and then the program. It reaps orphans, and ends when the program has ended.
#pragma once

namespace cmapsim {
inline namespace init {

// With this argv[0], the executable of the first process runs ServeCorosync.
inline constexpr char kCorosyncRole[] = "cmapsim-corosync";

// `words`: the program's file, and its arguments from argv[0] on. A world that adopts its program
// has none. Returns the exit status.
[[nodiscard]] int RunWithProgram(char** words);

}  // namespace init
}  // namespace cmapsim
