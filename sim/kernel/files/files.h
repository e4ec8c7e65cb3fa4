// The machine's files that programs change: they get virtual times, and a search compares them.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Adds bytes to the notes as traces write keys, so that a blank does not end them.
void NoteEscaped(std::string_view bytes);

// The file changes now. `by_hand`: the program sets its times, and they stay as they are.
void NoteChange(const struct stat& status, bool by_hand = false);
// The entry was made or removed now, which changes its directory. `is_new`: so is its file.
void NoteEntryChange(const FileEntry& entry, bool is_new);
// The time that a program sees in place of Linux's. `written`: it is the time of the last
// change, and not of the last use.
[[nodiscard]] timespec VirtualTime(uint64_t device, uint64_t inode, timespec real, bool written);

// Before the program opens a file to write, or renames another to it. `replaces`: its content will
// be lost.
void NoteWriting(const FileEntry& entry, bool replaces);

}  // namespace kernel
}  // namespace cmapsim
