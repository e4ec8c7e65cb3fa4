// Changes what libcmap and libqb call, so that a test or a fuzzer does not trigger the defects of
// library_defects.h. Call each function before client code runs.
#pragma once

#include "sim/plan/client/cmap_api.h"
#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace runtime {

// Ignores libqb's close and shutdown of descriptor 0 whenever `applies` returns true.
void ProtectStandardInput(const LoadedFile& libqb, bool (*applies)());
// Calls `wait` with a socket that is full, before libqb repeats its send.
void WaitWhileSocketIsFull(const LoadedFile& libqb, void (*wait)(int fd));

// For a fuzzer: makes libqb's spin locks do nothing. Only one thread runs at a time, and without a
// switch at these locks the tables need none.
void SkipSpinLocks(const LoadedFile& libqb);
// For a test, whose trace has the spin locks: sets the flag that `keeps_turn` returns while the
// client library of a service connects or creates a handle.
void KeepTurnInUnsafeFunctions(const LoadedFile& libqb, bool& (*keeps_turn)());

// For a fuzzer: replaces cmap_get and cmap_get_string by functions that do what their manual pages
// say.
void ReplaceUnsafeGetters(CmapApi& libcmap);
// For a test, which calls libcmap's own functions: fails the second request of cmap_get_string if
// the value is no longer a string.
void CheckTypeInGetString(const LoadedFile& libcmap);

}  // namespace runtime
}  // namespace cmapsim
