// Whether this process tests a libcmap, directly or through a driver, and not a client program.
// Its traces then say which library made a call that a fault has hit (sim/injection/own_calls.h).
#pragma once

namespace cmapsim {
inline namespace client {

[[gnu::visibility("hidden")]] inline constinit bool g_tests_library = false;

}  // namespace client
}  // namespace cmapsim
