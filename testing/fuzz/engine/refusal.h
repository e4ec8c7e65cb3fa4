// Messages of a fuzz target that are no findings.
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {

// Prints "cmapsim: <text>" on standard error.
void Say(const std::string& text);
// Prints the problem and ends the fuzzing: exits with the status 2, which leaves no crash file.
[[noreturn]] void Refuse(const std::string& problem);
// Refuse calls this function before it prints the problem.
void OnRefusal(void (*note)(std::string_view problem));

// Watches the system calls of this thread, or says once that it cannot.
void WatchSystemCallsOrWarn();
// The command that fuzzes a plain build of this program, in backquotes.
[[nodiscard]] std::string SuggestedFuzzCommand();
// Refuses what the client needs and may not have, and shows the client's stack.
[[noreturn]] void RefuseCall(std::string_view lacking);
// Prints the stack of this thread, and then refuses.
[[noreturn]] void RefuseWithStackTrace(const std::string& problem);

}  // namespace fuzz
}  // namespace cmapsim
