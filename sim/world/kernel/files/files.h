// The machine's files that programs change: they get virtual times, and a search compares them.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <string_view>

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Appends bytes to ProgramState::notes as \xNN, so that a blank among them does not end the field.
void NoteEscaped(std::string_view bytes);

// Dates a file's change by the virtual clock. `by_hand`: the program set the times, which stay.
void NoteChange(const struct stat& status, bool by_hand = false);
// Dates the change of the entry's directory, and with `is_new` that of the entry itself.
void NoteEntryChange(const FileEntry& entry, bool is_new);
// The timestamp that a program sees in place of Linux's `real`. `written`: it is the mtime.
[[nodiscard]] timespec VirtualTime(uint64_t device, uint64_t inode, timespec real, bool written);

// Notes a file that the program is about to create or replace, so that a search can compare it.
// `replaces`: the old content will be lost.
void NoteWriting(const FileEntry& entry, bool replaces);

}  // namespace kernel
}  // namespace cmapsim
