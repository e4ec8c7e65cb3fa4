// Tells a wait for the idle child of a fork from a program's main loop.
#pragma once

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {

// Call this at the end of an input. It is a guess, because the child has run no code.
[[nodiscard]] bool SeemsToAwaitChild(VirtualHost& host);

}  // namespace fuzz
}  // namespace cmapsim
