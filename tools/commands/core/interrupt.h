// Ctrl-C or SIGTERM during long work. The first one ends the work and keeps the results so far. The
// second one ends the command at once.
//
//   TakeInterrupt();
//   while (!Interrupted()) ...
#pragma once

namespace cmapsim {
inline namespace tools {

// From now on the first of these signals is only noted.
void TakeInterrupt();
[[nodiscard]] bool Interrupted();
// For main. After SIGTERM it ends the process by that signal, as its sender expects.
[[nodiscard]] int ExitStatusOf(int status);

}  // namespace tools
}  // namespace cmapsim
