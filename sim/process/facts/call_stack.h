// The calls on client code's stack, from the innermost, without cmapsim's own.
//
//   NoteCallStack("struck ", write);
//   // "struck libqb.so.0+0xd7c2 libcmap.so.4:cmap_get corosync-cmapctl+0x31f0\n"
//
// A place in an exported function is shown by the function's name, any other place by its offset in
// the file. Offsets are those of return addresses. NoteCallStack allocates nothing, so a signal
// handler may call it.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace process {

// Of the frames above this one, which calls main, stacks then have only the program's entry. The
// others are the C library's, and a search among its thousands of symbols takes long. Null: main
// has returned.
void OmitCallersOf(const void* frame);

// Calls `write` once, with the whole line.
void NoteCallStack(std::string_view word, void (*write)(std::string_view line));

}  // namespace process
}  // namespace cmapsim
