// The engine of a body whose process has joined a world
// (sim/world/kernel/shared/adopted_process.h).
#pragma once

#include <memory>

#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {

// Begins to count the calls of this process. It returns as the harness.
[[nodiscard]] std::unique_ptr<TestEngine> MakeWorldEngine(bool is_forked);

// A debugger stops here, with the body's frames below.
inline void TrapIntoDebugger() { __asm__ volatile("int3"); }

}  // namespace unit
}  // namespace cmapsim
