// Opening one end of a named pipe waits until somebody opens the other one (fifo(7)).
#pragma once

namespace cmapsim {
inline namespace kernel {

struct Call;

// Carries out such a call. `flags_at`: which argument has its flags.
[[nodiscard]] long OpenPipe(Call& call, int flags_at);
// After any file was opened, also without a wait.
void NoteOpened(int fd);

}  // namespace kernel
}  // namespace cmapsim
