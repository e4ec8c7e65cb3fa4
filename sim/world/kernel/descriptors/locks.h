// Locks on files. Linux keeps them, but the waits for them are the world's.
#pragma once

namespace cmapsim {
inline namespace kernel {

struct Call;

// Whether this fcntl(2) command sets or queries a record lock.
[[nodiscard]] bool IsAboutLock(int command);
// Carries out an fcntl(2) whose command IsAboutLock.
[[nodiscard]] long OnLock(const Call& call);
// This process may have released a lock, so deadlock detection forgets who waits for it.
void NoteUnlocked();

}  // namespace kernel
}  // namespace cmapsim
