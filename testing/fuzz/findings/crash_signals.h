// Hooks into the crash handling of the fuzzer and the sanitizer in a fuzz target's process.
//
// The handlers of the fuzzer, of the sanitizer and of a profiler interrupt client code. They must
// run as the harness, or the virtual host would take their calls for the client's, and no crash
// file would be written. Before a handler of a crash, the input's trace and plan are printed.
#pragma once

namespace cmapsim {
inline namespace fuzz {

// Wraps the signal handlers, so call it when the fuzzer has set them. It also starts the timer that
// detects a client which spins without any call.
void WatchCrashSignals();

// Reports a finding when the client allocates more than libFuzzer's limit,
// before libFuzzer would report it from inside the client's malloc. It needs a sanitizer.
void WatchAllocations();

}  // namespace fuzz
}  // namespace cmapsim
