// The true end of a process: after every exit handler and every ELF destructor.
//
//   extern "C" int __libc_start_main(..., void (*rtld_fini)(), ...) {
//     return real(&CountedMain, ..., WrapFinaliser(rtld_fini), ...);
//   }
//   CallAfterDestructors([](int status) { ... });   // before the program's main
//
// The dynamic linker's finaliser runs the destructors of the program and of all its libraries.
// glibc registers this finaliser before any exit handler of the program, and so runs it last.
// WrapFinaliser returns a finaliser that takes its place: it runs the destructors, then the
// handlers that destructors registered, then our function. quick_exit(3) runs no destructor. There
// our function runs after the handlers of at_quick_exit(3).
//
// Our function is called once, on the thread that ends the process, whichever code that thread ran
// (Caller in sim/injection/caller.h). After that the C library only flushes stdio's buffers.
//
// Objects of this library are never destroyed, because the destructors of others are client code
// until the very end.
#pragma once

namespace cmapsim {
inline namespace preload {

using EndFunction = void (*)(int status);

// Sets the function that is called after all exit handlers and destructors. For quick_exit its
// status is 0, because the C library does not pass it.
void CallAfterDestructors(EndFunction end);

// Wraps the dynamic linker's finaliser, which may be null. The result runs it, and then the
// function given to CallAfterDestructors.
[[nodiscard]] void (*WrapFinaliser(void (*finaliser)()))();

}  // namespace preload
}  // namespace cmapsim
