// The machine's files that programs change: they get virtual times, and a search compares them.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <string_view>

#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// What Linux calls the file behind a descriptor, or the working directory for AT_FDCWD.
void NameOfDescriptor(long fd, Path& name);

// Adds bytes to the notes as traces write keys, so that a blank does not end them.
void NoteEscaped(std::string_view bytes);

// The file changes now. `by_hand`: the program sets its times, and they stay as they are.
void NoteChange(const struct stat& status, bool by_hand = false);
// The time that a program sees in place of Linux's. `written`: it is the time of the last
// change, and not of the last use.
[[nodiscard]] timespec VirtualTime(uint64_t device, uint64_t inode, timespec real, bool written);

// Before the program opens a file to write, or renames another to it. `replaces`: its content will
// be lost. `name` is Linux's.
void NoteWriting(int folder, const char* name, bool replaces);

// Whether a name leads to a file of a libqb outside the world. That can be so only where the world
// has no /dev/shm of its own, by a link or a relative name.
[[nodiscard]] bool IsOfMachinesLibqb(int folder, const char* name);

}  // namespace kernel
}  // namespace cmapsim
