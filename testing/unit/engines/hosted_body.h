// Runs a body on the virtual host (host_engine.h), in a forked process. That is many
// times as fast as a world, but the virtual host refuses what it cannot do exactly.
//
//   PreloadVirtualHost(argv);                             // before main
//   const ErrorOr<BodyEnd> end = RunHosted(body, context, output);   // the error says why not
//
// The run has no effect outside of its process, so the caller can discard it and use a world.
//
// A case needs a world in these situations:
// - It makes a call that is not known to be exact (sim/host/calls/exact_calls.h). For example, it
//   starts a process, writes a file, listens on a socket or reads a descriptor of the test program.
// - It has a fault in an allocation or in another process, or host.signal without `call`.
// - It makes 50,000 calls without waiting, or no call for five seconds.
// - The program uses ThreadSanitizer, threads with -fsanitize=leak, the real corosync or
//   CMAPSIM_NO_FORK, or Linux is older than 5.11.
// The abandoned attempt prints nothing, and changes only memory that the test program mapped as
// shared. The wall clock, rand, getrandom and std::random_device return the same values as in a
// world.
#pragma once

#include <string>

#include "sim/core/error_or.h"
#include "testing/unit/forked_body.h"

namespace cmapsim {
inline namespace unit {

// Executes the program again with the virtual host's library, unless it has that or cannot use it.
void PreloadVirtualHost(char** argv);

// The error completes "The cases run in worlds, because ...". `output` gets what the body has
// written on standard output. The caller decides whether to call CollectCoverage.
[[nodiscard]] ErrorOr<BodyEnd> RunHosted(void (*body)(void* context), void* context,
                                         std::string& output);

}  // namespace unit
}  // namespace cmapsim
