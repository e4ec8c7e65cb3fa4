// Notes which edges of the program's own code a run took, if clang compiled it with
// -fsanitize-coverage=inline-8bit-counters or trace-pc-guard.
//
//   FindEdges();        // once, before the program's main
//   WriteEdges(note);   // "edges 17.1 18.3": edge 17 once, edge 18 four to seven times
//
// clang links its own callbacks into each program, and they do nothing. So counters are read from
// the program's memory, and the callback of guards is redirected to one that counts.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace preload {

// Locates the program's coverage counters, or sets them up if it has guards.
void FindEdges();
// Passes the edges taken so far to `write`, or nothing if the program has no such instrumentation.
// Allocates nothing, so a signal handler may call it.
void WriteEdges(void (*write)(std::string_view text));

}  // namespace preload
}  // namespace cmapsim
