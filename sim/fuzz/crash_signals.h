// The real signals of a fuzz target's process, and the fuzzer's other ways into client code.
//
// The handlers of the fuzzer and of the sanitizer interrupt client code. They must run as the
// harness, or the virtual host would take their calls for the client's, and no crash file would be
// written. Before a handler of a crash, the input's trace and plan are printed.
#pragma once

#include <span>

namespace cmapsim {
inline namespace fuzz {

// Call this when the fuzzer has set its handlers. It also starts the timer that detects a client
// which spins without any call.
void WatchCrashSignals();

// libFuzzer reports too large an allocation from inside the client's malloc. This makes it a
// finding before that, at the limit that the program's arguments give libFuzzer. It needs a
// sanitizer.
void WatchAllocations(std::span<char*> arguments);

}  // namespace fuzz
}  // namespace cmapsim
