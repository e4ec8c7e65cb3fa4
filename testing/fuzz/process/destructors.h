// The destructors that would run when the fuzzer exits, before the handler of SkipDestructors
// (program/runs.h): those of modules, which are registered later, and those of thread_local
// objects.
#pragma once

namespace cmapsim {
inline namespace fuzz {

// Call this before any constructor. Those destructors then run only when client code causes it, as
// in dlclose(3).
void GuardDestructors();

}  // namespace fuzz
}  // namespace cmapsim
