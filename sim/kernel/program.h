// Maps a program into this process, as Linux does at exec.
#pragma once

#include <cstdint>

#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

struct ProgramStart {
  const char* file;  // the path on the real machine
  const char* name;  // as it was given to exec
  char** arguments;  // ends with a null pointer
  char** variables;
  const uint64_t* auxiliary;  // Linux's vector for the kernel
  bool counted;               // count its calls of the C library, if it allows preloading
};

struct LoadedProgram {
  uint64_t entry;
  uint64_t stack;
};

// What this process's dynamic linker finds in /etc/ld.so.preload. Empty: it finds the machine's.
[[nodiscard]] Text<128>& Preloaded();

// Ends the process if the file is no program.
[[nodiscard]] LoadedProgram LoadProgram(const ProgramStart& start);
// Tells Linux where the program's argv and environment are, for /proc. False if Linux refuses.
bool ShowWords();
// False for a counted program without our preloaded library: its first call opens the gate.
[[nodiscard]] bool StopsAtMain();

}  // namespace kernel
}  // namespace cmapsim
