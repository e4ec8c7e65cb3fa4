// Lets LeakSanitizer find the memory that a test body has leaked, and no other.
//
//   WatchAllocationsOfProgram(program);     // once, before main
//   WatchAllocationsOfBody();               // in the body's process, before the body
//   if (HasLeakedMemory()) ...
//
// All three do nothing in a program without that sanitizer.
#pragma once

#include "testing/unit/host_table.h"

namespace cmapsim {
inline namespace unit {

inline constexpr int kLeakStatus = 23;  // as LeakSanitizer's own

void WatchAllocationsOfProgram(const cmapsim_program* program);
void WatchAllocationsOfBody();
// If so, the sanitizer has printed its report.
[[nodiscard]] bool HasLeakedMemory();

}  // namespace unit
}  // namespace cmapsim
