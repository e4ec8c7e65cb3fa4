// Writes the calls of libcmap that a body makes on the virtual host to its trace, as a world does
// (sim/preload/program_calls.cc). Unlike the wrappers of a fuzzer, these avoid no defect of libcmap
// or libqb, because a case must have the same verdict as in a world.
#pragma once

#include <cstdint>

#include "sim/plan/client/trace_writer.h"

namespace cmapsim {
inline namespace unit {

void BeginLibcmapCalls(TraceWriter& trace, int64_t first_number);
// Whether this thread is in a call of libcmap whose allocations the caller does not own.
[[nodiscard]] bool IsLibcmapAllocatingForItself();

}  // namespace unit
}  // namespace cmapsim
