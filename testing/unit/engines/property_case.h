// Chooses where a case of a property runs: on the virtual host if it can, and otherwise in a world.
//
// A case that fails on the virtual host is repeated in a world, because unit tests and debuggers
// run there. Only one of the two runs prints anything, and counts for coverage. The world's verdict
// holds, unless the virtual host has found a crash, a sanitizer's report or a failure with threads.
#pragma once

#include "testing/unit/forked_body.h"

namespace cmapsim {
inline namespace unit {

// The note CMAPSIM_NOTE_WORLD of the result says why this case and later ones need worlds.
[[nodiscard]] BodyEnd RunCase(void (*body)(void* context), void* context);

}  // namespace unit
}  // namespace cmapsim
