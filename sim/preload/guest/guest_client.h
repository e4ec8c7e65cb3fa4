// What the harness does in a "guest": a process that was started outside and has joined a world
// (sim/world/kernel/shared/adopted_process.h). Its calls are counted (world_program.h).
//
//   SleepInWorld(kHour);
//   NoteLeft(blocks);           // at the end
#pragma once

#include <cstdint>
#include <optional>

#include "sim/core/time.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace preload {

// Sleeps for this much virtual time, whatever signals come. The sleep does not count as a stall.
void SleepInWorld(Nanos duration_ns);

// The number of calls so far that count towards the `nth` of this fault of the host.
[[nodiscard]] int64_t OccurredInWorld(const Fault& fault);

// Notes what the guest has left open, for the trace's line `left`. Without `heap_blocks`, memory
// does not count, nor do mappings without a file: a language's runtime has its heap in them.
void NoteLeft(std::optional<int64_t> heap_blocks);

}  // namespace preload
}  // namespace cmapsim
