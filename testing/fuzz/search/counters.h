// Tells whether code has coverage counters. Code without them was built by another compiler, so
// neither the fuzzer nor the sanitizer sees what it does.
#pragma once

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Call this with the return address of each call of libcmap. It adds to the evidence.
void RecordWhetherCallerHasCounters(const void* return_address);
// Prints a note for each shared library that calls libcmap, and has no counters.
void ReportLibrariesWithoutCounters();

}  // namespace fuzz
}  // namespace cmapsim
