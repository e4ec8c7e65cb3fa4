// Formats client code's call stack as one line, from the innermost frame, without cmapsim's own.
//
//   WriteCallStack("struck ", write);
//   // "struck libqb.so.0+0xd7c2 libcmap.so.4:cmap_get corosync-cmapctl+0x31f0\n"
//
// A place in an exported function is shown by the function's name, any other place by its offset in
// the file. Offsets are those of return addresses. WriteCallStack allocates nothing, so a signal
// handler may call it.
#pragma once

#include <string_view>

namespace cmapsim {
inline namespace preload {

// Makes later stacks omit the frames above `frame`, the caller of main, except for the program's
// entry. They are the C library's, whose many symbols are slow to search. Null: main has returned.
void OmitCallersOf(const void* frame);

// Calls `write` once, with a line of `word` and the current call stack.
void WriteCallStack(std::string_view word, void (*write)(std::string_view line));

}  // namespace preload
}  // namespace cmapsim
