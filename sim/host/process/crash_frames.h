// Lets the simulated worker say where a library has crashed (conformance/debug/crash_stack.h).
#pragma once

namespace cmapsim {
inline namespace host {

// From now on, a fatal signal first writes its call stack to `fd`: a line "0x1234 /path/of/module"
// for each frame. Call this after the TargetMemory is made.
void WriteFramesAtCrash(int fd);
// Writes the present call stack in the same way, if WriteFramesAtCrash was called.
void WriteFramesIfAsked();

}  // namespace host
}  // namespace cmapsim
