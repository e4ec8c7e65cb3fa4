// Chooses which side of each fork(2) continues. Runs before the first input try the sides, and keep
// those that make the most calls of libcmap. Inputs have no influence on that choice, so a stored
// input keeps its meaning.
//
//   ChooseForkSides([] { ...; return ending; });      // runs the program in a child process
//   ResetForksForInput(host);                         // for each input
#pragma once

#include <functional>
#include <optional>

#include "sim/host/machine/virtual_host.h"
#include "sim/runtime/elf/loaded_file.h"
#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

// Returns how `run` ends with the chosen sides. Any other fork continues as the parent.
RunEnding ChooseForkSides(const std::function<RunEnding()>& run);
// Whether both sides of a fork have called libcmap, so that the search leaves calls out.
[[nodiscard]] bool BothSidesCallLibcmap();
// Whether ChooseForkSides has started this run.
[[nodiscard]] bool IsTryingForkSides();
// Call this once in a run, when the program ends by itself or before cmapsim stops it.
void RecordCallsAfterForks();
// Whether the program has forked in this run, and has not called libcmap since.
[[nodiscard]] bool HasNoCallSinceFork();

void WrapForkHandlers(const LoadedFile& file);
void ResetForksForInput(VirtualHost& host);
// See FuzzHooks::forks.
pid_t Fork(const void* caller, std::optional<ForkSide> side);

}  // namespace fuzz
}  // namespace cmapsim
