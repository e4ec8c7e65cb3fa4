// Opening one end of a named pipe waits until somebody opens the other one (fifo(7)).
#pragma once

#include <sys/stat.h>

namespace cmapsim {
inline namespace kernel {

struct Call;

// Carries out a blocking open of a named pipe. `flags_at`: which argument has its flags.
[[nodiscard]] long OpenPipe(Call& call, int flags_at, const struct stat& status);
// After every open: wakes the threads that wait for this end of a named pipe.
void NoteOpened(int fd);

}  // namespace kernel
}  // namespace cmapsim
