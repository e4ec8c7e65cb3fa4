// Locks on files. Linux keeps them, but the waits for them are the world's.
#pragma once

namespace cmapsim {
inline namespace kernel {

struct Call;

[[nodiscard]] bool IsAboutLock(int command);
// Carries out such an fcntl(2).
[[nodiscard]] long OnLock(const Call& call);
// This process may have given up a lock.
void NoteUnlocked();

}  // namespace kernel
}  // namespace cmapsim
