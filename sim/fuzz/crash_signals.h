// The real signals of a fuzz target's process.
//
// The handlers of the fuzzer and of the sanitizer interrupt client code. They must run as the
// harness, or the virtual host would take their calls for the client's, and no crash file would be
// written. Before a handler of a crash, the input's trace and plan are printed.
#pragma once

namespace cmapsim {
inline namespace fuzz {

// Call this when the fuzzer has set its handlers. It also starts the timer that detects a client
// which spins without any call.
void WatchCrashSignals();

}  // namespace fuzz
}  // namespace cmapsim
