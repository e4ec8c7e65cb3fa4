// Many runs in one process: after a run, the process goes back to the state in which the run began.
//
//   if (MarkBegin()) ...                 // returns once for each run
//   ... a run, to its end ...
//   if (CanGoBack()) GoBack(&Await);     // Await waits until there is another run
//
// A process of its own for each run costs more than most runs, because the kernel copies each page
// that is written and finds each page that is read. GoBack instead copies back what the run wrote,
// and undoes its mappings and descriptors.
//
// Nothing else in the process may have changed. If something has, or if the run started threads or
// processes, there is no way back, and the process must end.
#pragma once

namespace cmapsim::inline program {

// Call this while the process has one thread. Returns false if the process is too large, for
// example with a sanitizer's shadow memory.
[[nodiscard]] bool MarkBegin();

// Whether the process can go back to the mark. Changes nothing.
[[nodiscard]] bool CanGoBack();

// `wait` runs on a stack of its own, and returns true when the next run begins. If there is none it
// returns false, and the process ends. `wait` must not write to any variable, nor call anything
// that does.
[[noreturn]] void GoBack(bool (*wait)());

}  // namespace cmapsim::program
