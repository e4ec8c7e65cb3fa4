// Binds the wrapper of library calls (sim/runtime/calls/wrapper.h) to a body on the virtual host.
// libcmapsim_tests.so defines the same functions, and passes their calls on to this library.
#pragma once

#include "sim/runtime/calls/hosted/hosted_wrapper.h"

namespace cmapsim {
inline namespace unit {

[[nodiscard]] HostedWrapper& CallsOfCase();

}  // namespace unit
}  // namespace cmapsim
