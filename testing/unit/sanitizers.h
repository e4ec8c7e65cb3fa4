// Makes the sanitizers of a test program work in the processes of its bodies.
//
//   PrepareSanitizers(program);     // once, before main
//   ExitThroughSanitizers(0);       // in the body's process
#pragma once

#include <string>
#include <vector>

#include "sim/runtime/sanitizers/reports.h"
#include "testing/unit/host_table.h"

namespace cmapsim {
inline namespace unit {

// Refuses a sanitizer that would miss defects. It may execute the program again.
void PrepareSanitizers(const cmapsim_program* program);
[[nodiscard]] bool HasThreadSanitizer();
// The last value of the option `name` in a text such as that of ASAN_OPTIONS, or an empty string.
[[nodiscard]] std::string SanitizerOption(const std::string& options, const std::string& name);

// On the virtual host, where no kernel collects their reports, the sanitizers' hook does. Call this
// once, in the test program. Returns false if another definition hides cmapsim's hook.
[[nodiscard]] bool HookSanitizerOutput();
// Returns what sanitizers have printed since the last call, also in forked processes.
std::string TakeHookedOutput();
// A death test of GoogleTest may expect a report. Call this after each test in a world.
void RemoveReportsOfDeathTests(std::vector<SanitizerReport>& reports);

// As _exit(2), but ThreadSanitizer replaces the status 0 if it has reported something.
[[noreturn]] void ExitThroughSanitizers(int status);

// The body and the functions of cmapsim_after need no locks between them (cmapsim/test.h). So their
// threads are marked, and tell ThreadSanitizer so wherever they may lose or regain the turn.
void MarkTestThread();
void SynchronizeTestThread();

}  // namespace unit
}  // namespace cmapsim
