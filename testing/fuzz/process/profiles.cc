#include "testing/fuzz/process/profiles.h"

#include <cstdlib>
#include <string>

#include "sim/runtime/elf/file_symbols.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {

std::vector<Memory> KeepProfileOf(const LoadedFile& library) {
  // Each runtime reads a variable of the environment, and most other libraries do not.
  if (*library.path() == '\0' || !library.Imports().contains("getenv")) return {};
  const FileSymbols file(library);
  const Memory counters = file.Section("__llvm_prf_cnts");
  if (counters.empty()) return {};
  // The library's own exit handlers never run (guards/destructors.h).
  if (const Memory write = file.Function("__llvm_profile_write_file"); !write.empty()) {
    on_exit([](int /*status*/, void* function) { reinterpret_cast<int (*)()>(function)(); },
            write.data());
  } else {
    Say("note: " + std::string(library.path()) +
        " is stripped, so no coverage profile is written for it");
  }
  return {counters, file.Section("__llvm_prf_bits")};
}

}  // namespace fuzz
}  // namespace cmapsim
