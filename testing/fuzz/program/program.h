// Makes a fuzzer of a program that cmapsim-cc has linked, if that is a client of CMAP.
#pragma once

#include <vector>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace fuzz {

// Call this when cmapsim's library is loaded. Returns false for a program that is to run as usual.
[[nodiscard]] bool AdoptProgram(const std::vector<LoadedFile>& files);
// Whether cmapsim-cc has linked this program, and whether it also has a main of its own.
[[nodiscard]] bool IsBuiltByCmapsimCc();
[[nodiscard]] bool IsProgramWithMain();

}  // namespace fuzz
}  // namespace cmapsim
