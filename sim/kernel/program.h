// Maps a program into this process, as Linux does at exec.
#pragma once

#include <cstdint>

#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

struct ProgramStart {
  const char* file;  // as Linux has it
  const char* name;  // as it was given to exec
  char** arguments;  // up to a null pointer
  char** variables;
  const uint64_t* auxiliary;  // Linux's vector for the kernel
  bool counted;               // its calls of the C library, if they can be
};

struct LoadedProgram {
  uint64_t entry;
  uint64_t stack;
};

// What this process's dynamic linker finds in /etc/ld.so.preload. Empty: it finds the machine's.
[[nodiscard]] Text<128>& Preloaded();

// Ends the process if the file is no program.
[[nodiscard]] LoadedProgram LoadProgram(const ProgramStart& start);
// Tells Linux where the words of the loaded program are, for /proc. False: it lacks that call.
bool ShowWords();
// False: this process runs a program in which cmapsim has no code (snapshot/gate.h).
[[nodiscard]] bool StopsAtMain();

}  // namespace kernel
}  // namespace cmapsim
