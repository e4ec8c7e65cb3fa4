// Ctrl-C or SIGTERM during long work. The first one ends the work and keeps the results so far. The
// second one ends the command at once.
//
//   InstallInterruptHandlers();
//   while (!Interrupted()) ...
#pragma once

namespace cmapsim {
inline namespace tools {

// Installs handlers for SIGINT and SIGTERM. From now on the first signal only sets Interrupted().
void InstallInterruptHandlers();
[[nodiscard]] bool Interrupted();
// Returns `status` for main to return. After SIGTERM it ends the process by that signal instead, as
// its sender expects.
[[nodiscard]] int ExitStatusOf(int status);

}  // namespace tools
}  // namespace cmapsim
