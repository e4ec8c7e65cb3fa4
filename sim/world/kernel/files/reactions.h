// What a program does beside its output: it writes a file of the machine or to the system's log,
// listens for requests, or removes a file below /run. A search finds it in the notes
// (sim/world/kernel/shared/program_state.h):
//
//   logged <30>Nov 14 22:13:20 app: limit 7
//   listens
//   removed 5000000000 \x2f\x72... \x37\x0a      when, the file's name, and what it had
#pragma once

#include "sim/world/kernel/calls/calls.h"
#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Before each system call, once its paths are Linux's: notes it if it listens or removes a file.
void NoteReaction(const Call& call);

// Notes a file that the program is about to create or replace, so that a search can compare it.
// `replaces`: the old content will be lost.
void NoteWriting(const FileEntry& entry, bool replaces);

// After a call: with WorldConfig::answers_system_log the program reaches /dev/log, though nobody
// listens there. Returns the result that the program gets.
[[nodiscard]] long AnswerForSystemLog(const Call& call, long result);

// Remembers that the program has changed this entry, if it is one of the machine's files.
void NoteChangeOfMachine(const FileEntry& entry);

}  // namespace kernel
}  // namespace cmapsim
