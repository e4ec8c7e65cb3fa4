// Ctrl-C during long work. The first one ends the work and keeps the results so far. The second one
// ends the command at once.
//
//   TakeInterrupt();
//   while (!Interrupted()) ...
#pragma once

namespace cmapsim {
inline namespace tools {

// From now on the first SIGINT is only noted.
void TakeInterrupt();
[[nodiscard]] bool Interrupted();

}  // namespace tools
}  // namespace cmapsim
