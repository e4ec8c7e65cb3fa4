// Runs a hook when client code first enters the given function.
//
//   HookEntry("cmap_initialize", [] { ... });   // false: there is none
//
// The hook runs once, as part of the harness, before the function's first instruction. Then client
// code goes on as if there had been no hook. The function may be in a library or in the program
// itself: exported, or in the symbol table.
//
// Until then the function begins with a breakpoint instruction. Its signal, SIGTRAP, is the only
// one that is not virtual. Before the hook runs, the signal gets back the handler that it had.
#pragma once

namespace cmapsim {
inline namespace preload {

// Sets a breakpoint that runs `hook` on the function. Returns false if that does not exist.
[[nodiscard]] bool HookEntry(const char* function, void (*hook)());

}  // namespace preload
}  // namespace cmapsim
