// Maps a program into this process, as the kernel does at exec.
#pragma once

#include <cstdint>

#include "sim/world/kernel.h"

namespace cmapsim {
inline namespace world {

struct ProgramStart {
  const char* file;  // as the kernel has it
  const char* name;  // as it was given to exec
  char** arguments;  // up to a null pointer
  char** variables;
  const uint64_t* auxiliary;  // the kernel's vector for the starter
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
// False: this process runs a program in which cmapsim has no code (snapshot/gate.h).
[[nodiscard]] bool StopsAtMain();

}  // namespace world
}  // namespace cmapsim
