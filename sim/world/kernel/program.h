// Maps a program into this process, as Linux does at exec.
#pragma once

#include <cstdint>

#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {

// What LoadProgram needs: the arguments of the exec, and the auxiliary vector.
struct ProgramStart {
  const char* file;  // the path on the real machine
  const char* name;  // as it was given to exec
  char** arguments;  // ends with a null pointer
  char** variables;
  const uint64_t* auxiliary;  // Linux's vector for the kernel
  bool counted;               // count its calls of the C library, if it allows preloading
};

// The instruction and stack pointers with which a loaded program begins.
struct LoadedProgram {
  uint64_t entry;
  uint64_t stack;
};

// What this process's dynamic linker finds in /etc/ld.so.preload. Empty: it finds the machine's.
[[nodiscard]] Text<128>& Preloaded();

// Maps the program and its dynamic linker, and builds its stack. Exits if the file is no program.
[[nodiscard]] LoadedProgram LoadProgram(const ProgramStart& start);
// Tells Linux where the program's argv and environment are, for /proc. False if Linux refuses.
bool PublishArgvAndEnvironment();
// Whether the program may run up to main before the service starts (snapshot/gate.h). False for a
// counted program without our preloaded library: its first system call starts the service.
[[nodiscard]] bool StopsAtMain();

}  // namespace kernel
}  // namespace cmapsim
