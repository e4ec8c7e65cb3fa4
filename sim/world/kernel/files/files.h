// The machine's files that programs write, which a search compares.
#pragma once

#include <string_view>

#include "sim/world/kernel/files/resolve.h"

namespace cmapsim {
inline namespace kernel {

// Appends bytes to ProgramState::notes as \xNN, so that a blank among them does not end the field.
void NoteEscaped(std::string_view bytes);

// Notes a file that the program is about to create or replace, so that a search can compare it.
// `replaces`: the old content will be lost.
void NoteWriting(const FileEntry& entry, bool replaces);

}  // namespace kernel
}  // namespace cmapsim
