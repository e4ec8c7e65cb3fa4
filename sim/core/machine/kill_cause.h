// Tells what may have killed one of our processes, as far as the kernel shows it.
//
//   NoteOutOfMemoryKills();                             // before processes are started
//   error = "killed (SIGKILL); " + CauseOfKill();
//
// The kernel counts the kills of its out-of-memory killer. It does not tell who else sent a
// SIGKILL.
#pragma once

#include <cstdint>
#include <string>

namespace cmapsim {
inline namespace core {

// Remembers how many out-of-memory kills there were up to now. Only the first call does this: to
// read the count for each case would cost more than the case.
void NoteOutOfMemoryKills();
// Returns the number of out-of-memory kills since NoteOutOfMemoryKills, on this machine and in this
// process's control group. 0 if Linux does not tell.
[[nodiscard]] int64_t OutOfMemoryKills();
// Returns the end of a message: what may have killed a process, and what to do about it.
[[nodiscard]] std::string CauseOfKill();

}  // namespace core
}  // namespace cmapsim
